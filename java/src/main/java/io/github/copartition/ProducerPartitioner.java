package io.github.copartition;

import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a producer of kafka-clients 3 or 4 place records like any other Kafka client.
 *
 * <pre>
 * partitioner.class=io.github.copartition.ProducerPartitioner
 * copartition.partitioner=librdkafka
 * </pre>
 *
 * <p>Like every {@code partitioner.class}, it turns off the producer's adaptive partitioning.
 * Unassigned records stay on one partition for {@code batch.size} bytes, and then move to a random
 * one that has a leader.
 */
public final class ProducerPartitioner implements org.apache.kafka.clients.producer.Partitioner {
    /**
     * The setting with the partitioner's name. With a dot and a topic after it, it is for only that
     * topic. If only such settings are given, other topics get {@code java}.
     */
    public static final String PARTITIONER_CONFIG = "copartition.partitioner";

    /**
     * The setting that says where unassigned records go: {@code client}, which is the default,
     * {@code round_robin}, {@code sticky} or {@code error}.
     */
    public static final String UNASSIGNED_CONFIG = "copartition.unassigned";

    static final String FOR_TOPIC = PARTITIONER_CONFIG + ".";

    /** kafka-clients has a constant for this setting only since version 3.3. */
    private static final String IGNORE_KEYS_CONFIG = "partitioner.ignore.keys";

    /** A record in a batch has about so many bytes besides its key, value and headers. */
    private static final int RECORD_OVERHEAD = 9;

    /** Before version 4 the producer asks again for a record that needs a new batch. */
    private static final boolean ASKS_TWICE =
            Arrays.stream(org.apache.kafka.clients.producer.Partitioner.class.getMethods())
                    .anyMatch(method -> method.getName().equals("onNewBatch"));

    private final LastTurn lastTurn = new LastTurn();
    private final Map<String, Assigner> assigners = new ConcurrentHashMap<>();
    private TopicPartitioners partitioners;
    private int batchSize;

    /** Makes a partitioner that needs {@link #configure}. The producer calls both. */
    public ProducerPartitioner() {}

    /**
     * Reads the producer's settings.
     *
     * @throws ConfigException if no partitioner is named, a name or a setting is unknown, or {@code
     *     partitioner.ignore.keys} is true
     */
    @Override
    public void configure(Map<String, ?> settings) {
        refuseIgnoreKeys(settings);

        String unassigned = text(settings, UNASSIGNED_CONFIG, Partitioner.CLIENT);
        Map<String, Partitioner> byTopic = new HashMap<>();
        for (String setting : settings.keySet()) {
            if (setting.startsWith(FOR_TOPIC)) {
                Partitioner named = named(setting, text(settings, setting, ""), unassigned);
                byTopic.put(topicOf(setting), named);
            } else if (setting.startsWith("copartition.")
                    && !setting.equals(PARTITIONER_CONFIG)
                    && !setting.equals(UNASSIGNED_CONFIG)) {
                throw new ConfigException(
                        String.format(
                                "unknown setting %s: use %s, %sTOPIC or %s",
                                setting, PARTITIONER_CONFIG, FOR_TOPIC, UNASSIGNED_CONFIG));
            }
        }
        if (byTopic.isEmpty() && settings.get(PARTITIONER_CONFIG) == null) {
            throw new ConfigException(
                    PARTITIONER_CONFIG
                            + " is not set: name the client to match, such as librdkafka or"
                            + " sarama");
        }
        String name = text(settings, PARTITIONER_CONFIG, "java");
        partitioners = new TopicPartitioners(byTopic, named(PARTITIONER_CONFIG, name, unassigned));
        batchSize = batchSize(settings);
    }

