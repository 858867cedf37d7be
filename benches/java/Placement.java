package benches;

import io.github.copartition.Partitioner;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Times copartition's Java binding against kafka-clients with JMH, both for single keys and in a
 * producer. Prints the lines that {@code bench-report} reads. It needs a broker in {@code
 * KAFKA_BOOTSTRAP_SERVERS}.
 */
public class Placement {
    private static final int KEYS = 2048;
    private static final int RECORDS = 50_000;
    private static final int WARM_UP_ROUNDS = 8;
    private static final int ROUNDS = 21;
    private static final String TOPIC = "benchmark-java";

    // These are not final, so that the compiler cannot treat them as constants.
    private static int partitions = 12;
    private static byte[][] keys = new byte[KEYS][36];
    private static Partitioner java = Partitioner.named("java");
    private static Partitioner librdkafka = Partitioner.named("librdkafka");
    private static KafkaProducer<byte[], byte[]> withDefaultPartitioner;
    private static KafkaProducer<byte[], byte[]> withCopartition;

    /** One measurement: a benchmark method of this class, and its labels in the report. */
    private record Cell(String method, String keys, int threads, String call) {}

    public static void main(String[] args) throws Exception {
        Random random = new Random(1);
        for (byte[] key : keys) {
            random.nextBytes(key);
        }
        System.out.println("version\tJava\t" + System.getProperty("java.version"));
        List<Cell> calls = new ArrayList<>();
        for (int threads : new int[] {1, 8}) {
            calls.add(new Cell("kafka", "one key", threads, "Utils.murmur2"));
            calls.add(new Cell("murmur2", "one key", threads, "Partitioner, murmur2"));
            calls.add(new Cell("crc32", "one key", threads, "Partitioner, CRC-32"));
        }
        measureInRounds(calls);

        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1))).all().get();
        }
        ByteArraySerializer bytes = new ByteArraySerializer();
        withDefaultPartitioner = new KafkaProducer<>(settings, bytes, bytes);
        settings.put("partitioner.class", "io.github.copartition.ProducerPartitioner");
        settings.put("copartition.partitioner", "librdkafka");
        withCopartition = new KafkaProducer<>(settings, bytes, bytes);
        measureInRounds(
                List.of(
                        new Cell("plainProducer", "producer", 1, "kafka-clients"),
                        new Cell("droppedInProducer", "producer", 1, "ProducerPartitioner")));
        withDefaultPartitioner.close();
        withCopartition.close();
    }

    @Benchmark
    @OperationsPerInvocation(KEYS)
    public int kafka() {
        int sum = 0;
        for (byte[] key : keys) {
            sum += Utils.toPositive(Utils.murmur2(key)) % partitions;
        }
        return sum;
    }

    @Benchmark
    @OperationsPerInvocation(KEYS)
    public int murmur2() {
        return placeAll(java);
    }

    @Benchmark
    @OperationsPerInvocation(KEYS)
    public int crc32() {
        return placeAll(librdkafka);
    }

    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public Object plainProducer() throws Exception {
        return sendAll(withDefaultPartitioner);
    }

    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public Object droppedInProducer() throws Exception {
        return sendAll(withCopartition);
    }

    private static int placeAll(Partitioner partitioner) {
        int sum = 0;
        for (byte[] key : keys) {
            sum += partitioner.partition(key, partitions);
        }
        return sum;
    }

    private static Object sendAll(KafkaProducer<byte[], byte[]> producer) throws Exception {
        byte[] value = new byte[100];
        Future<?> last = null;
        for (int i = 0; i < RECORDS; i++) {
            last = producer.send(new ProducerRecord<>(TOPIC, keys[i % KEYS], value));
        }
        producer.flush();
        return last.get();
    }

    /** Runs each measurement once per round, so that their times are comparable. Prints them. */
    private static void measureInRounds(List<Cell> cells) throws RunnerException {
        Map<Cell, List<String>> times = new LinkedHashMap<>();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (Cell cell : cells) {
                String time = String.valueOf(measureNanoseconds(cell));
                if (round >= 0) {
                    times.computeIfAbsent(cell, unused -> new ArrayList<>()).add(time);
                }
            }
        }
        times.forEach((cell, samples) ->
                System.out.printf(
                        "%s\t%d\t%s\t%s%n",
                        cell.keys(), cell.threads(), cell.call(), String.join(",", samples)));
    }

    /**
     * Runs one benchmark method and returns its nanoseconds per operation. JMH does not fork here,
     * because a new JVM would have to warm up again in each round.
     */
    private static double measureNanoseconds(Cell cell) throws RunnerException {
        Options options =
                new OptionsBuilder()
                        .include("\\." + cell.method() + "$")
                        .threads(cell.threads())
                        .forks(0)
                        .mode(Mode.Throughput)
                        .timeUnit(TimeUnit.NANOSECONDS)
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(150))
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT)
                        .build();
        return 1 / new Runner(options).runSingle().getPrimaryResult().getScore();
    }
}
