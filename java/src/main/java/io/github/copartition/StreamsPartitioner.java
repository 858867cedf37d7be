package io.github.copartition;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.processor.StreamPartitioner;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Lets Kafka Streams 3 or 4 place records like any other Kafka client. It is thread-safe if its
 * serializer is.
 *
 * <p>The producer chooses the partition of an unassigned record, with adaptive partitioning.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values, which it ignores
 */
public final class StreamsPartitioner<K, V> implements StreamPartitioner<K, V> {
    private final Partitioner partitioner;
    private final Serializer<? super K> keySerializer;

    /**
     * Makes a partitioner.
     *
     * @param name the partitioner to match, such as {@code librdkafka}
     * @param keySerializer the configured serializer that writes the topic's keys. Streams passes
     *     keys as objects, and clients hash bytes
     * @throws CopartitionException {@code unknown_partitioner}
     */
    public StreamsPartitioner(String name, Serializer<? super K> keySerializer) {
        this.partitioner = Partitioner.named(name);
        this.keySerializer = Objects.requireNonNull(keySerializer, "keySerializer");
    }

    @Override
    public Optional<Set<Integer>> partitions(
            String topic, K key, V value, Headers headers, int partitions) {
        return asSet(place(keySerializer.serialize(topic, headers, key), partitions));
    }

    // Before 4.4, Streams calls this one.
    @Override
    @SuppressWarnings({"deprecation", "removal"})
    public Optional<Set<Integer>> partitions(String topic, K key, V value, int partitions) {
        return asSet(partition(topic, key, value, partitions));
    }

    /**
     * Returns the partition of a record. Kafka Streams 3 has this method too.
     *
     * @param topic the record's topic
     * @param key the record's key
     * @param value the record's value
     * @param partitions the topic's partition count
     * @return the partition, or null if the record is unassigned
     */
    public Integer partition(String topic, K key, V value, int partitions) {
        return place(keySerializer.serialize(topic, key), partitions);
    }

    private Integer place(byte[] key, int partitions) {
        int partition = partitioner.partition(key, partitions);
        return partition == Partitioner.UNASSIGNED ? null : partition;
    }

    /** An unassigned record gets no set, because Streams drops a record with an empty one. */
    private static Optional<Set<Integer>> asSet(Integer partition) {
        return partition == null ? Optional.empty() : Optional.of(Set.of(partition));
    }
}
