import io.github.copartition.Partitioner;

import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.kafka.clients.producer.ProducerRecord;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sends keys with Flink SQL and with a {@code KafkaSink}: {@code FlinkSend BOOTSTRAP SQL_TOPIC
 * SQL_OPTIONS SINK_TOPIC KEY...}. The key {@code null} stands for a null key.
 */
public class FlinkSend {
    public static void main(String[] arguments) throws Exception {
        List<String> keys = Arrays.asList(arguments).subList(4, arguments.length);
        sendWithSql(arguments[0], arguments[1], arguments[2], keys);
        sendWithSink(arguments[0], arguments[3], keys);
    }

    private static void sendWithSql(
            String bootstrap, String topic, String options, List<String> keys) throws Exception {
        TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.inStreamingMode());
        tables.executeSql(
                """
                CREATE TABLE sent (k STRING, v STRING) WITH (
                  'connector' = 'kafka', 'properties.bootstrap.servers' = '%s', 'topic' = '%s',
                  'key.format' = 'raw', 'key.fields' = 'k',
                  'value.format' = 'raw', 'value.fields-include' = 'EXCEPT_KEY', %s)
                """
                        .formatted(bootstrap, topic, options));
        String rows =
                keys.stream()
                        .map(key -> key.equals("null") ? "NULL" : "'" + key + "'")
                        .map("(CAST(%s AS STRING), 'value')"::formatted)
                        .collect(Collectors.joining(", "));
        tables.executeSql("INSERT INTO sent VALUES " + rows).await();
    }

    /** The value is the partition that a {@code Partitioner} inside of a function computes. */
    private static void sendWithSink(String bootstrap, String topic, List<String> keys)
            throws Exception {
        Partitioner librdkafka = Partitioner.named("librdkafka");
        KafkaRecordSerializationSchema<String> records =
                (text, context, time) -> {
                    byte[] key = bytes(text);
                    return new ProducerRecord<>(
                            topic, key, bytes("" + librdkafka.partition(key, 6)));
                };
        KafkaSink<String> sink =
                KafkaSink.<String>builder()
                        .setBootstrapServers(bootstrap)
                        .setProperty(
                                "partitioner.class", "io.github.copartition.ProducerPartitioner")
                        .setProperty("copartition.partitioner", "librdkafka")
                        .setRecordSerializer(records)
                        .build();
        StreamExecutionEnvironment environment =
                StreamExecutionEnvironment.getExecutionEnvironment();
        environment.fromData(keys, Types.STRING).sinkTo(sink);
        environment.execute();
    }

    private static byte[] bytes(String key) {
        return key.equals("null") ? null : key.getBytes(StandardCharsets.UTF_8);
    }
}
