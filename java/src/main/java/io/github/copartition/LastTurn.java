package io.github.copartition;

/**
 * The last unassigned record of each thread. kafka-clients 3 asks twice for the partition of a
 * record that needs a new batch, and the record must take only one turn of its assigner.
 */
final class LastTurn {
    private static final int TOPIC_HASH = 0;
    private static final int BYTES = 1;
    private static final int PARTITION = 2;
    private static final int STATE = 3;

    private static final int FORGOTTEN = 0;
    private static final int PLACED = 1;
    private static final int NEEDS_NEW_BATCH = 2;

    /**
     * The value is an array, because a server's threads outlive an application. An object of a
     * class of this jar would keep the application's class loader alive.
     */
    private final ThreadLocal<int[]> turns = ThreadLocal.withInitial(() -> new int[4]);

    void remember(String topic, int bytes, int partition) {
        int[] turn = turns.get();
        turn[TOPIC_HASH] = topic.hashCode();
        turn[BYTES] = bytes;
        turn[PARTITION] = partition;
        turn[STATE] = PLACED;
    }

    void forget() {
        turns.get()[STATE] = FORGOTTEN;
    }

    /** The new batch can also be for a record with its own partition, which took no turn. */
    void noteNewBatch(int partition) {
        int[] turn = turns.get();
        if (turn[STATE] != FORGOTTEN) {
            turn[STATE] = turn[PARTITION] == partition ? NEEDS_NEW_BATCH : PLACED;
        }
    }

    boolean isAskedAgain(String topic, int bytes) {
        int[] turn = turns.get();
        return turn[STATE] == NEEDS_NEW_BATCH
                && turn[TOPIC_HASH] == topic.hashCode()
                && turn[BYTES] == bytes;
    }

    /** Returns the record's partition, and forgets the record. */
    int take() {
        forget();
        return turns.get()[PARTITION];
    }
}
