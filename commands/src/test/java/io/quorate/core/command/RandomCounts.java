package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Draws sequences of commands that estimate the number of distinct elements.
public final class RandomCounts {
    private static final List<String> KEYS = List.of("a", "b", "c", "text");

    private final SplittableRandom random;

    public RandomCounts(long seed) {
        random = new SplittableRandom(seed);
    }

    /// @param length number of commands
    public List<byte[][]> next(int length) {
        List<byte[][]> commands = new ArrayList<>();
        for (int i = 0; i < length; i++) commands.add(next());
        return commands;
    }

    private byte[][] next() {
        List<String> words = new ArrayList<>();
        switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> {
                words.addAll(List.of("pfadd", key()));
                int count = random.nextInt(3) == 0 ? random.nextInt(3_000) : random.nextInt(5);
                for (int i = 0; i < count; i++) words.add("element " + random.nextInt(100_000));
            }
            case 4 -> words.addAll(List.of("pfcount", key()));
            case 5 -> words.addAll(List.of("pfcount", key(), key()));
            case 6 -> words.addAll(List.of("pfmerge", key(), key(), key()));
            default -> words.addAll(random.nextBoolean() ? List.of("set", "text", "x") : List.of("del", key()));
        }
        return words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    private String key() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }
}
