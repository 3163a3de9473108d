package io.quorate.sim.cluster.transactions;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.LuaCode;
import io.quorate.sim.workload.Replies;
import io.quorate.verify.history.History;
import io.quorate.verify.serializability.Access;
import io.quorate.verify.serializability.StrictSerializability;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Transactions that read lists and append to them, as in Elle. The history must be strictly serializable.
///
/// A list is a Redis list, or a string of numbers. Half of the keys lie in a table with partitions of its own, under
/// the same hash tags. Transactions are `MULTI`, `MGET`, scripts with undeclared keys, reads under `WATCH`, and single
/// commands.
public final class AppendWorkload implements ClusterWorkload {
    static final String WATCHED = "a transaction commits under a watch in another partition";

    private static final String TABLE = "whole";
    private static final int CLIENTS = 6;
    private static final long THINK_NANOS_MAX = 150_000_000;
    /// Keys in use at a time, and the appends after which the oldest gives way to a new one.
    private static final int KEYS = 6;

    private static final int APPENDS_A_KEY = 12;
    /// Makes an element so long that a list has rows of its own.
    private static final String PADDING = "0".repeat(300);

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Pipelines pipelines;
    private final History<List<Access>, List<List<Long>>> history = new History<>();
    private int clientCount;
    private long lastElement;
    private boolean hasBegun;

