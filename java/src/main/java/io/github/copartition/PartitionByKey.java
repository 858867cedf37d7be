package io.github.copartition;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.transforms.Transformation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A transformation for Kafka Connect that sets each record's partition by a named partitioner.
 * Without it, MirrorMaker 2 keeps the partition that a record has in the old topic.
 *
 * <p>Keys must be bytes, and the connector's {@code key.converter} must be {@code
 * ByteArrayConverter}. If the partitioner assigns no partition, a key goes where Java's client puts
 * it, and the null keys of one old partition stay together.
 *
 * @param <R> the type of the records
 */
public final class PartitionByKey<R extends ConnectRecord<R>>
        implements Transformation<R>, Versioned {
    /** The setting with the partitioner's name. */
    public static final String PARTITIONER_CONFIG = "partitioner";

    /** The setting with the new topic's partition count. */
    public static final String PARTITIONS_CONFIG = "partitions";

    /** The optional setting with the new topic's name. A record for another topic is an error. */
    public static final String TOPIC_CONFIG = "topic";

    /**
     * The prefix of the settings of an admin client, such as {@code admin.bootstrap.servers}. If
     * there are any, a task only starts if the topic exists and has that many partitions.
     */
    public static final String ADMIN_PREFIX = "admin.";

    private Partitioner partitioner;
    private int partitions;
    private String topic;

    /** Makes a transformation that needs {@link #configure}. Connect calls both. */
    public PartitionByKey() {}

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        PARTITIONER_CONFIG,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        PartitionByKey::checkName,
                        ConfigDef.Importance.HIGH,
                        "The client to match, such as java, librdkafka or sarama.")
                .define(
                        PARTITIONS_CONFIG,
                        ConfigDef.Type.INT,
                        ConfigDef.NO_DEFAULT_VALUE,
                        ConfigDef.Range.atLeast(1),
                        ConfigDef.Importance.HIGH,
                        "The partition count of the topic that is written.")
                .define(
                        TOPIC_CONFIG,
                        ConfigDef.Type.STRING,
                        null,
                        ConfigDef.Importance.MEDIUM,
                        "The topic that is written. With admin.bootstrap.servers, each task checks"
                                + " its partition count before it starts.");
    }

    /**
     * Reads the settings. Connect calls this when a task starts, and shows an error in its status.
     *
     * @throws ConfigException if a setting is wrong, or if the topic has another partition count
     * @throws ConnectException if the brokers do not describe the topic
     */
    @Override
    public void configure(Map<String, ?> settings) {
        AbstractConfig config = new AbstractConfig(config(), settings, false);
        partitioner = Partitioner.named(config.getString(PARTITIONER_CONFIG));
        partitions = config.getInt(PARTITIONS_CONFIG);
        topic = config.getString(TOPIC_CONFIG);
        Map<String, Object> adminSettings = config.originalsWithPrefix(ADMIN_PREFIX);
        if (!adminSettings.isEmpty()) {
            checkPartitions(adminSettings);
        }
    }

    /**
     * Returns the same record with its new partition.
     *
     * @throws DataException if the record is for another topic, its key is not bytes, or the
     *     partitioner refuses the key
     */
    @Override
    public R apply(R record) {
        if (topic != null && !topic.equals(record.topic())) {
            throw new DataException(
                    String.format(
                            "a record is for the topic %s, not for %s: make the transformations"
                                    + " before PartitionByKey rename or drop it",
                            record.topic(), topic));
        }
        return record.newRecord(
                record.topic(),
                partition(record),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp());
    }

    @Override
    public String version() {
        String version = PartitionByKey.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }

    @Override
    public void close() {}

    /** With a wrong count, the producer would misplace keys or wait for a partition forever. */
    private void checkPartitions(Map<String, Object> adminSettings) {
        if (topic == null) {
            throw new ConfigException(
                    "topic is not set: name the topic whose partitions the admin client counts");
        }
        int count = countPartitions(adminSettings, topic);
        if (count != partitions) {
            throw new ConfigException(
                    String.format(
                            "partitions is %d, but the topic %s has %d: set the same number",
                            partitions, topic, count));
        }
    }

    private static int countPartitions(Map<String, Object> adminSettings, String topic) {
        try (Admin admin = Admin.create(adminSettings)) {
            var described = admin.describeTopics(List.of(topic)).allTopicNames().get();
            return described.get(topic).partitions().size();
        } catch (ExecutionException failed) {
            throw new ConnectException(
                    String.format(
                            "cannot count the partitions of the topic %s: create it, or correct the"
                                    + " settings that begin with admin. (%s)",
                            topic, failed.getCause()),
                    failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ConnectException(interrupted);
        }
    }

    private Integer partition(R record) {
        int partition;
        try {
            partition = partitioner.partitionOrLikeJava(bytes(record.key()), partitions);
        } catch (CopartitionException error) {
            throw new DataException(error.getMessage(), error);
        }
        if (partition != Partitioner.UNASSIGNED) {
            return partition;
        }
        Integer old = record.kafkaPartition();
        return old == null ? null : old % partitions;
    }

    private static byte[] bytes(Object key) {
        if (key == null || key instanceof byte[]) {
            return (byte[]) key;
        }
        if (key instanceof ByteBuffer buffer) {
            return Utils.toArray(buffer);
        }
        throw new DataException(
                String.format(
                        "key must be bytes, got %s: for this connector, set"
                                + " producer.override.partitioner.class=io.github.copartition"
                                + ".ProducerPartitioner instead",
                        key.getClass().getName()));
    }

    private static void checkName(String setting, Object name) {
        try {
            Partitioner.forProducer(name == null ? "" : (String) name, Partitioner.CLIENT);
        } catch (CopartitionException error) {
            throw new ConfigException(setting, name, error.getMessage());
        }
    }
}
