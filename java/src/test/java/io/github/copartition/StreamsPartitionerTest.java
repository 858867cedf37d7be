package io.github.copartition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.Set;

@Tag("kafka")
final class StreamsPartitionerTest {
    private final StreamsPartitioner<String, Long> librdkafka =
            new StreamsPartitioner<>("librdkafka", new StringSerializer());

    @Test
    @SuppressWarnings({"deprecation", "removal"})
    void aKeyIsSerializedAndPlaced() {
        StreamPartitioner<String, Long> asStreamsCallsIt = librdkafka;
        assertEquals(Optional.of(Set.of(0)), asStreamsCallsIt.partitions("t", "user-3", 1L, 6));
        assertEquals(0, librdkafka.partition("t", "user-3", 1L, 6));
    }

    @Test
    void anUnassignedRecordIsLeftToTheProducerAndNotDropped() {
        for (String key : new String[] {null, ""}) {
            assertEquals(
                    Optional.empty(), librdkafka.partitions("t", key, 1L, new RecordHeaders(), 6));
            assertNull(librdkafka.partition("t", key, 1L, 6));
        }
    }

    @Test
    void theSerializerGetsTheHeadersIfStreamsPassesThem() {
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
        assertEquals(
                Optional.of(Set.of(5)),
                new StreamsPartitioner<String, Long>("java", withSchemaIdInHeader)
                        .partitions("t", "user-3", 1L, new RecordHeaders(), 6));
    }
}
