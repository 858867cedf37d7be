package io.github.copartition;

import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Places keys like one client. It is immutable and thread-safe. It is serializable too, so a
 * function of Flink or Spark can keep it in a field.
 *
 * <pre>{@code
 * Partitioner librdkafka = Partitioner.named("librdkafka");
 * librdkafka.partition("user-3", 6); // 0
 * }</pre>
 */
public final class Partitioner implements Serializable {
    private static final long serialVersionUID = 1L;

    static final int UNASSIGNED = -1;

    /** The choice with which the Kafka client places unassigned records in its own way. */
    static final String CLIENT = "client";

    /** An address in the core, which differs between releases. */
    private final transient int handle;

    /** The core's number for a rule that needs no instance, or 0. */
    private final transient int shortcut;

    /** The core's result for a null key is the same for every valid partition count. */
    private final transient boolean isNullKeyUnassigned;

    /** The partitioner's own name, which is all that is serialized. */
    private final String name;

    private Partitioner(CoreInstance core, int handle) {
        this.handle = handle;
        name = core.reply();
        shortcut = core.shortcut(handle);
        isNullKeyUnassigned = core.isNullKeyUnassigned(handle);
    }

    /**
     * Finds a partitioner. This takes much longer than placing a key, so keep the result.
     *
     * @param name {@code client[@version][:setting]}, an alias or a rule
     * @return the partitioner
     * @throws CopartitionException {@code unknown_partitioner}, with the names that may be meant
     */
    public static Partitioner named(String name) {
        return find(name, CLIENT);
    }

    /** Finds the partitioner for a producer, which must hash the record's key. */
    static Partitioner forProducer(String name, String unassigned) {
        Partitioner partitioner = find(name, unassigned);
        Instances.use(core -> core.checkHashesKey(partitioner.handle));
        return partitioner;
    }

    /** Finds a partitioner with a choice for unassigned records. */
    static Partitioner find(String name, String unassigned) {
        Objects.requireNonNull(name, "name");
        return Instances.use(core -> new Partitioner(core, core.named(name, unassigned)));
    }

    /**
     * Returns the partition of a serialized key.
     *
     * @param key the key's bytes; null is no key, and an empty array is an empty key
     * @param partitions the topic's partition count
     * @return a partition from 0 to {@code partitions - 1}, or {@link Copartition#UNASSIGNED}
     * @throws CopartitionException {@code partition_count}; {@code refused} if the partitioner's
     *     own client fails with this key too; {@code key_not_hashed} for a tool that hashes
     *     something else, such as Maxwell; {@code key_range} for a key of more than 1 GiB
     */
    public int partition(byte[] key, int partitions) {
        if (shortcut != 0 && key != null) {
            int partition = CoreInstance.placeByShortcut(shortcut, key, partitions);
            if (partition >= 0) {
                return partition;
            }
        }
        if (key == null && isNullKeyUnassigned && partitions > 0) {
            return UNASSIGNED;
        }
        return Instances.place(handle, key, partitions);
    }

    /**
     * Returns the partition of a text key. It is hashed as UTF-8, which Kafka's {@code
     * StringSerializer} writes by default.
     *
     * @param key the key; null is no key
     * @param partitions the topic's partition count
     * @return a partition from 0 to {@code partitions - 1}, or {@link Copartition#UNASSIGNED}
     * @throws CopartitionException as {@link #partition(byte[], int)} does
     */
    public int partition(String key, int partitions) {
        return partition(key == null ? null : key.getBytes(StandardCharsets.UTF_8), partitions);
    }

    /**
     * Returns the name that always means this partitioner.
     *
     * @return a name such as {@code sarama:hash}, even if it was found as {@code sarama}
     */
    public String name() {
        return name;
    }

    /**
     * Returns what the client hashes.
     *
     * @return {@code key}, or another input such as {@code database} or {@code partition_key}
     */
    public String hashedInput() {
        return Instances.use(core -> core.hashedInput(handle)[0]);
    }

    /**
     * Returns the client's setting that chooses the hashed input.
     *
     * @return a name such as {@code producer_partition_by}; empty if the key is hashed
     */
    public Optional<String> inputSetting() {
        String setting = Instances.use(core -> core.hashedInput(handle)[1]);
        return setting.isEmpty() ? Optional.empty() : Optional.of(setting);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Gives an unassigned key the partition of Java's client. Only a null key can get none. */
    int partitionOrLikeJava(byte[] key, int partitions) {
        int partition = partition(key, partitions);
        return partition == UNASSIGNED && key != null
                ? Java.PARTITIONER.partition(key, partitions)
                : partition;
    }

    /** Finds Java's partitioner at its first use. */
    private static final class Java {
        static final Partitioner PARTITIONER = named("java");
    }

    Assigner newAssigner(int batchSize) {
        return new Assigner(handle, batchSize, () -> ThreadLocalRandom.current().nextLong());
    }

    /**
     * Finds a deserialized partitioner again.
     *
     * @return the partitioner of this release with the same partitions
     */
    private Object readResolve() {
        // Before 0.3.0, this plain name stood for the hash of version 5.0.
        return named(name.equals("spring-cloud-stream") ? "spring-cloud-stream@5.0" : name);
    }
}
