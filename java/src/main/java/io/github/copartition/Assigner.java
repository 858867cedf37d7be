package io.github.copartition;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Chooses partitions for the unassigned records of one topic. It is thread-safe. */
final class Assigner {
    private static final long STARTED = System.nanoTime();

    /** The core's assigner, which any instance can continue. */
    private final byte[] state;

    Assigner(int handle, int batchSize) {
        int draw = ThreadLocalRandom.current().nextInt();
        state = Instances.use(core -> core.startAssigner(handle, batchSize, draw));
    }

    /** Returns the index of the partition for a record of so many bytes. */
    synchronized int next(int candidates, int bytes) {
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - STARTED);
        long draws = ThreadLocalRandom.current().nextLong();
        return Instances.use(core -> core.assign(state, candidates, bytes, now, draws));
    }
}
