package io.github.copartition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.kstream.SessionWindowedSerializer;
import org.apache.kafka.streams.kstream.TimeWindowedSerializer;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.Set;

@Tag("kafka")
final class StreamsPartitionerTest {
    private static final int MANY = 1 << 30;

    private final StreamsPartitioner<String, Long> librdkafka =
            new StreamsPartitioner<>("librdkafka", new StringSerializer());

    @Test
    void aToolThatNeverHashesTheKeyIsRefused() {
        CopartitionException refusal =
                assertThrows(
                        CopartitionException.class,
                        () -> new StreamsPartitioner<byte[], String>("ticdc", (topic, key) -> key));
        assertEquals("key_not_hashed", refusal.code());
    }

    @Test
    @SuppressWarnings({"deprecation", "removal"})
    void aKeyIsSerializedAndPlaced() {
        StreamPartitioner<String, Long> asStreamsCallsIt = librdkafka;
        assertEquals(Optional.of(Set.of(0)), asStreamsCallsIt.partitions("t", "user-3", 1L, 6));
        assertEquals(0, librdkafka.partition("t", "user-3", 1L, 6));
    }

    @Test
    void aNullKeyIsLeftToTheProducerAndNotDropped() {
        assertEquals(
                Optional.empty(), librdkafka.partitions("t", null, 1L, new RecordHeaders(), 6));
        assertNull(librdkafka.partition("t", null, 1L, 6));
    }

    /** A query throws a NullPointerException if a key has no partition. */
    @Test
    void anUnassignedKeyGoesWhereTheProducerWouldPutIt() {
        assertEquals(likeJava(""), librdkafka.partition("t", "", 1L, MANY));
        var ignoresKeys = new StreamsPartitioner<>("java:round_robin", new StringSerializer());
        assertEquals(likeJava("user-3"), ignoresKeys.partition("t", "user-3", 1L, MANY));
    }

    @Test
    void aWindowedKeyIsPlacedByTheKeyInside() {
        StringSerializer text = new StringSerializer();
        List<Serializer<Windowed<String>>> serializers =
                List.of(new TimeWindowedSerializer<>(text), new SessionWindowedSerializer<>(text));
        for (Serializer<Windowed<String>> serializer : serializers) {
            for (String name :
                    List.of(
                            "java",
                            "kafka-streams:windowed",
                            "kafka-streams:session_windowed",
                            "murmur2-windowed",
                            "murmur2-session-windowed")) {
                var partitioner = new StreamsPartitioner<>(name, serializer);
                assertEquals(
                        likeJava("user-3"),
                        partitioner.partition("t", windowed("user-3"), 1L, MANY),
                        name);
            }
            var partitioner = new StreamsPartitioner<>("librdkafka", serializer);
            assertEquals(0, partitioner.partition("t", windowed("user-3"), 1L, 6));
            assertEquals(likeJava(""), partitioner.partition("t", windowed(""), 1L, MANY));
            assertNull(partitioner.partition("t", null, 1L, 6));
        }
    }

    @Test
    void aSerializerThatHidesTheWindowGetsItsWholeKeyPlaced() {
        var windowed = new TimeWindowedSerializer<>(new StringSerializer());
        Serializer<Windowed<String>> whole = (topic, it) -> windowed.serialize(topic, it);
        Windowed<String> key = windowed("user-3");
        assertEquals(
                BuiltInPartitioner.partitionForKey(whole.serialize("t", key), MANY),
                new StreamsPartitioner<>("java", whole).partition("t", key, 1L, MANY));
        assertEquals(
                likeJava("user-3"),
                new StreamsPartitioner<>("kafka-streams:windowed", whole)
                        .partition("t", key, 1L, MANY));
    }

    @Test
    void theExceptionOfTheSerializerIsThrown() {
        SerializationException failure = new SerializationException("the registry is down");
        Serializer<String> failing =
                (topic, key) -> {
                    throw failure;
                };
        var partitioner = new StreamsPartitioner<>("librdkafka", failing);
        assertSame(
                failure,
                assertThrows(
                        SerializationException.class,
                        () -> partitioner.partition("t", "user-3", 1L, 6)));
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void aSerializerForAnotherTypeIsAnError() {
        StreamsPartitioner forAnyKey = librdkafka;
        assertThrows(ClassCastException.class, () -> forAnyKey.partition("t", 42, 1L, 6));
    }

    @Test
    void theSerializerIsCalledWithHeadersAsStreamsCallsIt() {
        Serializer<String> withSchemaIdInHeader =
                new Serializer<>() {
                    @Override
                    public byte[] serialize(String topic, String key) {
                        throw new IllegalStateException("needs headers");
                    }

                    @Override
                    public byte[] serialize(String topic, Headers headers, String key) {
                        return key.getBytes(UTF_8);
                    }
                };
        var partitioner = new StreamsPartitioner<String, Long>("java", withSchemaIdInHeader);
        assertEquals(
                Optional.of(Set.of(5)),
                partitioner.partitions("t", "user-3", 1L, new RecordHeaders(), 6));
        assertEquals(5, partitioner.partition("t", "user-3", 1L, 6));
    }

    private static int likeJava(String key) {
        return BuiltInPartitioner.partitionForKey(key.getBytes(UTF_8), MANY);
    }

    private static Windowed<String> windowed(String key) {
        return new Windowed<>(key, new SessionWindow(60_000, 120_000));
    }
}
