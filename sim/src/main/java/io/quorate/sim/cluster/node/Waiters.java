package io.quorate.sim.cluster.node;

import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Clients that wait without a time limit, each for keys of its own, which get data some seconds later.
///
/// Checked during the run: no waiter sleeps beside its data while its partitions serve. They serve as long as a second
/// connection to the waiter's shard gets prompt answers to reads of all its keys. A write would wake the waiter.
/// The time begins anew with each epoch of the data's partition: that interrupts a waiter that is taking its data.
public final class Waiters implements ClusterWorkload {
    public static final String SERVED = "a client that waits without a time limit is served";

    private static final int DATABASE = 14;
    private static final int CLIENT_COUNT = 6;

    /// Long enough for moves and failovers to happen before the data come.
    private static final long FEED_NANOS_MAX = 12_000_000_000L;

    /// Several times the interval at which a node polls for its waiters.
    private static final long SLEEP_NANOS_MAX = 6_000_000_000L;

    /// Splits that are aimed between the keys of a waiter in one storm. Each partition costs the simulator time.
    private static final int SPLITS_MAX = 2;

    private static final long STEP_NANOS = 250_000_000;
    private static final long PROMPT_NANOS = 500_000_000;

    private static final String READ = "EXISTS %a";

    /// A command that waits. `%a` is the key that gets data, `%b` another key, and `%t` the reply to the preparation.
    private record Kind(String preparation, String waiting, String feeding) {
        boolean hasTwoKeys() {
            return waiting.contains("%b");
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind(READ, "BLPOP %a 0", "RPUSH %a job"),
            new Kind(READ, "BRPOP %b %a 0", "RPUSH %a job"),
            new Kind(READ, "BLMOVE %a %b LEFT LEFT 0", "RPUSH %a job"),
            new Kind(READ, "BLMPOP 0 2 %a %b LEFT", "RPUSH %a job"),
            new Kind(READ, "BZPOPMIN %b %a 0", "ZADD %a 1 job"),
            new Kind(READ, "BZMPOP 0 2 %a %b MAX", "ZADD %a 1 job"),
            new Kind(READ, "XREAD BLOCK 0 STREAMS %b %a 0 0", "XADD %a * f job"),
            new Kind(READ, "AT eventual XREAD BLOCK 0 STREAMS %a 0", "XADD %a * f job"),
            new Kind("XGROUP CREATE %a g 0 MKSTREAM", "XREADGROUP GROUP g c BLOCK 0 STREAMS %a >", "XADD %a * f job"),
            new Kind("LOCK %a 1000000000", "LOCK %a 1 WAIT 1000000000", "UNLOCK %a %t"));

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<String> tables;
    private final List<Round> open = new ArrayList<>();
    private int roundCount;
    private int splitCount;

    /// @param tables range tables of other workloads, which are used beside `default` once they exist
    public Waiters(ClusterRun<NodeProcess> run, String... tables) {
        this.run = run;
        this.tables = List.of(tables);
        chance = run.chance().split();
        run.onEnd(process -> List.copyOf(open).stream()
                .filter(round -> round.process.equals(process))
                .forEach(Round::end));
    }

    @Override
    public void begin() {
        for (int i = 0; i < CLIENT_COUNT; i++) beginRoundSoon();
    }

    private void beginRoundSoon() {
        run.after(chance.between(1, 4 * STEP_NANOS), () -> {
            if (run.isOpen()) beginRound(splitCount < SPLITS_MAX && chance.oneIn(4));
        });
    }

    private void beginRound(boolean maySplit) {
        run.fleet()
                .anyProcess(chance)
                .filter(NodeProcess::admitsClients)
                .ifPresentOrElse(process -> new Round(process, maySplit).begin(), this::beginRoundSoon);
    }

    @Override
    public void check() {
        // In a storm, the next move may wake a waiter that was forgotten. So one more split follows.
        var known = run.metadata().tables();
        boolean hasTable = tables.stream().anyMatch(table -> known.find(table).isPresent());
        if (hasTable && run.await(() -> !openTables().isEmpty(), PATIENCE_NANOS)) beginRound(true);

        if (!run.await(open::isEmpty, PATIENCE_NANOS)) run.violate(open.getFirst() + " is not served in the calm");
    }

    private List<String> openTables() {
        return tables.stream().filter(table -> NodeCluster.isOpen(run, table)).toList();
    }

