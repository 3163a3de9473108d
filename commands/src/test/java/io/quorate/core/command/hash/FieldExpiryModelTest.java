package io.quorate.core.command.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Random commands on a hash whose fields expire, compared with a map. Small hashes lie in one row, large ones in many,
/// and some change between the two.
class FieldExpiryModelTest {
    private static final int STEPS = 600;
    private static final long NEVER = Long.MAX_VALUE;

    private record Field(long value, long deadline) {}

    private final Map<String, Field> expected = new TreeMap<>();
    private SplittableRandom random = new SplittableRandom(0);
    private CommandRunner runner = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);

    @ParameterizedTest
    @CsvSource({
        "STORE, 1, 8",
        "STORE, 2, 170",
        "STORE, 3, 900",
        "DISK, 4, 170",
        "DISK, 5, 900",
        "OVERLAY, 6, 170",
        "OVERLAY, 7, 900",
        "BETWEEN, 8, 8",
        "BETWEEN, 9, 170",
        "BETWEEN, 10, 900"
    })
    void aHashWithDeadlinesAgreesWithAMap(CommandRunner.Where where, long seed, int nameCount) {
        random = new SplittableRandom(seed);
        runner = new CommandRunner(where, 1 << 20);
        for (int step = 0; step < STEPS; step++) {
            change(nameCount);
            long now = runner.nowMillis();
            expected.values().removeIf(field -> field.deadline() < now);
            if (step % 5 == 0) compare();
        }
    }

    private List<String> names(int nameCount) {
        List<String> names = new ArrayList<>();
        int from = random.nextInt(nameCount);
        int count = 1 + random.nextInt(random.nextInt(4) == 0 ? nameCount : 5);
        for (int i = 0; i < count; i++) names.add("name" + (from + i) % nameCount);
        return names;
    }

    private void change(int nameCount) {
        List<String> names = names(nameCount);
        String first = names.getFirst();
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> {
                List<String> words = new ArrayList<>(List.of("HSET", "h"));
                long created = names.stream()
                        .filter(name -> !expected.containsKey(name))
                        .count();
                for (String name : names) {
                    long value = random.nextInt(1_000);
                    words.addAll(List.of(name, "" + value));
                    expected.put(name, new Field(value, NEVER));
                }
                assertThat(run(words)).isEqualTo(Reply.integer(created));
            }
            case 3 -> {
                List<String> words = new ArrayList<>(List.of("HDEL", "h"));
                words.addAll(names);
                long removed = names.stream()
                        .map(expected::remove)
                        .filter(Objects::nonNull)
                        .count();
                assertThat(run(words)).isEqualTo(Reply.integer(removed));
            }
            case 4 -> {
                Field former = expected.getOrDefault(first, new Field(0, NEVER));
                expected.put(first, new Field(former.value() + 7, former.deadline()));
                assertThat(run(List.of("HINCRBY", "h", first, "7"))).isEqualTo(Reply.integer(former.value() + 7));
            }
            case 5, 6, 7 -> expire(names);
            case 8 -> persist(names);
            default -> runner.advance(random.nextInt(40));
        }
    }

    private void expire(List<String> names) {
        // Few different times, so that many fields expire together.
        long deadline = runner.nowMillis() / 20 * 20 + 20L * random.nextInt(8);
        boolean isLater = random.nextBoolean();
        List<Reply> replies = new ArrayList<>();
        for (String name : names) {
            Field field = expected.get(name);
            if (field == null) {
                replies.add(Reply.integer(-2));
            } else if (isLater && deadline <= field.deadline()) {
                replies.add(Reply.integer(0));
            } else if (deadline <= runner.nowMillis()) {
                expected.remove(name);
                replies.add(Reply.integer(2));
            } else {
                expected.put(name, new Field(field.value(), deadline));
                replies.add(Reply.integer(1));
            }
        }
        List<String> words = new ArrayList<>(List.of("HPEXPIREAT", "h", "" + deadline));
        if (isLater) words.add("GT");
        assertThat(run(ofFields(words, names))).isEqualTo(Reply.array(replies));
    }

    private void persist(List<String> names) {
        List<Reply> replies = new ArrayList<>();
        for (String name : names) {
            Field field = expected.get(name);
            replies.add(Reply.integer(field == null ? -2 : field.deadline() == NEVER ? -1 : 1));
            if (field != null) expected.put(name, new Field(field.value(), NEVER));
        }
        assertThat(run(ofFields(List.of("HPERSIST", "h"), names))).isEqualTo(Reply.array(replies));
    }

    private void compare() {
        Map<String, String> values = new TreeMap<>();
        expected.forEach((name, field) -> values.put(name, "" + field.value()));
        switch (random.nextInt(3)) {
            case 0 -> assertThat(pairs(run(List.of("HGETALL", "h")))).isEqualTo(values);
            case 1 -> assertThat(scanned()).isEqualTo(values);
            default -> {
                Reply picked = run(List.of("HRANDFIELD", "h", "100000", "WITHVALUES"));
                assertThat(pairs(picked)).isEqualTo(values);
                assertThat(pairs(run(List.of("HRANDFIELD", "h", "-9", "WITHVALUES")))
                                .keySet())
                        .isSubsetOf(values.keySet());
            }
        }
        if (expected.isEmpty()) return;
        if (random.nextInt(4) == 0) {
            assertThat(run(List.of("COPY", "h", "copy", "REPLACE"))).isEqualTo(Reply.ONE);
            assertThat(run(List.of("RENAME", "copy", "h"))).isEqualTo(Reply.OK);
        }
        List<String> names = List.copyOf(expected.keySet());
        List<Reply> deadlines = new ArrayList<>();
        for (Field field : expected.values()) {
            deadlines.add(Reply.integer(field.deadline() == NEVER ? -1 : field.deadline()));
        }
        assertThat(run(ofFields(List.of("HPEXPIRETIME", "h"), names))).isEqualTo(Reply.array(deadlines));
    }

    private Map<String, String> scanned() {
        Map<String, String> found = new TreeMap<>();
        String cursor = "0";
        do {
            Reply.Array page = (Reply.Array) run(List.of("HSCAN", "h", cursor, "COUNT", "" + (1 + random.nextInt(60))));
            cursor = text(page.elements().getFirst());
            found.putAll(pairs(page.elements().getLast()));
        } while (!cursor.equals("0"));
        return found;
    }

    private static Map<String, String> pairs(Reply reply) {
        List<Reply> elements = switch (reply) {
            case Reply.Array(List<Reply> all) -> all;
            case Reply.Pairs(List<Reply> all) -> all;
            case Reply.Couples(List<Reply> all) -> all;
            default -> throw new AssertionError("no fields: " + reply);
        };
        Map<String, String> pairs = new TreeMap<>();
        for (int i = 0; i < elements.size(); i += 2) pairs.put(text(elements.get(i)), text(elements.get(i + 1)));
        return pairs;
    }

    private static String text(Reply reply) {
        Reply.Bulk bulk = (Reply.Bulk) reply;
        return new String(bulk.bytes(), bulk.offset(), bulk.length(), StandardCharsets.UTF_8);
    }

    private static List<String> ofFields(List<String> words, List<String> fields) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of("FIELDS", "" + fields.size()));
        all.addAll(fields);
        return all;
    }

    private Reply run(List<String> words) {
        byte[][] arguments = words.stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        return runner.run(arguments);
    }
}
