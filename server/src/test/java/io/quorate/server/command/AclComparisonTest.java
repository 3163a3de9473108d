package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import io.quorate.core.command.Transcript;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Generated rules give a user the same rights in a real Redis and in a node, and are shown in the same words.
@Tag("slow")
class AclComparisonTest {
    private static final int USERS = Integer.getInteger("sequences", 150);
    private static final int SILENT_MILLIS_MAX = 60_000;
    private static final String USER = "ada";

    private static RedisServer redis;
    private static RunningNode node;

    /// A connection to each server.
    private record Both(RespConnection theirs, RespConnection ours) implements AutoCloseable {
        Both() throws IOException {
            this(
                    new RespConnection(redis.port(), SILENT_MILLIS_MAX),
                    new RespConnection(node.port(), SILENT_MILLIS_MAX));
        }

        void run(String line) throws IOException {
            List<byte[][]> command = List.<byte[][]>of(Transcript.arguments(line));
            assertThat(theirs.runAll(command).getFirst()).isNotInstanceOf(Reply.Error.class);
            assertThat(ours.runAll(command).getFirst()).isNotInstanceOf(Reply.Error.class);
        }

        @Override
        public void close() throws IOException {
            theirs.close();
            ours.close();
        }
    }

    /// The first difference for each command, so that one run shows many faults.
    private final Map<String, String> differences = new LinkedHashMap<>();

    /// The `ACL SETUSER` commands that made the user.
    private final List<byte[][]> history = new ArrayList<>();

    private Both admin;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, StartException {
        redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")));
        node = RunningNode.start(folder.resolve("node"), "durability=buffered");
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        node.close();
    }

    @BeforeEach
    void connect() throws IOException {
        admin = new Both();
    }

    @AfterEach
    void nothingDiffers() throws IOException {
        admin.close();
        assertThat(differences.values()).isEmpty();
    }

