import io.github.copartition.*;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Produced;

import java.util.Properties;

/**
 * Copies a topic until it is killed: {@code StreamsCopy BOOTSTRAP FROM TO}. A test pastes the
 * drop-in line as the second argument of {@code to}.
 */
public class StreamsCopy {
    public static void main(String[] arguments) {
        StringSerializer keySerializer = new StringSerializer();
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(arguments[1]).to(arguments[2], Produced.with(null, null));

        Properties settings = new Properties();
        settings.put("application.id", arguments[2]);
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        new KafkaStreams(builder.build(), settings).start();
    }
}
