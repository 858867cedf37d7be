package io.github.copartition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Map;

@Tag("kafka")
final class PartitionByKeyTest {
    private static final byte[] KEY = "user-3".getBytes(UTF_8);

    @Test
    void onlyThePartitionOfARecordChanges() {
        assertEquals(record(KEY, 0), apply("librdkafka", 6, record(KEY, 3)));
        ByteBuffer inside = ByteBuffer.wrap("<user-3>".getBytes(UTF_8), 1, 6);
        assertEquals(5, apply("java", 6, record(inside, 3)).kafkaPartition());
        assertEquals(6, inside.remaining());
    }

    @Test
    void anUnassignedKeyGoesWhereJavaPutsItAndNullKeysStayTogether() {
        assertEquals(9, apply("librdkafka", 12, record(new byte[0], 3)).kafkaPartition());
        assertEquals(2, apply("librdkafka", 6, record(null, 8)).kafkaPartition());
        assertNull(apply("librdkafka", 6, record(null, null)).kafkaPartition());
    }

    @Test
    void aKeyThatIsNotBytesOrIsRefusedIsAnError() {
        Exception text = assertThrows(DataException.class, () -> apply("java", 6, record("a", 0)));
        assertTrue(text.getMessage().startsWith("key must be bytes, got java.lang.String: "));
        Exception refused =
                assertThrows(
                        DataException.class, () -> apply("pykafka:hashing", 6, record(null, 0)));
        CopartitionException cause = (CopartitionException) refused.getCause();
        assertEquals("refused", cause.code());
        assertEquals(cause.getMessage(), refused.getMessage());
    }

    @Test
    void aWrongNameOrCountIsFoundBeforeAnyRecord() {
        Exception name = assertThrows(ConfigException.class, () -> apply("jaba", 6, null));
        assertTrue(name.getMessage().endsWith("did you mean java?"));
        Exception tool = assertThrows(ConfigException.class, () -> apply("materialize", 6, null));
        assertTrue(tool.getMessage().contains("use the partitioner seahash"));
        assertThrows(ConfigException.class, () -> apply("java", 0, null));
    }

    @Test
    void aRecordForAnotherTopicIsAnError() {
        try (PartitionByKey<SourceRecord> transformation = new PartitionByKey<>()) {
            transformation.configure(
                    Map.of("partitioner", "java", "partitions", 6, "topic", "orders"));
            assertEquals(5, transformation.apply(record(KEY, 3)).kafkaPartition());
            transformation.configure(
                    Map.of("partitioner", "java", "partitions", 6, "topic", "orders-2"));
            Exception other =
                    assertThrows(DataException.class, () -> transformation.apply(record(KEY, 3)));
            assertTrue(
                    other.getMessage()
                            .startsWith("a record is for the topic orders, not for orders-2: "));
        }
    }

    @Test
    void anAdminClientNeedsTheTopic() {
        Map<String, ?> settings =
                Map.of("partitioner", "java", "partitions", 6, "admin.client.id", "copy");
        try (PartitionByKey<SourceRecord> transformation = new PartitionByKey<>()) {
            Exception missing =
                    assertThrows(ConfigException.class, () -> transformation.configure(settings));
            assertTrue(missing.getMessage().startsWith("topic is not set: "));
        }
    }

    private static SourceRecord apply(String name, int partitions, SourceRecord record) {
        try (PartitionByKey<SourceRecord> transformation = new PartitionByKey<>()) {
            transformation.configure(Map.of("partitioner", name, "partitions", partitions));
            return transformation.apply(record);
        }
    }

    private static SourceRecord record(Object key, Integer partition) {
        return new SourceRecord(
                Map.of("partition", 3),
                Map.of("offset", 41),
                "orders",
                partition,
                Schema.OPTIONAL_BYTES_SCHEMA,
                key,
                Schema.STRING_SCHEMA,
                "value",
                1000L,
                new ConnectHeaders().addString("service", "checkout"));
    }
}