    @Test
    void rulesAreAcceptedOrRefusedAlikeAndShownAlike() throws IOException {
        for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + 4L * USERS; seed++) {
            admin.run("HELLO " + (2 + seed % 2));
            admin.run("ACL DELUSER " + USER);
            history.clear();
            var rules = new RandomRules(seed);
            boolean isAlike = true;
            for (int step = 0; step < 4 && isAlike; step++) {
                isAlike = change(rules.next())
                        && (!redis.version().isFollowed()
                                || compare(admin, lines("acl getuser " + USER, "acl list", "acl users"), this::exact));
            }
        }
    }

    @Test
    void dryRunsAllowAndRefuseTheSame() throws IOException {
        int[] counts = new int[2];
        for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + USERS; seed++) {
            if (!makeUser(seed)) continue;
            var random = new SplittableRandom(seed);
            List<byte[][]> questions = Stream.concat(GuardedCommands.HARMLESS.stream(), GuardedCommands.OTHERS.stream())
                    .filter(template -> redis.version().isFollowed() || !template.contains(" fields "))
                    .map(template -> GuardedCommands.filled("acl dryrun " + USER + " " + template, random))
                    .toList();
            compare(admin, questions, (question, reply) -> {
                counts[reply instanceof Reply.Simple ? 0 : 1]++;
                return exact(question, reply);
            });
        }
        assertThat(counts[0]).as("allowed, beside %d refused", counts[1]).isBetween(counts[1] / 10, counts[1] * 10);
    }

    @Test
    void commandsTransactionsAndScriptsAreServedOrRefusedAlikeAndLoggedAlike() throws IOException {
        for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + USERS; seed++) {
            admin.run("ACL SETUSER " + USER + " reset on >secret");
            try (var user = new Both()) {
                user.run("AUTH " + USER + " secret");
                admin.run("FLUSHALL");
                admin.run("ACL LOG RESET");
                // The rules change under the connection, and may even switch its user off.
                if (makeUser(seed)
                        && compare(user, commands(seed), this::served)
                        && redis.version().isFollowed()) {
                    compare(admin, lines("acl log 128"), AclComparisonTest::logged);
                }
            }
        }
    }

    @Test
    void eachCommandOfBothHasTheSameCategories() throws IOException {
        List<String> common = new ArrayList<>(texts(admin.theirs.run("COMMAND", "LIST")));
        common.retainAll(texts(admin.ours.run("COMMAND", "LIST")));
        assertThat(common).contains("get", "config|set");
        assertThat(texts(admin.ours.run("ACL", "CAT"))).containsAll(RandomRules.CATEGORIES);

        for (String category : RandomRules.CATEGORIES) {
            compare(
                    admin,
                    lines("acl cat " + category),
                    (_, reply) -> texts(reply).stream()
                            .filter(common::contains)
                            .sorted()
                            .toList()
                            .toString());
        }
    }

    /// Most users begin with many rights, so that the rules for keys and channels decide.
    private boolean makeUser(long seed) throws IOException {
        history.clear();
        var rules = new RandomRules(seed);
        return change(List.of("reset", "on", seed % 4 == 0 ? "+@read" : "+@all"))
                && change(rules.next())
                && change(rules.next())
                && change(rules.next());
    }

    private boolean change(List<String> rules) throws IOException {
        byte[][] command = Stream.concat(Stream.of("acl", "setuser", USER), rules.stream())
                .map(word -> word.getBytes(ISO_8859_1))
                .toArray(byte[][]::new);
        boolean isAlike = compare(admin, List.<byte[][]>of(command), this::exact);
        history.add(command);
        return isAlike;
    }

    private static List<byte[][]> commands(long seed) {
        var random = new SplittableRandom(seed);
        List<byte[][]> commands = new ArrayList<>(new RandomSequence(seed, redis.version()).next(20));
        // Redis's SORT of numbers depends on earlier commands: see RedisServer.
        commands.removeIf(command -> text(command[0]).startsWith("sort"));
        for (int i = 0; i < 40; i++) {
            String template = GuardedCommands.HARMLESS.get(random.nextInt(GuardedCommands.HARMLESS.size()));
            commands.add(GuardedCommands.filled(template, random));
        }
        return commands;
    }

    /// @param form gives the part of a reply that is compared
    /// @return whether all replies are alike
    private boolean compare(Both both, List<byte[][]> commands, BiFunction<byte[][], Reply, String> form)
            throws IOException {
        List<Reply> theirs = replies("Redis", both.theirs, commands);
        List<Reply> ours = replies("Quorate", both.ours, commands);
        boolean isAlike = true;
        for (int i = 0; i < commands.size(); i++) {
            byte[][] command = commands.get(i);
            String expected = form.apply(command, theirs.get(i));
            String actual = form.apply(command, ours.get(i));
            if (actual.equals(expected)) continue;
            isAlike = false;
            String difference = "\n" + ComparableReply.lines(history).replace("\"", "'")
                    + ComparableReply.lines(List.<byte[][]>of(command)).replace("\"", "'")
                    + "Redis:   " + expected + "\nQuorate: " + actual;
            differences.putIfAbsent(kindOf(command, expected), difference);
            // After a command of the user the data may differ.
            if (!both.equals(admin)) break;
        }
        return isAlike;
    }

    private List<Reply> replies(String server, RespConnection connection, List<byte[][]> commands) throws IOException {
        try {
            return connection.runAll(commands);
        } catch (IOException failure) {
            throw new IOException(
                    server + " fails after:\n" + ComparableReply.lines(history) + ComparableReply.lines(commands),
                    failure);
        }
    }

    private static String kindOf(byte[][] command, String expected) {
        if (!text(command[0]).equals("acl")) return text(command[0]);
        return switch (text(command[1])) {
            case "dryrun" -> "dryrun " + text(command[3]);
            case "setuser", "cat" -> expected;
            default -> text(command[1]);
        };
    }

    /// Redis 7.0 has other words for refusals, so only the type counts there.
    private String exact(byte[][] command, Reply reply) {
        String type = reply.getClass().getSimpleName();
        if (!redis.version().isFollowed()) return type;
        // Quorate does not repeat a rule that may be a password.
        return type + " " + whole(reply).replaceFirst("(modifier '\\(?[<>#!])[^']*'", "$1'");
    }

    private String served(byte[][] command, Reply reply) {
        if (redis.version().isFollowed()) return ComparableReply.typed(redis.version(), command, reply);
        return reply instanceof Reply.Error(String line) && line.startsWith("NOPERM") ? "refused" : "served";
    }

    /// The entries of `ACL LOG` without their times, numbers and connections.
    private static String logged(byte[][] command, Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> entries))) return whole(reply);
        List<Map<String, String>> log = new ArrayList<>();
        for (Reply entry : entries) {
            List<String> words = texts(entry);
            Map<String, String> fields = new TreeMap<>();
            for (int i = 0; i < words.size(); i += 2) fields.put(words.get(i), words.get(i + 1));
            fields.keySet().retainAll(List.of("reason", "context", "object", "username"));
            log.add(fields);
        }
        // Redis joins an entry only with one of the last ten, and within a minute.
        return log.stream().map(Map::toString).distinct().sorted().toList().toString();
    }

    private static String whole(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(byte[] bytes, int offset, int length) -> new String(bytes, offset, length, ISO_8859_1);
            case Reply.Array _ -> texts(reply).toString();
            case Reply.Pairs(List<Reply> elements) -> "map " + texts(Reply.array(elements));
            case Reply.Members(List<Reply> elements) -> "set " + texts(Reply.array(elements));
            default -> Transcript.print(reply);
        };
    }

    private static List<String> texts(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> elements)
                ? elements.stream().map(AclComparisonTest::whole).toList()
                : List.of(whole(reply));
    }

    private static List<byte[][]> lines(String... lines) {
        return Stream.of(lines).map(Transcript::arguments).toList();
    }

    private static String text(byte[] word) {
        return new String(word, ISO_8859_1);
    }
}
