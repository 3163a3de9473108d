package io.quorate.sim.cluster.lock;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.lock.LockLog.Lock;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Clients that take locks through any node, write under their fences, stand still past their leases, and go on with
/// tokens that are out of date. Their replies are checked against each other and against the [LockLog].
public final class LockClients implements ClusterWorkload {
    private static final long THINK_NANOS_MAX = 250_000_000;
    private static final long STILL_NANOS_MAX = 3_000_000_000L;
    private static final long FLUSH_NANOS_MAX = 8_000_000_000L;
    private static final int CLIENTS_PER_LOCK = 4;

    /// A request that may wait for a lock.
    ///
    /// @param epoch a reign that had begun to serve when the request was sent
    private record Waiter(NodeCall call, long epoch) {}

    /// A claim about the committed records, which is judged when all are known.
    private record Claim(BooleanSupplier isTrue, String otherwise) {}

    private final ClusterRun<NodeProcess> run;
    private final LockLog log;
    private final boolean mayFlush;
    private final Chance chance;
    private final List<NodeCall> calls = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();

    /// The tokens that clients have got.
    private final Map<Lock, NavigableSet<Long>> tokens = new EnumMap<>(Lock.class);

    private long operationCount;
    private boolean isCreated;

    /// @param mayFlush false if the keys of other workloads must stay
    public LockClients(ClusterRun<NodeProcess> run, boolean areClocksRight, boolean mayFlush) {
        this.run = run;
        run.onEnd(this::ended);
        this.mayFlush = mayFlush;
        log = new LockLog(run, areClocksRight);
        run.onStart(process -> process.shards()
                .forEach(shard -> shard.onWrite(writes -> log.executed(writes, lock -> waitingEpoch(shard, lock)))));
        chance = run.chance().split();
        run.countOperations(() -> operationCount);
    }

    /// Creates the table. Then the clients begin.
    @Override
    public void begin() {
        run.after(chance.between(1, THINK_NANOS_MAX), () -> ask(this::created, "TABLE CREATE j durability=buffered"));
    }

    private void created(Optional<Reply> reply) {
        String text = reply.map(Replies::toString).orElse("");
        isCreated = text.equals("+OK") || text.contains("already") && NodeCluster.isOpen(run, "j");
        if (!isCreated) {
            begin();
            return;
        }
        for (int i = 0; i < CLIENTS_PER_LOCK; i++) {
            new Contender(Lock.TRIED, false).think();
            new Contender(Lock.AWAITED, i % 2 == 0).think();
        }
        if (mayFlush) flushLater();
    }

    private void flushLater() {
        run.repeat(
                () -> chance.between(1, FLUSH_NANOS_MAX),
                () -> ask(
                        reply -> reply.filter(Reply.OK::equals).ifPresent(_ -> run.count("all keys are flushed")),
                        "FLUSHALL"));
    }

    /// Takes a lock again and again, while a fault is about to strike.
    @Override
    public void rush() {
        for (int i = 0; i < 10 && isCreated; i++) {
            run.after(chance.between(0, 40_000_000), () -> lock(Lock.RUSHED, 2, 0, _ -> {}));
        }
    }

    /// A process has ended, and its connections with it.
    private void ended(NodeProcess process) {
        List.copyOf(calls).forEach(call -> call.ended(process));
    }

    /// The newest reign in which a client began to wait for a lock at a shard, and still does; 0 if none waits.
    private long waitingEpoch(SimShard shard, Lock lock) {
        return waiters.stream()
                .filter(waiter -> lock == Lock.AWAITED && waiter.call().waitsAt(shard))
                .mapToLong(Waiter::epoch)
                .max()
                .orElse(0);
    }

    // ---- Requests ----

    /// Sends requests to any node.
    ///
    /// @return empty if that node is down
    private Optional<NodeCall> call(Consumer<Optional<Reply>> then, String... lines) {
        calls.removeIf(NodeCall::isOver);
        waiters.removeIf(waiter -> waiter.call().isOver());
        Consumer<Optional<Reply>> checked = reply -> {
            String text = reply.map(Replies::toString).orElse("");
            boolean isComplaint = text.startsWith("-ERR") && !text.startsWith("-ERR cannot read the data");
            if (isCreated && isComplaint) run.violate(List.of(lines) + " is answered " + text);
            then.accept(reply);
        };
        Optional<NodeCall> call = run.fleet().anyProcess(chance).map(process -> new NodeCall(run, process, checked));
        if (call.isEmpty()) {
            run.after(0, () -> then.accept(Optional.of(Reply.error("CLUSTERDOWN no connection"))));
        } else {
            operationCount++;
            calls.add(call.get());
            call.get().send(lines);
        }
        return call;
    }

    private void ask(Consumer<Optional<Reply>> then, String... lines) {
        var _ = call(then, lines);
    }

    private NavigableSet<Long> tokensOf(Lock lock) {
        return tokens.computeIfAbsent(lock, _ -> new TreeSet<>(List.of(0L)));
    }

