package io.github.copartition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.CRC32;

final class PartitionerTest {
    private static final Partitioner LIBRDKAFKA = Partitioner.named("librdkafka");
    static final int MANY = 1 << 30;

    @Test
    void saysWhichVersionsWereChecked() {
        assertEquals(
                "this version of kafkajs was not checked; the result is that of kafkajs 2.0.0 to"
                        + " 2.2.4",
                Copartition.versionNote("kafkajs@9").orElseThrow());
        assertEquals("none", Copartition.versionNote("kafkajs@2.2.4").orElse("none"));
        assertThrows(CopartitionException.class, () -> Copartition.versionNote("jaba"));
    }

    @Test
    void saysWhatItHashes() {
        Partitioner maxwell = Partitioner.named("maxwell");
        assertEquals("database", maxwell.hashedInput());
        assertEquals("producer_partition_by", maxwell.inputSetting().orElseThrow());
        CopartitionException refusal =
                assertThrows(CopartitionException.class, () -> maxwell.partition("shop", 20));
        assertEquals("key_not_hashed", refusal.code());
        assertEquals(2, Copartition.partition("shop", 20, VectorsTest.acceptedName("maxwell")));
        assertEquals("key", Partitioner.named("java").hashedInput());
        assertEquals("none", Partitioner.named("java").inputSetting().orElse("none"));
    }

    @Test
    void textIsHashedAsStringSerializerWritesIt() {
        try (StringSerializer serializer = new StringSerializer()) {
            for (String key : List.of("user-3", "café", "😀", "half \ud83d")) {
                int wanted = likeLibrdkafka(serializer.serialize("orders", key));
                assertEquals(wanted, Copartition.partition(key, MANY, "librdkafka"));
            }
        }
        assertEquals(Copartition.UNASSIGNED, Copartition.partition((String) null, 6, "java"));
    }

