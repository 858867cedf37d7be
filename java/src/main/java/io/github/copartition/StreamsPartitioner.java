package io.github.copartition;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.WindowedSerializer;
import org.apache.kafka.streams.processor.StreamPartitioner;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Lets Kafka Streams 3 or 4 place records like any other Kafka client. It is thread-safe if its
 * serializer is.
 *
 * <p>With a serializer of {@code WindowedSerdes}, it hashes only the key inside a windowed key, as
 * Streams does. If the partitioner assigns no partition, a key goes where Java's client puts it,
 * and the producer chooses the partition of a null key. If the serializer throws, so does the
 * partitioner.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values, which it ignores
 */
public final class StreamsPartitioner<K, V> implements StreamPartitioner<K, V> {
    private final Partitioner partitioner;
    private final Serializer<? super K> keySerializer;
    private final boolean isWindowed;

    /**
     * Makes a partitioner.
     *
     * @param name the partitioner to match, such as {@code librdkafka}
     * @param keySerializer the configured serializer that writes the topic's keys. Streams passes
     *     keys as objects, and clients hash bytes
     * @throws CopartitionException {@code unknown_partitioner} or {@code key_not_hashed}
     */
    public StreamsPartitioner(String name, Serializer<? super K> keySerializer) {
        this.keySerializer = Objects.requireNonNull(keySerializer, "keySerializer");
        isWindowed = keySerializer instanceof WindowedSerializer;
        Partitioner named = Partitioner.forProducer(name, Partitioner.CLIENT);
        // These are Java's partitioner for the inner key, and would cut off a window a second time.
        boolean cutsOffWindow = named.name().endsWith("windowed");
        partitioner = isWindowed && cutsOffWindow ? Partitioner.named("java") : named;
    }

    @Override
    public Optional<Set<Integer>> partitions(
            String topic, K key, V value, Headers headers, int partitions) {
        return asSet(place(topic, key, headers, partitions));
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
     * @return the partition, or null for an unassigned null key
     */
    public Integer partition(String topic, K key, V value, int partitions) {
        return place(topic, key, null, partitions);
    }

    private Integer place(String topic, K key, Headers headers, int partitions) {
        byte[] hashed = hashedBytes(topic, key, headers);
        int partition = partitioner.partitionOrLikeJava(hashed, partitions);
        return partition == Partitioner.UNASSIGNED ? null : partition;
    }

    /** The headers are null if Streams passes none. It still writes the key with headers then. */
    @SuppressWarnings("unchecked")
    private byte[] hashedBytes(String topic, K key, Headers headers) {
        if (!isWindowed || key == null) {
            return keySerializer.serialize(
                    topic, headers == null ? new RecordHeaders() : headers, key);
        }
        WindowedSerializer<Object> windowed = (WindowedSerializer<Object>) keySerializer;
        // Older versions do not have the method with headers.
        return headers == null
                ? windowed.serializeBaseKey(topic, (Windowed<Object>) key)
                : windowed.serializeBaseKey(topic, headers, (Windowed<Object>) key);
    }

    /** An unassigned record gets no set, because Streams drops a record with an empty one. */
    private static Optional<Set<Integer>> asSet(Integer partition) {
        return partition == null ? Optional.empty() : Optional.of(Set.of(partition));
    }
}