    public AppendWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        pipelines = new Pipelines(run);
        run.countOperations(pipelines::count);
    }

    @Override
    public void begin() {
        new Callers(run).create(TABLE + " partition=one", () -> {
            hasBegun = true;
            for (int i = 0; i < CLIENTS; i++) pipelines.repeat(THINK_NANOS_MAX, this::act);
        });
    }

    @Override
    public void rush() {
        for (int i = 0; i < CLIENTS && hasBegun; i++) run.after(chance.between(0, 30_000_000), () -> act(() -> {}));
    }

    // ---- Keys and commands ----

    private long firstKey() {
        return lastElement / APPENDS_A_KEY;
    }

    private static String key(long number) {
        return (number % 2 == 0 ? "" : TABLE + ":") + "{" + number / 2 + "}" + (number % 3 == 0 ? "list" : "text");
    }

    private String anyKey() {
        return key(firstKey() + chance.below(KEYS));
    }

    private String anyText() {
        while (true) {
            String key = anyKey();
            if (!isList(key)) return key;
        }
    }

    private static boolean isList(String key) {
        return key.endsWith("list");
    }

    private Access append(String key) {
        return new Access.Append(key, ++lastElement);
    }

    private Access anyAccess() {
        return chance.oneIn(2) ? new Access.Read(anyKey()) : append(anyKey());
    }

    private String command(Access access) {
        String key = access.key();
        if (!(access instanceof Access.Append append)) return isList(key) ? "LRANGE " + key + " 0 -1" : "GET " + key;
        return isList(key)
                ? "RPUSH " + key + " " + PADDING + append.element()
                : "APPEND " + key + " " + append.element() + ",";
    }

    private static List<Long> elements(Reply reply) {
        Stream<String> texts = reply instanceof Reply.Array(List<Reply> all)
                ? all.stream().map(Replies::toString)
                : Replies.value(reply).stream().flatMap(text -> Stream.of(text.split(",", 0)));
        return texts.map(Long::valueOf).toList();
    }

    // ---- Transactions ----

    private void act(Runnable done) {
        switch (chance.below(12)) {
            case 0 -> single(anyAccess(), done);
            case 1, 2 -> multiGet(done);
            case 3, 4 -> script(done);
            case 5, 6 -> watched(done);
            case 7 -> pipelined(done);
            default ->
                multi(
                        Stream.generate(this::anyAccess)
                                .limit(chance.between(2, 4))
                                .toList(),
                        done);
        }
    }

    /// Sends a transaction, and records its outcome.
    ///
    /// @param place that of the reply which tells the outcome
    /// @param reads gives the lists that were read; null if they are not known
    private void record(
            List<Access> accesses,
            List<String> lines,
            int place,
            Function<List<Reply>, @Nullable List<Reply>> reads,
            Runnable done) {
        var call = history.invoke(clientCount++, "", accesses);
        pipelines.send(lines, replies -> {
            Reply outcome = replies.get(place);
            boolean isRefused = outcome instanceof Reply.Error || outcome.equals(Reply.NULL_ARRAY);
            List<Reply> lists = isRefused ? null : reads.apply(replies);
            if (lists != null)
                history.complete(
                        call, lists.stream().map(AppendWorkload::elements).toList());
            else if (isRefused && !Errors.isUncertain(outcome)) history.fail(call);
            else history.unknown(call);
            done.run();
        });
    }

    private void single(Access access, Runnable done) {
        record(
                List.of(access),
                List.of(command(access)),
                0,
                replies -> access instanceof Access.Read ? replies : List.of(),
                done);
    }

    private void multiGet(Runnable done) {
        List<String> keys = Stream.generate(this::anyText).limit(3).toList();
        record(
                keys.stream().<Access>map(Access.Read::new).toList(),
                List.of("MGET " + String.join(" ", keys)),
                0,
                replies -> Replies.elements(replies.getFirst()),
                done);
    }

    /// Behind the transaction, the connection reads one of its appends from any copy.
    private void multi(List<Access> accesses, Runnable done) {
        List<String> lines = new ArrayList<>(List.of("MULTI"));
        accesses.forEach(access -> lines.add(command(access)));
        lines.add((chance.oneIn(4) && accesses.stream().anyMatch(Access.Append.class::isInstance)
                        ? "ONCE append" + lastElement + " "
                        : "")
                + "EXEC");
        int place = lines.size() - 1;
        Access last = accesses.getLast();
        lines.add("AT causal " + command(new Access.Read(last.key())));
        record(
                accesses,
                lines,
                place,
                replies -> {
                    requireShown(last, replies.getLast(), "a causal read behind its transaction");
                    List<Reply> all = Replies.elements(replies.get(place));
                    return IntStream.range(0, all.size())
                            .filter(i -> accesses.get(i) instanceof Access.Read)
                            .mapToObj(all::get)
                            .toList();
                },
                done);
    }

    private void requireShown(Access access, Reply read, String reader) {
        if (access instanceof Access.Append append
                && !(read instanceof Reply.Error)
                && !elements(read).contains(append.element())) {
            run.violate(reader + " misses " + append);
        }
    }

    private String eval(List<Access> accesses) {
        boolean isSlow = chance.oneIn(8);
        List<String> commands = new ArrayList<>();
        for (Access access : accesses) {
            if (isSlow && !commands.isEmpty()) commands.add(LuaCode.SLOW);
            commands.add(command(access));
        }
        return "EVAL " + LuaCode.script(commands)
                + (chance.oneIn(3) ? " 0" : " 1 " + accesses.getFirst().key());
    }

    /// A script declares its first key at most. Behind it, the connection reads its last append.
    private void script(Runnable done) {
        List<Access> accesses = List.of(append(anyKey()), append(anyKey()), new Access.Read(anyKey()));
        Access second = accesses.get(1);
        record(
                accesses,
                List.of(eval(accesses), command(new Access.Read(second.key()))),
                0,
                replies -> {
                    requireShown(second, replies.getLast(), "a read behind its script");
                    return List.of(replies.getFirst());
                },
                done);
    }

    /// The reads come before `MULTI`, and count as part of the transaction.
    private void watched(Runnable done) {
        List<Access> accesses = List.of(new Access.Read(anyKey()), new Access.Read(anyKey()), append(anyKey()));
        String one = accesses.get(0).key();
        String other = accesses.get(1).key();
        List<String> lines = new ArrayList<>(
                chance.oneIn(2)
                        ? List.of("WATCH " + one, "WATCH " + other)
                        : List.of("UNWATCH", "WATCH " + one + " " + other));
        lines.addAll(List.of(
                command(accesses.get(0)),
                command(accesses.get(1)),
                "PAUSE",
                "MULTI",
                command(accesses.get(2)),
                "EXEC"));
        record(
                accesses,
                lines,
                6,
                replies -> {
                    if (replies.stream().anyMatch(Reply.Error.class::isInstance)) return null;
                    run.count(WATCHED);
                    return replies.subList(2, 4);
                },
                done);
    }

    /// A transaction must see the write before it in the pipeline, wherever that was forwarded to.
    private void pipelined(Runnable done) {
        Access append = append(anyText());
        record(
                List.of(append),
                List.of(command(append), "MGET " + append.key() + " " + anyText()),
                0,
                replies -> {
                    if (replies.getLast() instanceof Reply.Array(List<Reply> both))
                        requireShown(append, both.getFirst(), "a pipelined MGET");
                    return List.of();
                },
                done);
    }

    @Override
    public void check() {
        pipelines.awaitIdle();
        for (long number = 0; number < firstKey() + KEYS && hasBegun && run.isClean(); number++) {
            var read = new Access.Read(key(number));
            var call = history.invoke(clientCount++, "", List.of(read));
            Reply list = pipelines.insist(command(read));
            if (run.isClean()) history.complete(call, List.of(elements(list)));
        }
        if (run.isClean()) StrictSerializability.check(history).ifPresent(anomaly -> run.violate(anomaly.toString()));
    }
}
