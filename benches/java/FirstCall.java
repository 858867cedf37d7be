package benches;

import io.github.copartition.Copartition;

/** Prints the milliseconds that a JVM's first call takes. That call loads the core. */
public class FirstCall {
    public static void main(String[] args) {
        long start = System.nanoTime();
        Copartition.partition("user-3", 6, "java");
        System.out.println((System.nanoTime() - start) / 1_000_000);
    }
}
