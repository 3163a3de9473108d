package io.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/// Draws commands for the deadlines of fields. A deadline has passed, or is days away, so no field expires by itself
/// during a test.
public final class RandomFieldExpiry {
    /// The latest deadline of a field is 70,368,744,177,663 ms after 1970.
    private static final List<String> AT_SECONDS =
            List.of("60000000000", "60000000001", "60000000002", "70368744177", "70368744178", "1", "0");

    private static final List<String> AT_MILLIS =
            List.of("60000000000000", "60000000000001", "60000000000999", "70368744177663", "70368744177664", "1", "0");
    private static final List<String> FROM_NOW = List.of("1000000000", "2000000000", "0", "70368744177663");
    private static final List<String> WRONG = List.of("-1", "x", "1.5", "9223372036854775807", "281474976710656");

    private final SplittableRandom random;
    private final Supplier<String> key;
    private final Supplier<String> field;

    /// @param key draws a key
    /// @param field draws a field
    public RandomFieldExpiry(SplittableRandom random, Supplier<String> key, Supplier<String> field) {
        this.random = random;
        this.key = key;
        this.field = field;
    }

    public List<String> next() {
        return switch (random.nextInt(12)) {
            case 0, 1 -> setting("hexpireat", AT_SECONDS, List.of("NX", "xx", "GT", "lt"));
            case 2, 3, 4 -> setting("hpexpireat", AT_MILLIS, List.of("nx", "XX", "gt", "LT"));
            // The results of GT and LT would depend on the millisecond.
            case 5, 6 -> setting(oneOf(List.of("hexpire", "hpexpire")), FROM_NOW, List.of("NX", "XX"));
            case 7 -> withFields(List.of("hpersist", key.get()));
            case 8 -> withFields(List.of(oneOf(List.of("httl", "hpttl")), key.get()));
            default -> withFields(List.of(oneOf(List.of("hexpiretime", "hpexpiretime")), key.get()));
        };
    }

    private List<String> setting(String name, List<String> times, List<String> conditions) {
        List<String> words = new ArrayList<>(List.of(name, key.get(), oneOf(random.nextInt(15) == 0 ? WRONG : times)));
        if (random.nextBoolean()) words.add(oneOf(conditions));
        if (random.nextInt(30) == 0) words.add(oneOf(conditions));
        return withFields(words);
    }

    private List<String> withFields(List<String> command) {
        List<String> words = new ArrayList<>(command);
        int count = 1 + random.nextInt(5);
        words.add(random.nextInt(30) == 0 ? "field" : oneOf(List.of("fields", "FIELDS")));
        words.add(random.nextInt(15) == 0 ? oneOf(List.of("0", "-1", "1", "9", "x")) : "" + count);
        for (int i = 0; i < count; i++) words.add(field.get());
        return words;
    }

    private String oneOf(List<String> words) {
        return words.get(random.nextInt(words.size()));
    }
}
