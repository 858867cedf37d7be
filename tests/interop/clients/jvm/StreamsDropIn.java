import io.github.copartition.StreamsPartitioner;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.processor.StreamPartitioner;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code ExampleTopology}, and other topologies with a {@code StreamsPartitioner}.
 *
 * <p>Arguments: the bootstrap servers, and a folder for the state. It first prints the errors that
 * stop the two applications whose partitioner cannot serialize a key. Then it reads keys from
 * stdin, and prints the partition that a query finds for each.
 */
public class StreamsDropIn {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration GRACE = Duration.ofDays(1);

    /** Skips a record that cannot be serialized. */
    public static class Skip implements ProductionExceptionHandler {
        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public ProductionExceptionHandlerResponse handleSerializationException(
                ErrorHandlerContext context,
                ProducerRecord record,
                Exception exception,
                SerializationExceptionOrigin origin) {
            return ProductionExceptionHandlerResponse.CONTINUE;
        }
    }

    public static void main(String[] arguments) throws Exception {
        StreamsBuilder shop = new StreamsBuilder();
        ExampleTopology.addTo(shop);
        addWindows(shop);
        shop.<String, String>stream("poisoned")
                .filter((key, value) -> !key.equals("poison"))
                .to("filtered", withFailingPartitioner());
        CompletableFuture<Throwable> unexpected = new CompletableFuture<>();
        unexpected.thenAccept(why -> {
            why.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        KafkaStreams streams = start(arguments, "shop", shop, Map.of(), unexpected);

        Map<String, ?> skips =
                Map.of(
                        "production.exception.handler",
                        Skip.class,
                        "default.production.exception.handler",
                        Skip.class);
        var stopped = startFailingCopy(arguments, "stopped", Map.of());
        var stoppedWithHandler = startFailingCopy(arguments, "stopped-with-handler", skips);
        System.out.println(stopped.get().getCause());
        System.out.println(stoppedWithHandler.get().getCause());

        StreamPartitioner<String, String> partitioner = librdkafka(TEXT.serializer());
        var keys = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String key; (key = keys.readLine()) != null; ) {
            KeyQueryMetadata found = streams.queryMetadataForKey("customers", key, partitioner);
            System.out.println(found.partition());
        }
        Runtime.getRuntime().halt(0);
    }

    private static void addWindows(StreamsBuilder builder) {
        KGroupedStream<String, String> clicks =
                builder.<String, String>stream("clicks").groupByKey();
        writeWindows(
                "time",
                clicks.windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, GRACE)).count(),
                WindowedSerdes.timeWindowedSerdeFrom(String.class, MINUTE.toMillis()),
                "kafka-streams:windowed");
        writeWindows(
                "session",
                clicks.windowedBy(SessionWindows.ofInactivityGapAndGrace(MINUTE, GRACE)).count(),
                WindowedSerdes.sessionWindowedSerdeFrom(String.class),
                "kafka-streams:session_windowed");
    }

    private static void writeWindows(
            String kind,
            KTable<Windowed<String>, Long> counts,
            Serde<Windowed<String>> keys,
            String ownName) {
        KStream<Windowed<String>, Long> stream = counts.toStream();
        stream.to(kind + "-plain", Produced.with(keys, Serdes.Long()));
        Map.of("java", "java", "librdkafka", "librdkafka", "named", ownName)
                .forEach((topic, name) -> {
                    var partitioner =
                            new StreamsPartitioner<Windowed<String>, Long>(name, keys.serializer());
                    stream.to(kind + "-" + topic, Produced.with(keys, Serdes.Long(), partitioner));
                });
    }

    /** Starts an application that copies {@code poisoned}, and returns the error that stops it. */
    private static CompletableFuture<Throwable> startFailingCopy(
            String[] arguments, String topic, Map<String, ?> settings) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("poisoned").to(topic, withFailingPartitioner());
        CompletableFuture<Throwable> stopped = new CompletableFuture<>();
        start(arguments, topic, builder, settings, stopped);
        return stopped;
    }

    /**
     * Only the partitioner's serializer fails for the key {@code poison}. That of Streams works.
     */
    private static Produced<String, String> withFailingPartitioner() {
        Serializer<String> failing =
                (topic, key) -> {
                    if (key.equals("poison")) {
                        throw new SerializationException("poison");
                    }
                    return key.getBytes(StandardCharsets.UTF_8);
                };
        return Produced.with(TEXT, TEXT, librdkafka(failing));
    }

    private static StreamPartitioner<String, String> librdkafka(Serializer<String> serializer) {
        return new StreamsPartitioner<>("librdkafka", serializer);
    }

    private static KafkaStreams start(
            String[] arguments,
            String id,
            StreamsBuilder builder,
            Map<String, ?> more,
            CompletableFuture<Throwable> stopped) {
        Properties settings = new Properties();
        settings.putAll(more);
        settings.put("application.id", id);
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[1]);
        // A query needs this name of the instance. Nothing listens or connects there.
        settings.put("application.server", "streams.invalid:1");
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put(
                "dsl.store.suppliers.class",
                "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(why -> {
            stopped.complete(why);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return streams;
    }
}
