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
        byte[] key = fields[2].equals("null") ? null : HexFormat.of().parseHex(fields[2]);
        try {
            int partition = Copartition.partition(key, Integer.parseInt(fields[1]), fields[0]);
            return partition == Copartition.UNASSIGNED ? "unassigned" : String.valueOf(partition);
        } catch (CopartitionException error) {
            if (!error.code().equals("refused")) {
                throw error;
            }
            return "refused";
        }
    }
}
