import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends with kafka-clients as it reads: {@code DropIn BOOTSTRAP TOPIC PARTITIONER UNASSIGNED
 * [THREADS]}. The protocol is in tests/README.md.
 */
final class DropIn {
    private static final Pattern MEMBER = Pattern.compile("\"(\\w+)\": (?:\"([^\"]*)\"|(\\d+))");

    public static void main(String[] args) throws InterruptedException {
        String transactionalId = System.getenv("TRANSACTIONAL_ID");
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", args[0]);
        settings.put("metadata.max.age.ms", "1000");
        settings.put("delivery.timeout.ms", "300000");
        // A new leader can refuse a producer's first batch and accept its second. It then never
        // takes the first one (KAFKA-15591).
        settings.put("max.in.flight.requests.per.connection", "1");
        settings.put("max.block.ms", System.getenv().getOrDefault("GIVE_UP_MS", "120000"));
        if (transactionalId != null) {
            settings.put("transactional.id", transactionalId);
        }
        if (!args[2].equals("-")) {
            settings.put("partitioner.class", "io.github.copartition.ProducerPartitioner");
            settings.put("copartition.partitioner", args[2]);
        }
        if (!args[3].equals("-") && !args[3].equals("client")) {
            settings.put("copartition.unassigned", args[3]);
        }
        System.err.println("started");
        Serializer<String> hex = (topic, key) -> key == null ? null : HexFormat.of().parseHex(key);
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, hex, new StringSerializer());
        if (transactionalId != null) {
            initTransactions(producer);
        }
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < (args.length > 4 ? Integer.parseInt(args[4]) : 1); i++) {
            threads.add(new Thread(() -> follow(input, producer, args[1])));
            threads.get(i).start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (System.getenv("NO_CLOSE") == null) {
            producer.close();
        }
    }

    private static void initTransactions(KafkaProducer<String, String> producer) {
        while (true) {
            try {
                producer.initTransactions();
                return;
            } catch (org.apache.kafka.common.errors.TimeoutException late) {
                System.err.println(late);
            }
        }
    }

    private static void follow(
            BufferedReader input, KafkaProducer<String, String> producer, String topic) {
        try {
            for (String text; (text = input.readLine()) != null; ) {
                Map<String, String> line = new HashMap<>(Map.of("topic", topic, "do", "send"));
                for (Matcher member = MEMBER.matcher(text); member.find(); ) {
                    line.put(member.group(1), member.group(member.group(2) == null ? 3 : 2));
                }
                try {
                    obey(line, producer);
                } catch (RuntimeException error) {
                    report(line.get("value"), null, error);
                }
            }
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    private static void obey(Map<String, String> line, KafkaProducer<String, String> producer) {
        String value = line.get("value");
        switch (line.get("do")) {
            case "send" -> {
                Integer partition =
                        line.containsKey("partition")
                                ? Integer.valueOf(line.get("partition"))
                                : null;
                producer.send(
                        new ProducerRecord<>(line.get("topic"), partition, line.get("key"), value),
                        (written, error) -> report(value, written, error));
                return;
            }
            case "begin" -> producer.beginTransaction();
            case "commit" -> producer.commitTransaction();
            case "abort" -> producer.abortTransaction();
            default -> {}
        }
        report(value, null, null);
    }

    private static void report(String value, RecordMetadata written, Exception error) {
        String fate = "";
        if (error != null) {
            fate = ", \"error\": \"" + error.toString().replaceAll("[\"\\\\\\s]", " ") + '"';
        } else if (written != null) {
            fate = ", \"partition\": " + written.partition() + ", \"offset\": " + written.offset();
        }
        System.out.println("{\"value\": \"" + value + '"' + fate + '}');
    }
}
