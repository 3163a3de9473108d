package io.quorate.sim.cluster.feed;

import io.quorate.core.command.Reply;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.LuaCode;
import io.quorate.sim.workload.Replies;
import io.quorate.verify.feed.FeedCheck;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writers and readers of a table with a change feed, judged by [FeedCheck]s. One reader waits for events, and one
/// polls. In half of the runs the feed begins under the writes, and the readers scan the table first.
public final class FeedWorkload implements ClusterWorkload {
    public static final String TABLE = "fed";
    static final String SCANNED = "a mirror begins with a scan";
    private static final String REWOUND = "the time of a feed is rewound";
    static final String EVENT = "a feed has an event: ";

    /// The database that is flushed.
    private static final int DATABASE = 2;

    private static final long THINK_NANOS_MAX = 100_000_000;

    /// A partition's time may be ahead by less: the check can wait that long.
    private static final long LEAD_MILLIS_MAX = 60_000;

    /// A request of a scan or a comparison has no reply yet.
    private static final class Unanswered extends Exception {
        private static final long serialVersionUID = 1;

        final long database;

        Unanswered(long database, String request) {
            super(request, null, false, false);
            this.database = database;
        }
    }

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final SplittableRandom random;
    private final Pipelines pipelines;
    private final List<FeedCheck> checks = List.of(newCheck(), newCheck());
    private final boolean beginsLate;
    private boolean hasBegun;

    public FeedWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        random = new SplittableRandom(chance.next());
        pipelines = new Pipelines(run, error -> error.startsWith("ERR table " + TABLE + " has no change feed"));
        beginsLate = chance.oneIn(2);
        run.countOperations(pipelines::count);
    }

    private static FeedCheck newCheck() {
        return new FeedCheck(TABLE, List.of(0L, (long) DATABASE), key -> HashSlot.of(KeySpan.bytes(key)));
    }

    @Override
    public void begin() {
        // A scan of a table that loses writes could see some of these.
        String options = beginsLate
                ? ""
                : " changes=365d" + chance.oneOf(List.of("", "", " ack=leader", " durability=buffered"));
        new Callers(run).create(TABLE + chance.oneOf(List.of("", " partition=range")) + options, () -> {
            hasBegun = true;
            for (int i = 0; i < 3; i++) pipelines.repeat(THINK_NANOS_MAX, this::write);
            pipelines.repeat(10 * THINK_NANOS_MAX, this::flush);
            if (beginsLate) run.after(chance.between(0, 30 * THINK_NANOS_MAX), this::turnOn);
            for (FeedCheck check : checks) {
                if (!beginsLate) check.beginEmpty();
                pipelines.repeat(
                        check.equals(checks.getFirst()) ? THINK_NANOS_MAX / 10 : 5 * THINK_NANOS_MAX,
                        done -> read(check, done));
            }
        });
    }

    private void turnOn() {
        var callers = new Callers(run);
        callers.repeat(THINK_NANOS_MAX, client -> {
            if (!isOn()) callers.ask(client, "TABLE ALTER " + TABLE + " changes=365d", _ -> {});
        });
    }

    private boolean isOn() {
        return run.metadata().tables().feeds().byTable().containsKey(TABLE);
    }

    private void write(Runnable done) {
        FeedCheck check = checks.getFirst();
        if (chance.oneIn(4)) pipelines.sendIn(DATABASE, List.of(check.change(random::nextInt)), _ -> done.run());
        else if (chance.oneIn(4)) pipelines.send(lateKey(check), _ -> done.run());
        else pipelines.send(check.write(random::nextInt), _ -> done.run());
    }

    /// A script finds its second counter only when it runs, after its first holds.
    private List<String> lateKey(FeedCheck check) {
        int first = chance.below(4);
        String script = LuaCode.script(Stream.of(0, 1, 2, 3)
                .map(i -> "INCR " + check.counter(first + i))
                .toList());
        return List.of("EVAL " + script + " 2 " + check.counter(first) + " " + check.counter(first + 1));
    }

    private void flush(Runnable done) {
        pipelines.sendIn(
                DATABASE,
                chance.oneIn(2)
                        ? List.of("FLUSHDB")
                        : List.of("MULTI", "FLUSHDB", checks.getFirst().change(random::nextInt), "EXEC"),
                _ -> done.run());
    }

    private void read(FeedCheck check, Runnable done) {
        if (!check.hasScanned()) {
            scan(check, new ArrayList<>(), done);
            return;
        }
        String count = chance.oneIn(3) ? " COUNT " + chance.between(1, 30) : "";
        pipelines.send(
                List.of(check.request() + count + (check.equals(checks.getFirst()) ? " BLOCK 1000" : "")), replies -> {
                    if (!(replies.getFirst() instanceof Reply.Error))
                        judge(() -> check.take(plain(replies.getFirst())));
                    done.run();
                });
    }

    /// Repeats the scan with the replies so far, and sends its next request.
    private void scan(FeedCheck check, List<Reply> known, Runnable done) {
        Iterator<Reply> replies = known.iterator();
        try {
            check.scan((database, request) -> {
                if (!replies.hasNext()) throw new Unanswered(database, request);
                return plain(replies.next());
            });
            run.count(SCANNED);
            done.run();
        } catch (Unanswered next) {
            pipelines.sendIn((int) next.database, List.of(String.valueOf(next.getMessage())), answers -> {
                if (!(answers.getFirst() instanceof Reply.Error)) known.add(answers.getFirst());
                if (run.isOpen()) run.after(chance.between(1, THINK_NANOS_MAX / 10), () -> scan(check, known, done));
            });
        }
    }

    private void judge(Runnable check) {
        try {
            check.run();
        } catch (FeedCheck.Violation violation) {
            run.violate(String.valueOf(violation.getMessage()));
        }
    }

    /// A reply as a client of RESP2 sees it.
    public static @Nullable Object plain(Reply reply) {
        return switch (reply) {
            case Reply.Null _, Reply.NullArray _ -> null;
            case Reply.Int(long number) -> number;
            case Reply.Simple(String text) -> text;
            case Reply.Array(List<Reply> all) -> plain(all);
            case Reply.Pairs(List<Reply> all) -> plain(all);
            case Reply.Members(List<Reply> all) -> plain(all);
            case Reply.Couples(List<Reply> all) -> plain(all);
            default -> Replies.toString(reply);
        };
    }

    private static List<@Nullable Object> plain(List<Reply> replies) {
        List<@Nullable Object> all = new ArrayList<>();
        for (Reply each : replies) all.add(plain(each));
        return all;
    }

    /// After most clocks have gone back, a feed stands still until an operator rewinds the time.
    private void rewindIfAhead() {
        run.fleet().nodes().stream()
                .flatMap(node ->
                        node.process().filter(its -> isAhead(its, node.clocks().wallMicros() / 1_000)).stream())
                .findFirst()
                .ifPresent(process -> process.rewind(() -> run.count(REWOUND)));
    }

    private static boolean isAhead(NodeProcess process, long clockMillis) {
        return process.shards().stream()
                .map(its -> its.shard().times().lead(clockMillis, LEAD_MILLIS_MAX))
                .anyMatch(lead -> lead.count() > 0);
    }

    @Override
    public void check() {
        pipelines.awaitIdle();
        if (!hasBegun || !isOn()) return;
        rewindIfAhead();
        FeedCheck.Table<RuntimeException> table =
                (database, request) -> plain(pipelines.insistIn((int) database, request));
        for (FeedCheck check : checks) {
            if (check.hasScanned()) judge(() -> check.compare(table));
            check.kinds().keySet().forEach(kind -> run.count(EVENT + kind));
        }
    }
}
