package io.github.copartition;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.transforms.Transformation;

import java.nio.ByteBuffer;
import java.util.Map;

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

    /** The setting with the new topic's partition count, which a transformation cannot ask for. */
    public static final String PARTITIONS_CONFIG = "partitions";

    private Partitioner partitioner;
    private Partitioner java;
    private int partitions;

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
                        "The partition count of the topic that is written.");
    }

    @Override
    public void configure(Map<String, ?> settings) {
        AbstractConfig config = new AbstractConfig(config(), settings, false);
        partitioner = Partitioner.named(config.getString(PARTITIONER_CONFIG));
        partitions = config.getInt(PARTITIONS_CONFIG);
        java = Partitioner.named("java");
    }

    /**
     * Returns the same record with its new partition.
     *
     * @throws DataException if the key is not bytes, or the partitioner refuses it
     */
    @Override
    public R apply(R record) {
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

    private Integer partition(R record) {
        byte[] key = bytes(record.key());
        int partition;
        try {
            partition = partitioner.partition(key, partitions);
        } catch (CopartitionException error) {
            throw new DataException(error.getMessage(), error);
        }
        if (partition != Partitioner.UNASSIGNED) {
            return partition;
        }
        if (key != null) {
            return java.partition(key, partitions);
        }
        Integer old = record.kafkaPartition();
        return old == null ? null : old % partitions;
    }

    private static byte[] bytes(Object key) {
        if (key == null || key instanceof byte[]) {
            return (byte[]) key;
        }
        if (key instanceof ByteBuffer) {
            return Utils.toArray((ByteBuffer) key);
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
            Partitioner.named(name == null ? "" : (String) name);
        } catch (CopartitionException error) {
            throw new ConfigException(setting, name, error.getMessage());
        }
    }
}
