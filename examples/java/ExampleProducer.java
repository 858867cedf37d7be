import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

import java.util.Properties;

/**
 * Writes a few records with kafka-clients 3 or 4, placed as librdkafka places them.
 *
 * <p>{@code java ExampleProducer BOOTSTRAP TOPIC} prints the partition that each record went to.
 */
final class ExampleProducer {
    public static void main(String[] args) throws Exception {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", args[0]);
        settings.put("partitioner.class", "io.github.copartition.ProducerPartitioner");
        settings.put("copartition.partitioner", "librdkafka");

        String[] keys = {"user-1", "user-2", "user-3", "user-4", "user-5", "user-6", "", null};
        StringSerializer text = new StringSerializer();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text)) {
            for (String key : keys) {
                ProducerRecord<String, String> record = new ProducerRecord<>(args[1], key, "hello");
                int partition = producer.send(record).get().partition();
                String label = key == null ? "no key" : key.isEmpty() ? "empty key" : key;
                System.out.println(label + " -> partition " + partition);
            }
        }
    }
}
