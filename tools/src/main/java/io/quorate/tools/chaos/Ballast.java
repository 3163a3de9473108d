package io.quorate.tools.chaos;

import io.quorate.cli.workload.Session;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The bulk of the data. A key always has the same value, so each read can be checked, and each write repeated.
final class Ballast {
    private static final int VALUE_BYTES = 4_096;
    private static final int BATCH = 100;

    /// Keys that one step reads, and as many that it writes again.
    private static final int STEP_KEYS = 5;

    private final int keyCount;
    private final SplittableRandom random;

    Ballast(long bytes, SplittableRandom random) {
        keyCount = Math.toIntExact(Math.max(1, bytes / VALUE_BYTES));
        this.random = random;
    }

    /// Random letters, which hardly compress.
    static String valueOf(long number) {
        byte[] bytes = new byte[VALUE_BYTES / 4 * 3];
        new SplittableRandom(number).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    void fill(Session client) throws IOException {
        for (int from = 0; from < keyCount; from += BATCH) write(client, batchFrom(from));
    }

    void step(Session client) throws IOException {
        check(client, random.ints(STEP_KEYS, 0, keyCount).toArray());
        write(client, random.ints(STEP_KEYS, 0, keyCount).toArray());
    }

    void checkAll(Session client) throws IOException {
        for (int from = 0; from < keyCount; from += BATCH) check(client, batchFrom(from));
    }

    private int[] batchFrom(int from) {
        return IntStream.range(from, Math.min(keyCount, from + BATCH)).toArray();
    }

    private static void write(Session client, int[] numbers) throws IOException {
        var _ = client.askAll(IntStream.of(numbers)
                .mapToObj(number -> new String[] {"SET", "ballast-" + number, valueOf(number)})
                .toList());
    }

    private static void check(Session client, int[] numbers) throws IOException {
        List<@Nullable Object> values = client.askAll(IntStream.of(numbers)
                .mapToObj(number -> new String[] {"GET", "ballast-" + number})
                .toList());
        for (int i = 0; i < numbers.length; i++) {
            if (!valueOf(numbers[i]).equals(values.get(i)))
                throw new IOException("ballast-" + numbers[i] + (values.get(i) == null ? " is lost" : " has changed"));
        }
    }
}
