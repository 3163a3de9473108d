package io.quorate.sim.program;

import io.quorate.sim.program.Request.Command;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Draws a [Program]. A program has few keys and few requests, so that they meet, and the check is quick.
public final class Generator {
    /// The bounds of a program.
    ///
    /// @param prefixes beginnings of keys, which choose their tables: `orders:`, or the empty one
    /// @param elementsMax size of the largest collections
    /// @param keysMax most keys of one request
    /// @param ownsDatabase true if no other keys are in the database, so that `DBSIZE` and `FLUSHDB` can be used
    /// @param hasServer true if the commands of the server exist, such as `INFO`. The simulator lacks them
    public record Scope(List<String> prefixes, int elementsMax, int keysMax, boolean ownsDatabase, boolean hasServer) {}

    /// The commands for one type of keys. In them `%k` is a key, `%v` a new value, `%m` one of a few members, `%n` a
    /// small number, and `%t` a short time-out.
    ///
    /// @param letter is part of the keys' names
    /// @param filling the command that fills a key, and the words for each element, whose name is `%m`
    /// @param reading reads all of a key
    /// @param reads other commands that change nothing
    /// @param writes commands whose work does not depend on the size of a collection. The first has one key, and
    ///     always changes it
    /// @param copies commands that read and write whole collections
    private record Kind(
            char letter, String filling, String reading, List<String> reads, List<String> writes, List<String> copies) {
        Kind(char letter, String filling, String reading, String reads, String writes, String copies) {
            this(letter, filling, reading, split(reads), split(writes), split(copies));
        }

        private static List<String> split(String commands) {
            return List.of(commands.split(", ", -1));
        }

        boolean isCollection() {
            return filling.contains("%m");
        }
    }

    private static final String KEY_COPIES = "RENAME %k %k, COPY %k %k REPLACE";

    private static final List<Kind> KINDS = List.of(
            new Kind(
                    't',
                    "SET %v",
                    "GET %k",
                    "GET %k, MGET %k %k, MGET %k %k %k, EXISTS %k %k, LLEN %k",
                    "SET %k %v, SET %k %v, APPEND %k %v, APPEND %k %v, SETNX %k %v, GETDEL %k, MSET %k %v %k %v,"
                            + " MSETNX %k %v %k %v, DEL %k %k",
                    KEY_COPIES),
            new Kind('c', "SET %n", "GET %k", "GET %k, MGET %k %k, MGET %k %k %k", "INCR %k", "RENAME %k %k"),
            new Kind(
                    'l',
                    "RPUSH %m",
                    "LRANGE %k 0 -1",
                    "LLEN %k, TYPE %k",
                    "RPUSH %k %v, RPUSH %k %v, RPUSH %k %v %v, LPOP %k, LMOVE %k %k LEFT RIGHT, BLPOP %k %t,"
                            + " BLPOP %k %k %t, BLMOVE %k %k LEFT RIGHT %t, DEL %k",
                    KEY_COPIES),
            new Kind(
                    's',
                    "SADD %m",
                    "SMEMBERS %k",
                    "SCARD %k, SISMEMBER %k %m, EXISTS %k %k",
                    "SADD %k %v, SADD %k %m, SREM %k %m, SMOVE %k %k %m",
                    KEY_COPIES + ", SUNIONSTORE %k %k %k, SINTERSTORE %k %k %k, SDIFFSTORE %k %k %k"),
            new Kind(
                    'h',
                    "HSET %m %n",
                    "HGETALL %k",
                    "HLEN %k, HGET %k %m, HGET %k %m, GET %k",
                    "HSET %k %m %v, HSET %k %m %v %v %v, HDEL %k %m",
                    KEY_COPIES),
            new Kind(
                    'z',
                    "ZADD %n %m",
                    "ZRANGE %k 0 -1 WITHSCORES",
                    "ZCARD %k, ZSCORE %k %m",
                    "ZADD %k %n %v, ZADD %k %n %m, ZREM %k %m, BZPOPMIN %k %k %t",
                    KEY_COPIES + ", ZUNIONSTORE %k 2 %k %k, ZUNIONSTORE %k 2 %k %k"));

    private static final List<String> OF_DATABASE = List.of("DBSIZE", "DBSIZE", "RANDOMKEY", "FLUSHDB");

    private static final List<String> OF_SERVER =
            List.of("INFO server", "CLIENT GETNAME", "CLIENT SETNAME program", "CONFIG GET maxmemory", "WAIT 0 0");

    /// More than a collection has in its compact form.
    private static final int MEDIUM_ELEMENTS = 150;

