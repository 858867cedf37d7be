import io.github.copartition.Copartition;
import io.github.copartition.CopartitionException;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Places the keys on stdin with the jar. The protocol is in tests/README.md. */
final class Place {
    public static void main(String[] args) {
        StringBuilder answers = new StringBuilder();
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> answers.append(place(line.split("\t", -1))).append('\n'));
        System.out.print(answers);
    }

    private static String place(String[] fields) {
        String hex = fields[2].replace("text:", "");
        byte[] key = hex.equals("null") ? null : HexFormat.of().parseHex(hex);
        int count = Integer.parseInt(fields[1]);
        try {
            int partition = Copartition.partition(key, count, fields[0]);
            if (fields[2].startsWith("text:")) {
                String text = new String(key, StandardCharsets.UTF_8);
                if (Copartition.partition(text, count, fields[0]) != partition) {
                    throw new AssertionError("the text and its bytes differ: " + hex);
                }
            }
            return partition == Copartition.UNASSIGNED ? "unassigned" : String.valueOf(partition);
        } catch (CopartitionException error) {
            if (!error.code().equals("refused")) {
                throw error;
            }
            return "refused";
        }
    }
}