    @Test
    void everyPartitionerCanBeSerialized() throws Exception {
        String key = "a key that is longer than a window";
        for (String name : Copartition.names()) {
            Partitioner original = Partitioner.named(name);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(original);
            }
            Partitioner read = deserialize(bytes.toByteArray());
            assertEquals(name, read.name());
            if (VectorsTest.acceptedName(name).equals(name)) {
                assertEquals(original.partition(key, 1000), read.partition(key, 1000), name);
            } else {
                assertThrows(CopartitionException.class, () -> read.partition(key, 1000), name);
            }
        }
    }

    /** Flink keeps such bytes in a job's graph. */
    @Test
    void theSerializedFormIsOnlyTheName() throws Exception {
        String stored =
                "rO0ABXNyACFpby5naXRodWIuY29wYXJ0aXRpb24uUGFydGl0aW9uZXIAAAAAAAAAAQIAAU"
                        + "wABG5hbWV0ABJMamF2YS9sYW5nL1N0cmluZzt4cHQAC3NhcmFtYTpoYXNo";
        assertEquals(
                6, deserialize(Base64.getDecoder().decode(stored)).partition("customer-2", 12));
    }

    @Test
    void everyStoredPartitionerOpensWithTheSamePartition() throws Exception {
        Map<?, ?> stored;
        try (var in = new ObjectInputStream(new FileInputStream("src/test/stored/0.3.0.ser"))) {
            stored = (Map<?, ?>) in.readObject();
        }
        assertEquals(168, stored.size());
        for (Map.Entry<?, ?> entry : stored.entrySet()) {
            Partitioner read = (Partitioner) entry.getKey();
            String result;
            try {
                result = String.valueOf(read.partition("a key that is longer than a window", 1000));
            } catch (CopartitionException error) {
                result = error.code();
            }
            assertEquals(entry.getValue(), result, read.name());
        }
    }

    /** 0.2.1 wrote these bytes. */
    @Test
    void theStoredPlainNameOfSpringCloudStreamKeepsItsHash() throws Exception {
        String stored =
                "rO0ABXNyACFpby5naXRodWIuY29wYXJ0aXRpb24uUGFydGl0aW9uZXIAAAAAAAAAAQIAAU"
                        + "wABG5hbWV0ABJMamF2YS9sYW5nL1N0cmluZzt4cHQAE3NwcmluZy1jbG91ZC1zdHJlYW0=";
        Partitioner read = deserialize(Base64.getDecoder().decode(stored));
        assertEquals("spring-cloud-stream@5.0", read.name());
        assertThrows(CopartitionException.class, () -> Partitioner.named("spring-cloud-stream"));
    }

    @Test
    void keysAroundTheUsualRoomAreHashedWhole() {
        int[] lengths = {
            (32 << 10) - 1, 32 << 10, (32 << 10) + 1, 1 << 20, 40_000, (1 << 20) + 1, 1
        };
        for (int length : lengths) {
            byte[] key = new byte[length];
            new Random(length).nextBytes(key);
            assertEquals(likeLibrdkafka(key), LIBRDKAFKA.partition(key, MANY));
        }
    }

    @Test
    void aNullKeyGetsTheResultOfTheCoreForEveryPartitionCount() {
        CoreInstance core = new CoreInstance();
        for (String name : Copartition.names()) {
            for (String choice : List.of("client", "round_robin", "sticky", "error")) {
                Partitioner partitioner = Partitioner.find(name, choice);
                int handle = core.named(name, choice);
                for (int count : new int[] {-1, 0, 1, 7, Integer.MAX_VALUE}) {
                    assertEquals(
                            resultOrError(() -> core.place(handle, null, count)),
                            resultOrError(() -> partitioner.partition((byte[]) null, count)),
                            name);
                }
            }
        }
    }

    @Test
    void moreThreadsThanSlotsGetTheirOwnAnswersAndErrors() throws Exception {
        together(
                80,
                () -> {
                    int count = -(int) Thread.currentThread().threadId();
                    placeRandomKeys(2000);
                    Exception error =
                            assertThrows(
                                    CopartitionException.class,
                                    () -> LIBRDKAFKA.partition("a", count));
                    assertTrue(error.getMessage().endsWith("got " + count));
                    return null;
                });
    }

    @Test
    void anInterruptedThreadGetsItsAnswerAndStaysInterrupted() {
        Thread.currentThread().interrupt();
        try {
            assertEquals(5, Partitioner.named("java").partition("user-3", 6));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void interruptsInTheMiddleOfACallChangeNoAnswer() throws Exception {
        FutureTask<Void> work =
                new FutureTask<>(() -> {
                    for (int interrupts = 0; interrupts < 200; ) {
                        placeRandomKeys(10);
                        interrupts += Thread.interrupted() ? 1 : 0;
                    }
                    return null;
                });
        Thread thread = new Thread(work);
        thread.start();
        while (!work.isDone()) {
            thread.interrupt();
            LockSupport.parkNanos(1_000_000);
        }
        work.get();
    }

    @Test
    void memoryStaysSmallAfterAHugeKeyAndWithManyThreads() throws Exception {
        long before = heap();
        assertTrue(LIBRDKAFKA.partition(new byte[48 << 20], 6) >= 0);
        assertTrue(heap() - before < 8 << 20, "after a huge key");
        AtomicLong used = new AtomicLong();
        CyclicBarrier placed = new CyclicBarrier(400, () -> used.set(heap()));
        together(
                placed.getParties(),
                () -> {
                    assertEquals(0, LIBRDKAFKA.partition("user-3", 6));
                    return placed.await();
                });
        assertTrue(used.get() - before < 32 << 20, "with many threads");
    }

    /** HotSpot only interprets a method of more than 8,000 bytes, which is 20 times slower. */
    @Test
    void onlyTheLookupOfNamesIsTooLongForHotSpot() {
        Pattern pastTheLimit = Pattern.compile("^ +(8\\d{3}|\\d{5}): [a-z]", Pattern.MULTILINE);
        assertEquals(1, compiledMethods().stream().filter(pastTheLimit.asPredicate()).count());
    }

    /** HotSpot inlines up to 325 bytes. Only then does it not allocate the memory around a key. */
    @Test
    void theShortcutsAreShortEnoughForHotSpotToInline() {
        List<String> methods = compiledMethods();
        List<String> reached =
                new ArrayList<>(List.of(CoreInstance.methodName("place_by_shortcut")));
        for (int i = 0; i < reached.size(); i++) {
            String start = " " + reached.get(i) + "(";
            String method =
                    methods.stream().filter(it -> it.contains(start)).findAny().orElseThrow();
            assertTrue(
                    found("(\\d+): [a-z]", method).allMatch(at -> Integer.parseInt(at) < 325),
                    method);
            found("Method (func_\\d+):", method).forEach(reached::add);
        }
        assertEquals(3, reached.size());
    }

    @Test
    void theRulesOfJavaAndSaramaNeedNoInstance() {
        CoreInstance core = new CoreInstance();
        int java = core.shortcut(core.named("java", Partitioner.CLIENT));
        int sarama = core.shortcut(core.named("sarama", Partitioner.CLIENT));
        assertEquals(5, CoreInstance.placeByShortcut(java, "user-3".getBytes(UTF_8), 6));
        assertEquals(6, CoreInstance.placeByShortcut(sarama, "customer-2".getBytes(UTF_8), 12));
    }

    @Test
    void theCoreCanNeitherChangeAKeyNorReadOutsideOfIt() {
        ArrayMemory memory = new ArrayMemory(new byte[] {1, 2, 3, 4});
        int start = ArrayMemory.START;
        assertThrows(IllegalStateException.class, () -> memory.writeI32(start, 0));
        assertThrows(IndexOutOfBoundsException.class, () -> memory.readInt(start - 1));
        assertThrows(IndexOutOfBoundsException.class, () -> memory.readInt(start + 1));
        assertEquals(0x04030201, memory.readInt(start));
    }

    static void together(int threads, Callable<?> work) throws Exception {
        List<FutureTask<?>> tasks = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            tasks.add(new FutureTask<>(work));
            new Thread(tasks.get(i)).start();
        }
        for (FutureTask<?> task : tasks) {
            task.get();
        }
    }

    /** Returns the bytecode of each function of the core, as javap prints it. */
    private static List<String> compiledMethods() {
        StringWriter listing = new StringWriter();
        PrintWriter out = new PrintWriter(listing);
        String name = "internal/CoreMachineFuncGroup_0.class";
        String file = String.valueOf(Partitioner.class.getResource(name));
        assertEquals(0, ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-c", file));
        return List.of(listing.toString().split(" public static"));
    }

    private static String resultOrError(IntSupplier call) {
        try {
            return String.valueOf(call.getAsInt());
        } catch (CopartitionException error) {
            return error.getMessage();
        }
    }

    private static Stream<String> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    private static Partitioner deserialize(byte[] bytes) throws Exception {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return (Partitioner) in.readObject();
        }
    }

    private static void placeRandomKeys(int keys) {
        Random random = new Random(Thread.currentThread().threadId());
        for (int i = 0; i < keys; i++) {
            byte[] key = new byte[1 + random.nextInt(300)];
            random.nextBytes(key);
            assertEquals(likeLibrdkafka(key), LIBRDKAFKA.partition(key, MANY));
        }
    }

    /** Uses the JDK's own CRC-32, for keys that the vectors do not have. */
    static int likeLibrdkafka(byte[] key) {
        CRC32 crc = new CRC32();
        crc.update(key);
        return (int) (crc.getValue() % MANY);
    }

    static long heap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