    /// A transaction copies only collections up to this size, because it has bounds that a single command has not.
    private static final int COPIED_IN_TRANSACTION_MAX = 5_000;

    /// More runs than a node needs to learn the habit of a script.
    private static final int HABIT_RUNS = 18;

    /// On real nodes, about one round in twenty shows a wrong order.
    private static final int RACE_ROUNDS = 20;

    /// So many neighbouring requests over partitions usually share a transaction.
    private static final int BURST_MAX = 18;

    private static final int PARAMETERS_MAX = 9;

    private final Chance chance;
    private final Scope scope;
    private final String name;

    /// The kind of each key.
    private final Map<String, Kind> keys = new LinkedHashMap<>();

    /// Keys that only requests with very many keys have.
    private final List<String> crowd = new ArrayList<>();

    private final Map<String, List<Request>> reactions = new TreeMap<>();
    private final int elementCount;
    private final long connectionCount;
    private int valueCount;

    private Generator(Chance chance, Scope scope, int number) {
        this.chance = chance;
        this.scope = scope;
        name = "-p" + number;
        elementCount = chance.oneIn(12) ? scope.elementsMax() : chance.oneIn(4) ? MEDIUM_ELEMENTS : 3;
        connectionCount = chance.between(1, 4);
    }

    /// @param number differs from that of all other programs on the same server
    public static Program draw(Chance chance, Scope scope, int number) {
        return new Generator(chance, scope, number).program();
    }

    private Program program() {
        drawKeys();
        List<Request> setup = keys.keySet().stream()
                .filter(_ -> !chance.oneIn(3))
                .<Request>map(this::filling)
                .toList();
        List<List<List<Request>>> connections = elementCount <= MEDIUM_ELEMENTS && chance.oneIn(5)
                ? race()
                : Stream.generate(this::pipelines).limit(connectionCount).toList();
        List<Request> finalReads =
                new ArrayList<>(keys.keySet().stream().map(this::reading).toList());
        if (!crowd.isEmpty()) finalReads.add(command("MGET", crowd.stream()));
        Command cleanup = command("DEL", Stream.concat(keys.keySet().stream(), crowd.stream()));
        // A key takes ten times the memory of an element in the model.
        return new Program(name, setup, connections, reactions, finalReads, cleanup, elementCount + 10 * crowd.size());
    }

    // ---- Keys ----

    private void drawKeys() {
        List<String> prefixes = chance.oneIn(2) ? scope.prefixes() : List.of(chance.oneOf(scope.prefixes()));
        // Some keys share a hash tag, and so a partition of a hashed table.
        int tagOneIn = chance.oneOf(List.of(1, 2, 100, 100, 100));
        for (int kindCount = chance.oneIn(3) ? 2 : 1; kindCount > 0; kindCount--) {
            Kind kind = chance.oneOf(chance.oneIn(3) ? KINDS.subList(0, 2) : KINDS);
            for (long count = chance.between(2, 3); count > 0; count--) {
                String tag = chance.oneIn(tagOneIn) ? "{" + name + "}" : "";
                keys.put(chance.oneOf(prefixes) + chance.below(100) + tag + kind.letter() + keys.size() + name, kind);
            }
        }
        if (!chance.oneIn(20)) return;
        int count = chance.oneIn(2) ? scope.keysMax() : Math.min(30, scope.keysMax());
        for (int i = 0; i < count; i++) crowd.add(chance.oneOf(prefixes) + i + "x" + name);
    }

    private String anyKey() {
        return chance.oneOf(List.copyOf(keys.keySet()));
    }

    private Kind kindOf(String key) {
        return keys.getOrDefault(key, KINDS.getFirst());
    }

    private String keyOf(Kind kind) {
        while (true) {
            String key = anyKey();
            if (kindOf(key).equals(kind)) return key;
        }
    }

    /// Another key of the same kind.
    private String keyBeside(String key) {
        while (true) {
            String other = keyOf(kindOf(key));
            if (!other.equals(key)) return other;
        }
    }

    /// Members are added in their order, which is the cheapest for the model.
    private static String member(int index) {
        return "m" + (10_000_000 + index);
    }

    private Command filling(String key) {
        Kind kind = kindOf(key);
        List<String> pattern = List.of(kind.filling().split(" ", -1));
        int count = !kind.isCollection() ? 1 : (int) chance.between(Math.max(1, elementCount / 2), elementCount);
        int first = chance.below(2);
        Stream<String> elements = IntStream.range(first, first + count)
                .boxed()
                .flatMap(index ->
                        pattern.stream().skip(1).map(word -> word.equals("%m") ? member(index) : word(word, kind)));
        return command(pattern.getFirst(), Stream.concat(Stream.of(key), elements));
    }