    /// @param then takes the token; 0 if there is none
    private void lock(Lock lock, long millis, long waitMillis, LongConsumer then) {
        long sentNanos = run.nowNanos();
        long newest = tokensOf(lock).last();
        Consumer<Optional<Reply>> answered = reply -> {
            long nowNanos = run.nowNanos();
            if (reply.isEmpty()) run.count("a lock of unknown outcome");
            if (lock != Lock.AWAITED && reply.filter(Reply.NULL::equals).isPresent()) {
                claims.add(new Claim(
                        () -> log.mayBeHeld(lock, sentNanos, nowNanos),
                        lock.key + " is refused at " + nowNanos + " ns, when all its leases are over"));
            }
            long token = reply.orElse(Reply.NULL) instanceof Reply.Int(long value) ? value : 0;
            if (token != 0) got(lock, token, newest);
            if (token != 0 && waitMillis > 0) run.count("a waiting client gets a lock");
            then.accept(token);
        };
        call(answered, "LOCK " + lock.key + " " + millis + " WAIT " + waitMillis)
                .filter(_ -> waitMillis > 0)
                .ifPresent(call -> waiters.add(new Waiter(call, log.epochOf(lock))));
    }

    /// @param newest the highest token that a client had when the request was sent
    private void got(Lock lock, long token, long newest) {
        if (!tokensOf(lock).add(token) || token < newest) {
            run.violate(lock.key + " answers the token " + token + " twice, or after " + newest);
        }
        claims.add(new Claim(() -> log.hasToken(lock, token), "the token " + token + " of " + lock.key + " is lost"));
    }

    /// A client that wants one lock.
    private final class Contender {
        private final Lock lock;
        private final boolean waits;

        /// The token that the client believes to hold the lock; 0 if none.
        private long token;

        Contender(Lock lock, boolean waits) {
            this.lock = lock;
            this.waits = waits;
        }

        void think() {
            long nanosMax = token != 0 && chance.oneIn(6) ? STILL_NANOS_MAX : THINK_NANOS_MAX;
            run.after(chance.between(1, nanosMax), this::act);
        }

        private void act() {
            if (!run.isOpen()) return;
            if (token == 0) {
                lock(lock, leaseMillis(), waits ? chance.between(1, 2_000) : 0, got -> {
                    token = got;
                    think();
                });
                return;
            }
            String value = token + "/" + operationCount + "/" + run.nowNanos();
            String fence = "FENCED " + lock.key + " " + token + " ";
            String first = "SET " + lock.first + " " + value;
            String second = "SET " + lock.second + " " + value;
            switch (chance.below(7)) {
                case 0, 1 -> write(value, fence + first);
                case 2 -> write(value, "MULTI", first, fence + second, "EXEC");
                case 3 -> write(value, "MULTI", first, second, fence + "EXEC");
                case 4 -> change("RENEW " + lock.key + " " + token + " " + leaseMillis());
                default -> change("UNLOCK " + lock.key + " " + token);
            }
        }

        private long leaseMillis() {
            return 2 * chance.between(10, chance.oneIn(3) ? 1_500 : 200) + (waits ? 1 : 0);
        }

        private void write(String value, String... lines) {
            ask(
                    reply -> {
                        if (reply.filter(Reply.Error.class::isInstance).isPresent()) refused(value, reply.get());
                        think();
                    },
                    lines);
        }

        private void refused(String value, Reply reply) {
            claims.add(new Claim(() -> !log.hasValue(value), "the refused write " + value + " is applied"));
            if (!Replies.toString(reply).startsWith("-FENCED")) return;
            run.count("a former holder is fenced");
            token = 0;
        }

        private void change(String line) {
            long newest = tokensOf(lock).last();
            ask(
                    reply -> {
                        boolean isDone = reply.filter(Reply.ONE::equals).isPresent();
                        if (isDone && token < newest) run.violate(line + " succeeds after the token " + newest);
                        if (!(isDone && line.startsWith("RENEW")) && !chance.oneIn(4)) token = 0;
                        think();
                    },
                    line);
        }
    }

    // ---- The calm ----

    /// Takes every lock, when all is at rest. All earlier records are committed then.
    @Override
    public void check() {
        run.expect(() -> isCreated, "the table of the locks cannot be created");
        for (Lock lock : Lock.values()) {
            long before = tokensOf(lock).last();
            take(lock, before);
            run.expect(() -> tokensOf(lock).last() > before, lock.key + " cannot be taken in the calm");
        }
        verdict().ifPresent(run::violate);
    }

    private void take(Lock lock, long before) {
        if (tokensOf(lock).last() > before) return;
        lock(lock, 2, 0, _ -> run.after(THINK_NANOS_MAX, () -> take(lock, before)));
    }

    /// The first reply that the committed records contradict; empty if there is none.
    private Optional<String> verdict() {
        return claims.stream()
                .filter(claim -> !claim.isTrue().getAsBoolean())
                .map(Claim::otherwise)
                .findFirst();
    }
}
