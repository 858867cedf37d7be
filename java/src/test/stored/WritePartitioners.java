import io.github.copartition.Copartition;
import io.github.copartition.CopartitionException;
import io.github.copartition.Partitioner;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Serializes every partitioner, each with its partition for one key or its error's code. Run it
 * with the jar of the release whose bytes are to be kept: {@code java -cp JAR
 * WritePartitioners.java FILE}.
 */
final class WritePartitioners {
    public static void main(String[] arguments) throws IOException {
        Map<Partitioner, String> results = new LinkedHashMap<>();
        for (String name : Copartition.names()) {
            Partitioner partitioner = Partitioner.named(name);
            try {
                int partition = partitioner.partition("a key that is longer than a window", 1000);
                results.put(partitioner, String.valueOf(partition));
            } catch (CopartitionException error) {
                results.put(partitioner, error.code());
            }
        }
        try (var out = new ObjectOutputStream(new FileOutputStream(arguments[0]))) {
            out.writeObject(results);
        }
    }
}