    // ---- Commands ----

    private static Command command(String name, Stream<String> arguments) {
        return new Command(Stream.concat(Stream.of(name), arguments).toList());
    }

    private String word(String pattern, Kind kind) {
        return switch (pattern) {
            case "%k" -> keyOf(kind);
            case "%v" -> "v" + ++valueCount;
            case "%m" -> member(chance.below(4));
            case "%n" -> Integer.toString(chance.below(10));
            case "%t" -> chance.oneOf(List.of("0.01", "0.05", "0.2"));
            default -> pattern;
        };
    }

    private Command filled(String pattern, Kind kind) {
        return new Command(
                Stream.of(pattern.split(" ", -1)).map(word -> word(word, kind)).toList());
    }

    private Command reading(String key) {
        return Command.of(kindOf(key).reading().replace("%k", key));
    }

    /// A read whose first key is this one.
    private Command read(String key) {
        Kind kind = kindOf(key);
        if (chance.oneIn(2) && (!kind.isCollection() || elementCount <= MEDIUM_ELEMENTS)) return reading(key);
        return filled(chance.oneOf(kind.reads()).replaceFirst("%k", key), kind);
    }

    /// A write whose first key is this one.
    private Command write(String key) {
        return filled(chance.oneOf(kindOf(key).writes()).replaceFirst("%k", key), kindOf(key));
    }

    /// A write that leaves a trace in its only key.
    ///
    /// @param word stands for the key
    private Command change(Kind kind, String word) {
        return filled(kind.writes().getFirst().replace("%k", word), kind);
    }

    private Command change(String key) {
        return change(kindOf(key), key);
    }

    private Command anyCommand(boolean isInTransaction) {
        String key = anyKey();
        boolean mayCopy = !isInTransaction || elementCount <= COPIED_IN_TRANSACTION_MAX;
        if (mayCopy && chance.oneIn(elementCount > MEDIUM_ELEMENTS ? 3 : 8))
            return filled(chance.oneOf(kindOf(key).copies()), kindOf(key));
        return chance.oneIn(3) ? read(key) : write(key);
    }

    private Command ofCrowd() {
        String value = "v" + ++valueCount;
        return switch (chance.below(5)) {
            case 0 -> command("DEL", crowd.stream());
            case 1 -> command("EXISTS", crowd.stream());
            case 2 -> command("MGET", crowd.stream());
            default -> command("MSET", crowd.stream().flatMap(key -> Stream.of(key, value)));
        };
    }

    private Command publish() {
        return publish(List.copyOf(keys.keySet()));
    }

    /// @param readKeys the keys that the subscriber reads when it gets the message
    private Command publish(List<String> readKeys) {
        String message = "v" + ++valueCount;
        reactions.put(message, readKeys.stream().<Request>map(this::read).toList());
        return Command.of("PUBLISH " + name + " " + message);
    }

    /// A command of a script or a transaction.
    private Command inner() {
        if (chance.oneIn(12)) return publish();
        if (scope.ownsDatabase() && chance.oneIn(4)) return Command.of(chance.oneOf(OF_DATABASE));
        if (chance.oneIn(scope.ownsDatabase() ? 6 : 30))
            return Command.of(chance.oneIn(3) ? "SCAN 0 MATCH *" + name + " COUNT 1000" : "KEYS *" + name);
        return anyCommand(true);
    }

    // ---- Scripts and transactions ----

    /// A script declares all of its keys, some or none. It finds the others in its arguments or in its text.
    private Request script() {
        int declaredIn4 = chance.below(5);
        List<String> declared = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        List<Command> body = new ArrayList<>();
        for (long count = chance.between(1, 4); count > 0; count--) {
            List<String> words = new ArrayList<>();
            for (String word : inner().words()) {
                if (!keys.containsKey(word)) words.add(word);
                else if (chance.below(4) < declaredIn4) words.add(parameter("K", declared, word));
                else words.add(chance.oneIn(2) ? word : parameter("A", arguments, word));
            }
            body.add(new Command(words));
        }
        return new Request.Script("", body, declared, arguments);
    }

    private static String parameter(String letter, List<String> values, String value) {
        if (!values.contains(value) && values.size() < PARAMETERS_MAX) values.add(value);
        return values.contains(value) ? letter + (values.indexOf(value) + 1) : value;
    }

