package io.quorate.sim.cluster.transactions;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Members that move between sets, and jobs that pass through queues, all without hash tags and in a database of their
/// own. No member is ever in two sets or in none. No job is delivered twice, and a waiting client is woken at once.
public final class MoveWorkload implements ClusterWorkload {
    static final String RENAMED = "a set is renamed";
    static final String POPPED = "a client pops from one of several partitions";

    private static final int DATABASE = 3;
    private static final String SELECT = "SELECT " + DATABASE;
    private static final int SETS = 5;
    private static final String QUEUES = "queue-a queue-b queue-c";
    private static final int MEMBERS_MAX = 30;
    /// Makes a member so long that a set has rows of its own.
    private static final String PADDING = "m".repeat(300);

    private static final long THINK_NANOS_MAX = 400_000_000;
    /// Far less than the interval at which a node polls for its waiting clients.
    private static final long WAKE_NANOS_MAX = 300_000_000;

    private static final long POLL_NANOS_MAX = 1_200_000_000;

    /// Between regions: those of the push, and of a transaction over the queues.
    private static final int WAKE_ROUND_TRIPS = 10;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Pipelines pipelines;
    private final SortedSet<String> added = new TreeSet<>();
    private final SortedSet<String> pushed = new TreeSet<>();
    private final SortedSet<String> popped = new TreeSet<>();
    private int memberCount;
    private int jobCount;
    private int uncertainPopCount;

    public MoveWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        pipelines = new Pipelines(run);
        run.countOperations(pipelines::count);
    }

    @Override
    public void begin() {
        for (int i = 0; i < 2; i++) {
            pipelines.repeat(THINK_NANOS_MAX, this::move);
            pipelines.repeat(THINK_NANOS_MAX, done -> pop("0.5", _ -> done.run()));
        }
        pipelines.repeat(THINK_NANOS_MAX, this::push);
    }

    /// Sends a request in the database. A request behind a refused `SELECT` would go to another one.
    private void send(String line, Consumer<Reply> then) {
        pipelines.send(List.of("MULTI", SELECT, line, "EXEC"), replies -> {
            Reply exec = replies.getLast();
            then.accept(exec instanceof Reply.Array(List<Reply> both) ? both.getLast() : exec);
        });
    }

    // ---- Sets ----

    private String anySet() {
        return "set-" + chance.below(SETS);
    }

    private void move(Runnable done) {
        switch (chance.below(8)) {
            case 0 -> {
                if (memberCount == MEMBERS_MAX) {
                    done.run();
                    return;
                }
                String member = PADDING + memberCount++;
                send("SADD " + anySet() + " " + member, reply -> {
                    if (reply.equals(Reply.ONE)) added.add(member);
                    done.run();
                });
            }
            case 1 ->
                send("SMOVE " + anySet() + " " + anySet() + " " + PADDING + chance.below(MEMBERS_MAX), _ -> done.run());
            case 2 ->
                send("RENAMENX " + anySet() + " " + anySet(), reply -> {
                    if (reply.equals(Reply.ONE)) run.count(RENAMED);
                    done.run();
                });
            case 3 -> {
                int into = chance.below(SETS);
                String from = "set-" + (into + 1) % SETS;
                pipelines.send(
                        List.of(
                                "MULTI",
                                SELECT,
                                "SUNIONSTORE set-" + into + " set-" + into + " " + from,
                                "DEL " + from,
                                "EXPIRE set-" + into + " 1000000",
                                "EXEC"),
                        _ -> done.run());
            }
            // Outside MULTI, and under tiny limits, the next two are built in pieces.
            case 4 -> pipelines.sendIn(DATABASE, List.of("RENAMENX " + anySet() + " " + anySet()), _ -> done.run());
            case 5 -> unite(done);
            default -> {
                List<String> before = List.copyOf(added);
                pipelines.send(List.of(listing()), replies -> {
                    requireEachOnce(before, replies.getLast());
                    done.run();
                });
            }
        }
    }

    /// Stores the union of all sets, which has each member at any moment.
    private void unite(Runnable done) {
        List<String> before = List.copyOf(added);
        String sets = IntStream.range(0, SETS).mapToObj(i -> " set-" + i).collect(Collectors.joining());
        pipelines.sendIn(DATABASE, List.of("SUNIONSTORE union" + sets, "SMEMBERS union"), replies -> {
            if (replies.getFirst() instanceof Reply.Int(long count) && !(replies.getLast() instanceof Reply.Error)) {
                List<String> found = Replies.texts(replies.getLast());
                if (count < before.size() || found.size() < count || !found.containsAll(before))
                    run.violate("the union of all sets lacks a member");
            }
            done.run();
        });
    }

    private static String[] listing() {
        Stream<String> reads = IntStream.range(0, SETS).mapToObj(i -> "SMEMBERS set-" + i);
        return Stream.concat(Stream.concat(Stream.of("MULTI", SELECT), reads), Stream.of("EXEC"))
                .toArray(String[]::new);
    }

    private void requireEachOnce(List<String> members, Reply exec) {
        if (!(exec instanceof Reply.Array(List<Reply> sets))) return;
        List<String> found = sets.stream()
                .skip(1)
                .flatMap(set -> Replies.elements(set).stream())
                .map(Replies::toString)
                .toList();
        var different = new TreeSet<>(found);
        if (different.size() < found.size()) run.violate("a member is in two sets");
        if (!different.containsAll(members)) run.violate("a member is in no set");
    }

    // ---- Queues ----

    private void push(Runnable done) {
        String job = "job" + ++jobCount;
        pipelines.send(List.of("RPUSH " + chance.oneOf(List.of(QUEUES.split(" ", -1))) + " " + job), replies -> {
            if (replies.getFirst() instanceof Reply.Int) pushed.add(job);
            done.run();
        });
    }

    private void pop(String seconds, Consumer<Reply> then) {
        pipelines.send(List.of("BLPOP " + QUEUES + " " + seconds), replies -> {
            Reply reply = replies.getFirst();
            if (Errors.isUncertain(reply)) uncertainPopCount++;
            if (reply instanceof Reply.Array(List<Reply> both)) {
                run.count(POPPED);
                if (!popped.add(Replies.toString(both.getLast())))
                    run.violate(Replies.toString(both.getLast()) + " is delivered twice");
            }
            then.accept(reply);
        });
    }

    // ---- The calm ----

    @Override
    public void check() {
        pipelines.awaitIdle();
        requireEachOnce(List.copyOf(added), pipelines.insist(listing()));
        List<Reply> replies = new ArrayList<>();
        while (run.isClean() && !replies.contains(Reply.NULL_ARRAY)) {
            pop("0.01", replies::add);
            pipelines.awaitIdle();
        }
        pushed.removeAll(popped);
        if (pushed.size() > uncertainPopCount) run.violate("the jobs " + pushed + " are lost");
        replies.clear();
        long index = run.metadata().index();
        pop("0", replies::add);
        run.pass(chance.between(100_000_000, 2_000_000_000));
        push(() -> {});
        long patience =
                WAKE_NANOS_MAX + WAKE_ROUND_TRIPS * run.fleet().network().regionRoundTripNanos();
        if (run.await(() -> !replies.isEmpty(), patience)) return;
        // The news is lost with a leader, and then only the next poll finds the job.
        if (run.metadata().index() == index || !run.await(() -> !replies.isEmpty(), POLL_NANOS_MAX))
            run.violate("a waiting client is not woken");
    }
}