    /// The state of a single blocking request.
    private final class Round {
        private final NodeProcess process;
        private final OpenConnection waiter;
        private final OpenConnection producer;
        private final Kind kind;

        /// The request before the data come: a split between the two keys, or a read.
        private final String interlude;

        private final String fedKey;
        private final String otherKey;
        private final long beganNanos = run.nowNanos();
        private String prepared = "";

        Round(NodeProcess process, boolean maySplit) {
            this.process = process;
            SimShard shard = process.nextShard();
            waiter = new OpenConnection(process, shard, DATABASE);
            producer = new OpenConnection(process, shard, DATABASE);
            List<String> usable = openTables();
            boolean splits = maySplit && !usable.isEmpty();
            if (splits) splitCount++;
            kind = chance.oneOf(
                    KINDS.stream().filter(each -> !splits || each.hasTwoKeys()).toList());
            String table = splits || !usable.isEmpty() && chance.oneIn(2) ? chance.oneOf(usable) : "";
            String prefix = table.isEmpty() ? "" : table + ":";
            // A hash tag keeps the keys together, unless a range is split between them.
            String suffix = splits || chance.oneIn(2) ? "wait{" + ++roundCount + "}" : "wait" + ++roundCount;
            fedKey = prefix + chance.below(100) + suffix;
            otherKey = (splits ? fedKey : prefix + chance.below(100) + suffix) + "-other";
            interlude = splits ? "TABLE SPLIT " + table + " " + otherKey : line(READ);
        }

        private String line(String pattern) {
            return pattern.replace("%a", fedKey).replace("%b", otherKey).replace("%t", prepared);
        }

        void begin() {
            open.add(this);
            producer.send(line(kind.preparation()), reply -> {
                if (reply instanceof Reply.Error) {
                    answered(reply);
                    return;
                }
                if (reply instanceof Reply.Int(long token)) prepared = Long.toString(token);
                waiter.send(line(kind.waiting()), this::answered);
                long feedNanos = run.nowNanos() + chance.between(0, FEED_NANOS_MAX);
                step(() -> producer.send(interlude, _ -> feedAt(feedNanos)));
            });
        }

        private void step(Runnable next) {
            run.after(STEP_NANOS, () -> {
                if (open.contains(this)) next.run();
            });
        }

        private void feedAt(long nanos) {
            step(run.isOpen() && run.nowNanos() < nanos ? () -> feedAt(nanos) : this::feed);
        }

        private void feed() {
            producer.send(
                    line(kind.feeding()), reply -> step(reply instanceof Reply.Error ? this::feed : () -> probe(0)));
        }

        /// @param sleptNanos for how long the partitions have served without a break, since the data came
        private void probe(long sleptNanos) {
            if (sleptNanos > SLEEP_NANOS_MAX) run.violate(this + " sleeps beside its data while its partitions serve");
            long dueNanos = run.nowNanos() + STEP_NANOS + PROMPT_NANOS;
            long epoch = epoch();
            producer.send(
                    line(kind.hasTwoKeys() ? "EXISTS %a %b" : READ),
                    reply -> step(() -> {
                        boolean serves = reply instanceof Reply.Int && run.nowNanos() <= dueNanos;
                        probe(serves && epoch == epoch() ? sleptNanos + STEP_NANOS : 0);
                    }));
        }

        /// The epoch of the partition with the data; 0 while their table is being changed.
        private long epoch() {
            try {
                byte[] key = fedKey.getBytes(StandardCharsets.UTF_8);
                return process.epochOf(
                        process.shard().partitions().targetOf(key).number());
            } catch (Refusal _) {
                return 0;
            }
        }

        private void answered(Reply reply) {
            run.trace().add(Replies.toString(reply));
            boolean isInvalid = Callers.isError(reply, "ERR") && !Callers.isError(reply, "ERR cannot read the data");
            if (isInvalid || reply.equals(Reply.NULL) || reply.equals(Reply.NULL_ARRAY))
                run.violate(this + " is answered with " + Replies.toString(reply));
            if (!(reply instanceof Reply.Error)) run.count(SERVED);
            end();
        }

        void end() {
            if (!open.remove(this)) return;
            waiter.close();
            producer.close();
            beginRoundSoon();
        }

        @Override
        public String toString() {
            return line(kind.waiting()) + " since " + beganNanos + " ns";
        }
    }
}
