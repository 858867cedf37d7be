package io.github.copartition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.function.Executable;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares with what the real clients answered. The format is in tests/README.md. */
final class VectorsTest {
    private static final Path VECTORS = Path.of("../tests/vectors");

    @Test
    void keysAreWhereTheRealClientsPutThem() throws IOException {
        int ran = 0;
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(VECTORS, "*.json")) {
            for (Path path : paths) {
                JsonObject file = read(path);
                if (file.has("partitions")) {
                    for (String name : file.getAsJsonObject("sources").keySet()) {
                        ran += compare(file, name);
                    }
                }
            }
        }
        assertTrue(ran >= 100_000, "only " + ran + " cases");
    }

    @Test
    void errorsHaveTheCodesAndTextsOfEveryLanguage() throws IOException {
        Set<String> ran = new HashSet<>();
        for (JsonElement element : read(VECTORS.resolve("errors.json")).getAsJsonArray("rows")) {
            JsonObject row = element.getAsJsonObject();
            Executable call = call(row);
            if (call != null) {
                CopartitionException error = assertThrows(CopartitionException.class, call);
                assertEquals(text(row, "id"), error.code());
                assertEquals(text(row, "text"), error.getMessage());
                ran.add(error.code());
            }
        }
        assertEquals(6, ran.size());
    }

    /** The format is in crates/copartition-embed/examples/answers.rs. */
    @Test
    @EnabledIfEnvironmentVariable(
            named = "COPARTITION_ANSWERS",
            matches = ".+",
            disabledReason = "needs Rust: cargo xtask test --only java")
    void theGeneratedModuleAnswersLikeTheNativeCore() throws IOException {
        String stale = "the generated module is out of date: run `cargo xtask embed`\n";
        List<String> lines = Files.readAllLines(Path.of(System.getenv("COPARTITION_ANSWERS")));
        assertEquals(List.of(lines.get(0).split("\t", -1)), Copartition.names(), stale);
        Map<List<String>, Partitioner> found = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            List<String> fields = List.of(line.split("\t", -1));
            byte[] key = fields.get(3).equals("null") ? null : hex(fields.get(3));
            String answer;
            try {
                Partitioner partitioner =
                        found.computeIfAbsent(
                                fields.subList(0, 2), it -> Partitioner.find(it.get(0), it.get(1)));
                int partition = partitioner.partition(key, Integer.parseInt(fields.get(2)));
                answer = partitioner.name() + " " + partition;
            } catch (CopartitionException error) {
                answer = error.code() + " " + error.getMessage();
            }
            assertEquals(fields.get(4), answer, stale + line);
        }
        assertTrue(lines.size() >= 10_000, "only " + lines.size() + " answers");
    }

    /**
     * A tool that never hashes the key is compared through the rule that its error names, which
     * gives a null key no partition.
     */
    private static int compare(JsonObject file, String source) {
        String name = acceptedName(source);
        JsonArray counts = file.getAsJsonArray("partitions");
        int ran = 0;
        for (JsonElement element : file.getAsJsonArray("rows")) {
            JsonObject row = element.getAsJsonObject();
            JsonArray answers = row.has(source) ? row.getAsJsonArray(source) : new JsonArray();
            boolean isNullForRule = key(row) == null && !name.equals(source);
            for (int i = 0; i < answers.size(); i++, ran++) {
                String got;
                try {
                    int partition = Copartition.partition(key(row), counts.get(i).getAsInt(), name);
                    got = partition == Copartition.UNASSIGNED ? "null" : String.valueOf(partition);
                } catch (CopartitionException error) {
                    got = '"' + error.code() + '"';
                }
                String expected = isNullForRule ? "null" : answers.get(i).toString();
                assertEquals(expected, got, () -> source + ", " + row.get("key"));
            }
        }
        return ran;
    }

    /** Returns the name, or for a tool that never hashes the key, the rule that its error names. */
    static String acceptedName(String name) {
        try {
            Copartition.partition("a key that is longer than a window", 6, name);
            return name;
        } catch (CopartitionException error) {
            assertEquals("key_not_hashed", error.code());
            return error.getMessage().replaceAll(".*use the partitioner ([^,]+),.*", "$1");
        }
    }

    /** Returns null for a call that Java does not have, or a count that is no int. */
    private static Executable call(JsonObject row) {
        long wide = row.has("partitions") ? row.get("partitions").getAsLong() : 6;
        int n = (int) wide;
        return switch (text(row, "call")) {
            case "partition_count" ->
                    n == wide ? () -> Copartition.partition("a", n, "java") : null;
            case "unknown_partitioner" -> () -> Copartition.partition("a", n, text(row, "name"));
            case "refused" -> () -> Copartition.partition(key(row), n, text(row, "partitioner"));
            case "unknown_unassigned" -> () -> Partitioner.find("java", text(row, "name"));
            case "unassigned" ->
                    () ->
                            Partitioner.find(text(row, "partitioner"), "error")
                                    .partition(key(row), n);
            default -> null;
        };
    }

    private static JsonObject read(Path path) throws IOException {
        return JsonParser.parseString(Files.readString(path)).getAsJsonObject();
    }

    private static String text(JsonObject row, String member) {
        return row.get(member).getAsString();
    }

    private static byte[] key(JsonObject row) {
        return row.get("key").isJsonNull() ? null : hex(text(row, "key"));
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }
}
