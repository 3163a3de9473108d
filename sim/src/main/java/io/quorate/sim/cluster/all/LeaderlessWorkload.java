package io.quorate.sim.cluster.all;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.table.Conflict;
import io.quorate.sim.cluster.check.QuorumHistory;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Commands on a leaderless table with one of the conflict rules. Read and write quorums overlap, so a read must show
/// every acknowledged write.
final class LeaderlessWorkload implements ClusterWorkload {
    /// Counted for each checked read, with the conflict rule behind it.
    static final String READ = "a leaderless read under ";

    private static final String KEY = "loose:key";
    private static final String COUNTER = "loose:counter";
    private static final int CLIENTS = 3;
    private static final long THINK_NANOS_MAX = 600_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Conflict conflict;
    private final QuorumHistory register = new QuorumHistory();
    private final SetHistory members;
    private long lastValue;

    /// Number of increments that were acknowledged, and of those that were sent and not refused.
    private long sumMin;

    private long sumMax;

    /// A read that has begun, with the check of its reply.
    private record Read(String command, String key, Consumer<Reply> check) {}

    LeaderlessWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        conflict = chance.oneOf(List.of(Conflict.values()));
        members = new SetHistory("m", run::violate);
        run.countOperations(callers::count);
    }

    @Override
    public void begin() {
        callers.create(
                "loose replication=quorum r=2 w=2 durability=fsync conflict="
                        + conflict.name().toLowerCase(Locale.ROOT),
                () -> {
                    for (int i = 0; i < CLIENTS; i++) callers.repeat(THINK_NANOS_MAX, this::act);
                });
    }

    private void act(NodeClient client) {
        if (conflict == Conflict.SIBLINGS) read(client, siblings -> resolve(client, siblings));
        else if (chance.oneIn(2)) read(client, _ -> {});
        else if (conflict == Conflict.LWW) set(client);
        else if (chance.oneIn(2)) increment(client);
        else changeMembers(client);
    }

    // ---- Writes ----

    private void set(NodeClient client) {
        String value = "v" + ++lastValue;
        QuorumHistory.Write write = register.write(Optional.of(value), run.nowNanos());
        callers.ask(client, "SET " + KEY + " " + value, reply -> {
            if (reply.equals(Reply.OK)) QuorumHistory.acknowledged(write, run.nowNanos());
        });
    }

    private void increment(NodeClient client) {
        sumMax++;
        callers.ask(client, "INCR " + COUNTER, reply -> {
            if (!(reply instanceof Reply.Error)) sumMin++;
            else if (!Errors.isUncertain(reply)) sumMax--;
        });
    }

    private void changeMembers(NodeClient client) {
        SetHistory.Edit edit = members.next(chance);
        callers.ask(client, (edit.isAddition() ? "SADD" : "SREM") + " " + KEY + " " + edit.member(), edit.outcome());
    }

    /// Replaces the siblings by their union and a new member, as a shopping cart does.
    private void resolve(NodeClient client, Reply siblings) {
        SetHistory.Edit edit = members.add();
        Set<String> union = union(siblings);
        union.add(edit.member());
        String context = Replies.toString(Replies.elements(siblings).getFirst());
        callers.askWords(client, List.of("RESOLVE", KEY, context, String.join(",", union)), edit.outcome());
    }

    // ---- Reads ----

    private void read(NodeClient client, Consumer<Reply> then) {
        Read read = chance.oneOf(reads());
        callers.ask(client, read.command() + " " + read.key(), reply -> {
            if (reply instanceof Reply.Error) return;
            run.count(READ + conflict.name());
            read.check().accept(reply);
            then.accept(reply);
        });
    }

    private List<Read> reads() {
        long beganNanos = run.nowNanos();
        long least = sumMin;
        Consumer<Collection<String>> found = members.read(KEY + " under " + conflict);
        return switch (conflict) {
            case LWW ->
                List.of(new Read(
                        "GET",
                        KEY,
                        reply -> register.read(Replies.value(reply), beganNanos, run.nowNanos(), false)
                                .ifPresent(run::violate)));
            case SIBLINGS -> List.of(new Read("SIBLINGS", KEY, reply -> found.accept(union(reply))));
            case CRDT ->
                List.of(
                        new Read("SMEMBERS", KEY, reply -> found.accept(Replies.texts(reply))),
                        new Read("GET", COUNTER, reply -> checkSum(Replies.number(reply), least)));
        };
    }

    private void checkSum(long sum, long least) {
        if (sum < least || sum > sumMax) run.violate(COUNTER + " is " + sum + ", not " + least + " to " + sumMax);
    }

    private static Set<String> union(Reply siblings) {
        Set<String> union = new TreeSet<>();
        for (String value : Replies.texts(Replies.elements(siblings).getLast()))
            union.addAll(List.of(value.split(",", -1)));
        return union;
    }

    @Override
    public void check() {
        callers.awaitIdle();
        for (Read read : reads()) read.check().accept(callers.insist(read.command(), read.key()));
    }
}
