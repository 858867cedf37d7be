import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;

import java.time.Duration;
import java.util.Properties;

/**
 * A Kafka Streams application with every kind of internal topic, and no partitioner of its own.
 *
 * <p>Arguments: the bootstrap servers, and a folder for its state. It runs until stdin ends.
 */
public class StreamsShop {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    // The inputs are written before it starts, and are older than one another by less than this.
    private static final Duration GRACE = Duration.ofMinutes(5);

    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.put("application.id", "shop");
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[1]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("producer.transaction.timeout.ms", "120000");
        settings.put("statestore.cache.max.bytes", "0");
        // Otherwise, a slow run deletes the records of the internal topics before they are scanned.
        settings.put("repartition.purge.interval.ms", Long.toString(Long.MAX_VALUE));
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put(
                "dsl.store.suppliers.class",
                "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        try (KafkaStreams streams = new KafkaStreams(topology().build(), settings)) {
            streams.setUncaughtExceptionHandler(why -> {
                why.printStackTrace();
                Runtime.getRuntime().halt(1);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            System.in.readAllBytes();
        }
    }

    private static StreamsBuilder topology() {
        StreamsBuilder builder = new StreamsBuilder();
        // The value of an order is its product, and that of an invoice is its customer.
        KStream<String, String> orders = builder.stream("orders");
        KStream<String, String> payments = builder.stream("payments");
        KTable<String, String> customers = builder.table("customers", Materialized.as("customers"));
        KTable<String, String> invoices = builder.table("invoices", Materialized.as("invoices"));
        Produced<String, Long> counts = Produced.with(Serdes.String(), Serdes.Long());
        Produced<Windowed<String>, Long> windows =
                Produced.with(
                        WindowedSerdes.timeWindowedSerdeFrom(String.class, MINUTE.toMillis()),
                        Serdes.Long());

        orders.groupByKey().count(Materialized.as("count")).toStream().to("out-counts", counts);
        orders.groupBy((customer, product) -> product)
                .count(Materialized.as("product"))
                .toStream()
                .to("out-products", counts);
        KTable<Windowed<String>, Long> perMinute =
                orders.groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                        .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, GRACE))
                        .count(Materialized.as("window"));
        perMinute.toStream().to("out-windowed", windows);
        perMinute
                .suppress(
                        Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())
                                .withName("final"))
                .toStream()
                .to("out-suppressed", windows);
        orders.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(MINUTE, GRACE))
                .count(Materialized.as("session"))
                .toStream()
                .to(
                        "out-sessions",
                        Produced.with(
                                WindowedSerdes.sessionWindowedSerdeFrom(String.class),
                                Serdes.Long()));
        orders.leftJoin(
                        payments,
                        (order, payment) -> order + payment,
                        JoinWindows.ofTimeDifferenceAndGrace(MINUTE, GRACE),
                        StreamJoined.<String, String, String>as("paid"))
                .to("out-joined");
        invoices.join(
                        customers,
                        (String customer) -> customer,
                        (invoice, customer) -> invoice + customer,
                        TableJoined.as("fk"),
                        Materialized.as("billed"))
                .toStream()
                .to("out-billed");
        return builder;
    }
}
