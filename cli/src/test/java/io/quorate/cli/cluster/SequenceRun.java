package io.quorate.cli.cluster;

import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import io.quorate.core.command.catalog.DataCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs a sequence of commands on a cluster and on a Redis. Its keys have their own prefix, which may be a hash tag.
final class SequenceRun {
    /// The names of the keys, without the prefix.
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "lex", "bits");

    private static final List<String> FIELDS = RandomSequence.members();
    /// A cluster that answers no client for this long hangs.
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int SILENT_MILLIS_MAX = 60_000;
    private static final CommandTable COMMANDS = new CommandTable(DataCommands.all(CommandLimits.of(1 << 20)));

    /// The outcome of a command whose reply does not tell.
    enum Fate {
        APPLIED,
        NOT_APPLIED
    }

    private final ClusterProcesses cluster;
    private final RedisServer redis;
    private final String tag;
    private final List<byte[][]> commands;
    private int node;
    private @Nullable RespConnection connection;

    /// @param node the node that is asked as long as it runs
    SequenceRun(ClusterProcesses cluster, RedisServer redis, String tag, List<byte[][]> commands, int node) {
        this.cluster = cluster;
        this.redis = redis;
        this.tag = tag;
        this.commands = commands.stream()
                .filter(SequenceRun::namesItsKeys)
                .map(this::tagged)
                .toList();
        this.node = node;
    }

    /// True if all keys can get the prefix. `DBSIZE` counts all keys, and `SORT` may build keys from elements.
    private static boolean namesItsKeys(byte[][] arguments) {
        Command command = COMMANDS.find(arguments[0]);
        return command == null
                || !command.accepts(arguments.length)
                || !command.name().equals("dbsize")
                        && command.patternsOf(arguments).isEmpty();
    }

    private byte[][] tagged(byte[][] arguments) {
        byte[][] tagged = arguments.clone();
        for (int place : COMMANDS.keyPlaces(arguments)) tagged[place] = key(bytesToText(arguments[place]));
        return tagged;
    }

    private byte[] key(String name) {
        return (tag + name).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String bytesToText(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Number of commands that are sent: without those that use keys of other sequences.
    int length() {
        return commands.size();
    }

    // ---- Runs ----

    /// Sends all commands at once, and compares the replies and the final values.
    void undisturbed() throws IOException {
        redis.run("FLUSHALL");
        compare(0, commands.size());
        compareKeys();
        hangUp();
    }

    /// Kills the leader of the keys while a command is in progress, and continues.
    ///
    /// @param index index of the command, below [#length()]
    /// @return the outcome of the command; empty if there was a reply
    Optional<Fate> withLeaderKilledAt(int index, Leader leader) throws IOException, InterruptedException {
        redis.run("FLUSHALL");
        compare(0, index);
        byte[][] command = commands.get(index);
        Optional<Reply> reply = killedAt(command, leader);
        // Writes to the dead node would be uncertain; a read waits until another node leads.
        answered(List.<byte[][]>of(request("exists", "a")));
        Optional<Fate> fate = Optional.empty();
        if (reply.isPresent() && !isRefused(reply.get())) {
            compare(
                    command,
                    reply.get(),
                    redis.runAll(List.<byte[][]>of(command)).getFirst());
            index++;
        } else if (reply.isEmpty()) {
            fate = Optional.of(fateOf(command));
            if (fate.get() == Fate.APPLIED) index++;
        }
        compare(index, commands.size());
        compareKeys();
        hangUp();
        return fate;
    }

    /// Kills the process that leads the keys.
    @FunctionalInterface
    interface Leader {
        void kill() throws IOException, InterruptedException;
    }

    /// @return empty if the outcome is unknown
    private Optional<Reply> killedAt(byte[][] command, Leader leader) throws InterruptedException, IOException {
        RespConnection open = connected();
        open.send(List.<byte[][]>of(command));
        leader.kill();
        try {
            Reply reply = open.receive();
            if (!cluster.isLaunched(node)) hangUp(); // the leader was this node, and had answered before
            return isUncertain(reply) ? Optional.empty() : Optional.of(reply);
        } catch (IOException lost) {
            hangUp();
            return Optional.empty();
        }
    }

    /// Finds out whether a command without a reply was applied. The next leader's state is final: a dead leader
    /// commits nothing more, and its requests are not sent again.
    private Fate fateOf(byte[][] command) throws IOException {
        String held = keysOfCluster();
        String before = keys(redis::runAll);
        if (held.equals(before)) return Fate.NOT_APPLIED; // or it changes nothing, and can be repeated
        redis.runAll(List.<byte[][]>of(command));
        String after = keys(redis::runAll);
        if (!held.equals(after)) {
            fail("neither applied nor not: " + ComparableReply.lines(List.<byte[][]>of(command)) + "before " + before
                    + "\nafter  " + after + "\nhere   " + held);
        }
        return Fate.APPLIED;
    }

    // ---- What is compared ----

    private void compare(int from, int to) throws IOException {
        List<byte[][]> some = commands.subList(from, to);
        List<Reply> expected = redis.runAll(some);
        List<Reply> replies = answered(some);
        for (int i = 0; i < some.size(); i++) compare(some.get(i), replies.get(i), expected.get(i));
    }

    private void compare(byte[][] command, Reply here, Reply there) {
        String expected = ComparableReply.of(redis.version(), command, there);
        String found = ComparableReply.of(redis.version(), command, here);
        if (found.equals(expected)) return;
        int until = commands.indexOf(command) + 1;
        fail(ComparableReply.lines(commands.subList(0, until)) + "Redis answers " + expected + "\nand the cluster "
                + found);
    }

    private void compareKeys() throws IOException {
        String expected = keys(redis::runAll);
        String found = keysOfCluster();
        if (!found.equals(expected)) {
            fail(ComparableReply.lines(commands) + "Redis holds " + expected + "\nand the cluster " + found);
        }
    }

    private String keysOfCluster() throws IOException {
        return keys(this::answered);
    }

    private interface Server {
        List<Reply> runAll(List<byte[][]> requests) throws IOException;
    }

    /// The values and deadlines of all keys. [#fateOf] takes a command for not applied if its change is not seen here.
    private String keys(Server server) throws IOException {
        List<Reply> types =
                server.runAll(KEYS.stream().map(name -> request("type", name)).toList());
        List<byte[][]> reads = new ArrayList<>();
        for (int i = 0; i < KEYS.size(); i++) {
            String name = KEYS.get(i);
            reads.add(
                    switch (((Reply.Simple) types.get(i)).text()) {
                        case "string" -> request("get", name);
                        case "hash" -> request("hgetall", name);
                        case "set" -> request("smembers", name);
                        case "list" -> request("lrange", name, "0", "-1");
                        case "zset" -> request("zrange", name, "0", "-1", "withscores");
                        case "stream" -> wholeStream(name);
                        case "none" -> request("exists", name);
                        default -> throw new AssertionError("a key of the type " + types.get(i));
                    });
            reads.add(request("pexpiretime", name));
            if (redis.version().isFollowed()) reads.add(fieldDeadlines(name));
        }
        List<Reply> values = server.runAll(reads);
        List<String> held = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            held.add(ComparableReply.lines(reads.subList(i, i + 1)).strip() + ": "
                    + ComparableReply.of(redis.version(), reads.get(i), values.get(i)));
        }
        return String.join(", ", held);
    }

    /// Asks for the deadlines of all fields that a sequence may name.
    private byte[][] fieldDeadlines(String name) {
        List<String> words = new ArrayList<>(List.of("hpexpiretime", tag + name, "fields", "" + FIELDS.size()));
        words.addAll(FIELDS);
        return words(words);
    }

    /// Asks for all entries, groups and pending entries of a stream.
    private byte[][] wholeStream(String name) {
        return words(List.of("xinfo", "stream", tag + name, "full", "count", "0"));
    }

    private byte[][] request(String command, String name, String... more) {
        List<String> words = new ArrayList<>(List.of(command, tag + name));
        words.addAll(List.of(more));
        return words(words);
    }

    private static byte[][] words(List<String> words) {
        return words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    // ---- The cluster ----

    /// The replies to some commands. A refused command was not applied, so it is sent again together with the
    /// following ones, which are refused as well as long as there is no leader.
    private List<Reply> answered(List<byte[][]> requests) throws IOException {
        List<Reply> replies = new ArrayList<>();
        long began = System.nanoTime();
        while (replies.size() < requests.size()) {
            List<Reply> next = connected().runAll(requests.subList(replies.size(), requests.size()));
            int answered = 0;
            while (answered < next.size() && !isRefused(next.get(answered))) answered++;
            replies.addAll(next.subList(0, answered));
            boolean isMixed = next.subList(answered, next.size()).stream().anyMatch(reply -> !isRefused(reply));
            if (isMixed) fail("one request was refused, and one behind it was not: " + next);
            if (System.nanoTime() - began > PATIENCE_NANOS) fail("refused for a minute: " + next);
        }
        return replies;
    }

    private RespConnection connected() throws IOException {
        RespConnection open = connection;
        if (open != null) return open;
        while (!cluster.isLaunched(node)) node = (node + 1) % cluster.size();
        open = new RespConnection(cluster.port(node), SILENT_MILLIS_MAX);
        connection = open;
        return open;
    }

    private void hangUp() throws IOException {
        if (connection != null) connection.close();
        connection = null;
    }

    /// True if a reply says that the command was not applied because there was no leader.
    private static boolean isRefused(Reply reply) {
        return reply instanceof Reply.Error(String text)
                && (text.startsWith("TRYAGAIN") || text.startsWith("CLUSTERDOWN"));
    }

    private static boolean isUncertain(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("UNCERTAIN");
    }
}