    /**
     * Returns the partition of a record. The producer's {@code send} throws what this throws.
     *
     * @throws CopartitionException {@code refused} or {@code unassigned}
     * @throws ConfigException if a setting has the topic's name only in the spelling of an
     *     environment variable, such as {@code my.orders} for {@code my-orders}
     */
    @Override
    public int partition(
            String topic,
            Object key,
            byte[] keyBytes,
            Object value,
            byte[] valueBytes,
            Cluster cluster) {
        Partitioner partitioner = partitioners.of(topic);
        int partitions = cluster.partitionsForTopic(topic).size();
        int partition = partitioner.partition(keyBytes, partitions);
        if (partition != Partitioner.UNASSIGNED) {
            if (ASKS_TWICE) {
                lastTurn.forget();
            }
            return partition;
        }
        Assigner assigner = assigners.get(topic);
        if (assigner == null) {
            assigner = assigners.computeIfAbsent(topic, it -> partitioner.newAssigner(batchSize));
        }
        int bytes = RECORD_OVERHEAD + length(keyBytes) + length(valueBytes);
        if (ASKS_TWICE && lastTurn.isAskedAgain(topic, bytes)) {
            // The topic can have been made again since a record that had its own partition.
            return lastTurn.take() % partitions;
        }
        List<PartitionInfo> available = cluster.availablePartitionsForTopic(topic);
        partition =
                available.isEmpty()
                        ? assigner.next(partitions, bytes)
                        : available.get(assigner.next(available.size(), bytes)).partition();
        if (ASKS_TWICE) {
            lastTurn.remember(topic, bytes, partition);
        }
        return partition;
    }

    /**
     * Notes that kafka-clients 3 will ask for the same record again, so that the record is not
     * counted twice. kafka-clients 4 does not call this.
     *
     * @param topic the record's topic
     * @param cluster the producer's metadata
     * @param partition the partition that needs a new batch
     */
    public void onNewBatch(String topic, Cluster cluster, int partition) {
        lastTurn.noteNewBatch(partition);
    }

    @Override
    public void close() {
        assigners.clear();
    }

    /** Any partitioner class disables this setting, so unlisted topics would start to hash keys. */
    private static void refuseIgnoreKeys(Map<String, ?> settings) {
        Object given = settings.get(IGNORE_KEYS_CONFIG);
        Object parsed = ConfigDef.parseType(IGNORE_KEYS_CONFIG, given, ConfigDef.Type.BOOLEAN);
        if (Boolean.TRUE.equals(parsed)) {
            throw new ConfigException(
                    String.format(
                            "%s=true has no effect with partitioner.class: remove it. To ignore"
                                    + " the keys of topics that you do not list, set"
                                    + " %s=java:ignore_keys",
                            IGNORE_KEYS_CONFIG, PARTITIONER_CONFIG));
        }
    }

    /** A pattern or a list of topics would match none, and its keys would be misplaced silently. */
    private static String topicOf(String setting) {
        String topic = setting.substring(FOR_TOPIC.length());
        if (!topic.matches("[\\w.-]+")) {
            throw new ConfigException(
                    setting + " must end in the name of one topic: give each its own setting");
        }
        return topic;
    }

    private static Partitioner named(String setting, String name, String unassigned) {
        try {
            return Partitioner.forProducer(name, unassigned);
        } catch (CopartitionException error) {
            String wrong = error.code().equals("unknown_unassigned") ? UNASSIGNED_CONFIG : setting;
            ConfigException invalid = new ConfigException(wrong + ": " + error.getMessage());
            invalid.initCause(error);
            throw invalid;
        }
    }

    /** The producer passes only the settings that were given, without its defaults. */
    private static int batchSize(Map<String, ?> settings) {
        String name = ProducerConfig.BATCH_SIZE_CONFIG;
        Object given = settings.get(name);
        Object size = given == null ? ProducerConfig.configDef().defaultValues().get(name) : given;
        return (Integer) ConfigDef.parseType(name, size, ConfigDef.Type.INT);
    }

    private static String text(Map<String, ?> settings, String name, String fallback) {
        Object given = ConfigDef.parseType(name, settings.get(name), ConfigDef.Type.STRING);
        return given == null ? fallback : (String) given;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