    private Request multi(boolean isWatched) {
        List<Request> parts = new ArrayList<>();
        for (long count = chance.between(1, 4); count > 0; count--) parts.add(chance.oneIn(8) ? script() : inner());
        if (chance.oneIn(8)) {
            boolean loadsScript = !scope.hasServer() || chance.oneIn(5);
            String line = loadsScript ? "SCRIPT LOAD return" : chance.oneOf(OF_SERVER);
            parts.add(chance.below(parts.size() + 1), Command.of(line));
        }
        if (!crowd.isEmpty() && chance.oneIn(2)) parts.add(ofCrowd());
        return new Request.Multi(parts, isWatched);
    }

    // ---- Pipelines ----

    private List<List<Request>> pipelines() {
        List<List<Request>> pipelines = new ArrayList<>();
        if (chance.oneIn(4)) pipelines.add(burst());
        boolean onlyReads = chance.oneIn(6);
        for (long count = chance.between(1, 3); count > 0; count--) {
            pipelines.add(new ArrayList<>());
            for (long steps = chance.between(1, 4); steps > 0; steps--) {
                if (onlyReads) pipelines.getLast().add(read(anyKey()));
                else extend(pipelines);
            }
        }
        return pipelines;
    }

    /// One connection writes two keys in each of many pipelines, while the others or the subscriber read them.
    private List<List<List<Request>>> race() {
        String first = anyKey();
        String second = keyBeside(first);
        if (chance.oneIn(2))
            return List.of(rounds(() -> List.of(change(first), change(second), publish(List.of(second, first)))));
        return List.of(
                rounds(() -> List.of(change(first), change(second))),
                rounds(() -> List.of(new Request.Multi(List.of(reading(first), reading(second)), false))),
                rounds(() -> List.of(reading(second), reading(first))));
    }

    private static List<List<Request>> rounds(Supplier<List<Request>> pipeline) {
        return Stream.generate(pipeline).limit(RACE_ROUNDS).toList();
    }

    /// Adds a few requests to the last pipeline, and may begin another one.
    private void extend(List<List<Request>> pipelines) {
        List<Request> last = pipelines.getLast();
        switch (chance.below(20)) {
            case 0, 1 -> last.addAll(List.of(write(anyKey()), publish()));
            case 2, 3 -> last.addAll(List.of(write(anyKey()), write(anyKey())));
            case 4, 5 -> last.add(script());
            case 6, 7 -> last.add(multi(false));
            case 8, 9 -> addWatched(pipelines);
            case 10 -> {
                if (chance.oneIn(2)) addHabit(pipelines);
                else last.add(publish());
            }
            case 11 -> last.addAll(burst());
            // Outside a transaction, a command about all keys is not isolated from other writers.
            case 12 ->
                last.add(
                        connectionCount > 1
                                ? read(anyKey())
                                : Command.of(scope.ownsDatabase() && chance.oneIn(2) ? "DBSIZE" : "KEYS *" + name));
            default -> last.add(!crowd.isEmpty() && chance.oneIn(2) ? ofCrowd() : anyCommand(false));
        }
    }

    private List<Request> burst() {
        return Stream.generate(this::shareable)
                .limit(chance.between(BURST_MAX / 2, BURST_MAX))
                .toList();
    }

    /// A request that may share a transaction with its neighbours.
    private Request shareable() {
        return switch (chance.below(16)) {
            case 0 -> publish(List.of(anyKey()));
            case 1, 2 -> new Request.Multi(List.of(change(anyKey()), read(anyKey())), false);
            case 3, 4, 5, 6 -> anyCommand(false);
            default -> change(anyKey());
        };
    }

    private void addWatched(List<List<Request>> pipelines) {
        String key = anyKey();
        pipelines.getLast().add(Command.of("WATCH " + key + (chance.oneIn(2) ? "" : " " + anyKey())));
        pipelines.getLast().add(chance.oneIn(5) ? write(anyKey()) : read(key));
        if (chance.oneIn(2)) pipelines.add(new ArrayList<>());
        pipelines.getLast().add(multi(true));
    }

    /// A script keeps to its declared key for many runs. Then it writes another key, between two writes of that key.
    private void addHabit(List<List<Request>> pipelines) {
        String home = anyKey();
        Kind kind = kindOf(home);
        List<Command> body = List.of(Command.of("EXISTS K1"), change(kind, "A1"));
        String comment = ++valueCount + name;
        for (int i = 0; i < HABIT_RUNS; i++)
            pipelines.add(List.of(new Request.Script(comment, body, List.of(home), List.of(home))));
        String other = keyBeside(home);
        List<Request> last = new ArrayList<>();
        if (chance.oneIn(2)) last.add(write(other));
        last.add(new Request.Script(comment, body, List.of(home), List.of(other)));
        last.add(write(other));
        pipelines.add(last);
    }
}
