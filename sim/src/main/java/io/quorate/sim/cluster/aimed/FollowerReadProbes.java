package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.Probes.MILLI;
import static io.quorate.sim.cluster.aimed.Probes.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Message;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Linearizable reads at a follower, just when its own copy would give a wrong answer.
public final class FollowerReadProbes implements ClusterWorkload {
    public static final String READ = "a follower that lags is read";

    private static final long HOLD_NANOS = 400 * MILLI;
    private static final int CALM_ROUNDS = 2;

    /// After this time a leader passes over a waiter whose node does not answer.
    private static final long PRESENCE_NANOS = 200 * MILLI;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Probes probes;
    private final List<Runnable> kinds = List.of(
            () -> readBehindWrite("firm:"), () -> readBehindWrite("brisk:"), this::readTransaction, this::readExpiry);
    private long lastKey;

    public FollowerReadProbes(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        probes = new Probes(run);
    }

    @Override
    public void begin() {
        callers.create(
                "firm",
                () -> callers.create("brisk durability=buffered", () -> {
                    callers.repeat(2 * SECOND, _ -> chance.oneOf(kinds).run());
                    callers.repeat(30 * SECOND, _ -> readNewTable());
                }));
    }

    /// An acknowledged write shows at a follower that has not received it.
    private void readBehindWrite(String prefix) {
        String key = prefix + ++lastKey;
        probes.homeOf(key)
                .ifPresent(home -> probes.follower(home).ifPresent(follower -> {
                    run.hold(
                            HOLD_NANOS,
                            message -> message.to().equals(follower.self().node())
                                    && message.inLog(home.partition().code()) instanceof Message.Append);
                    write(
                            home.leader(),
                            "SET " + key + " v",
                            () -> read(follower, home, "GET " + key, reply -> {
                                run.count(READ);
                                // A failover may lose a buffered write.
                                if (reply.equals(Reply.NULL) && probes.isStillAt(key, home))
                                    run.violate("the follower " + follower.self() + " misses " + key);
                            }));
                }));
    }

    /// Once one key of a transaction has shown, the other one does.
    private void readTransaction() {
        String one = "firm:" + ++lastKey;
        probes.homeOf(one).flatMap(home -> probes.keyApart(one + "-", home)).ifPresent(other -> {
            probes.holdDecisions(HOLD_NANOS);
            probes.askAny("MSET " + one + " v " + other + " v", _ -> {});
            run.after(HOLD_NANOS / 2, () -> {
                readInTurn(one, other);
                readInTurn(other, one);
            });
        });
    }

    private void readInTurn(String first, String second) {
        get(
                first,
                seen -> get(second, reply -> {
                    if (seen instanceof Reply.Bulk && reply.equals(Reply.NULL))
                        run.violate("followers show " + first + " without " + second + " of the same transaction");
                }));
    }

    /// A key shows as expired only once its deletion is logged: the next leader's clock may be slower.
    private void readExpiry() {
        String key = "firm:" + ++lastKey;
        probes.homeOf(key).ifPresent(home -> {
            long from = run.oracle(home.partition().code()).committedCount();
            write(home.leader(), "SET " + key + " v PX 150", () -> readUntilGone(key, home, from, 50));
        });
    }

    private void readUntilGone(String key, Probes.Home home, long from, int left) {
        get(key, reply -> {
            if (!probes.isStillAt(key, home)) return;
            if (reply instanceof Reply.Bulk && left > 0)
                run.after(3 * MILLI, () -> readUntilGone(key, home, from, left - 1));
            if (reply.equals(Reply.NULL) && !isDeleted(key, home, from))
                run.violate("a follower shows " + key + " as expired, but no record deletes it");
        });
    }

    private boolean isDeleted(String key, Probes.Home home, long from) {
        RowKey head = Key.of(key.getBytes(StandardCharsets.UTF_8)).head();
        return run.oracle(home.partition().code()).committedEntries().stream()
                .skip(from)
                .filter(entry -> entry.kind() == Entry.Kind.EFFECTS)
                .flatMap(entry -> WriteSet.decode(new ByteSource(entry.payload())).changes().stream())
                .anyMatch(change -> change instanceof WriteSet.Change.Delete delete
                        && delete.key().equals(head));
    }

    /// A follower that has not heard of a table does not look for its keys in `default`.
    private void readNewTable() {
        String table = "unheard" + ++lastKey;
        String key = table + ":k";
        probes.homeOf(key)
                .ifPresent(home -> probes.any(its -> its.systemReign() == 0
                                && home.voters().contains(its.self().node())
                                && !leadsDefault(its))
                        .ifPresent(late -> {
                            run.hold(
                                    3 * SECOND,
                                    message -> message.to().equals(late.self().node())
                                            && message.inLog(PartitionId.SYSTEM.code()) != null);
                            callers.create(
                                    table + " partition=one",
                                    () -> write(
                                            home.leader(),
                                            "SET " + key + " v",
                                            () -> read(late, home, "GET " + key, reply -> {
                                                if (reply.equals(Reply.NULL))
                                                    run.violate(late.self() + " misses " + key + " of a new table");
                                            })));
                        }));
    }

    /// No table opens while a leader of `default` has not heard of it.
    private boolean leadsDefault(NodeProcess process) {
        return probes.partitions(TableName.DEFAULT).stream()
                .anyMatch(state -> state.leader().equals(Optional.of(process.self())));
    }

    /// No read sees an element that a waiting client is about to take. Only in the calm is the client sure to wait at
    /// the leader by then.
    private void readBesideWaiter() {
        String key = "firm:" + ++lastKey;
        probes.homeOf(key)
                .ifPresent(home -> probes.follower(home).ifPresent(follower -> {
                    probes.ask(follower, "BLPOP " + key + " 3", _ -> {});
                    run.pass(HOLD_NANOS);
                    long untilNanos = run.nowNanos() + PRESENCE_NANOS;
                    run.hold(
                            PRESENCE_NANOS / 2,
                            message -> message.to().equals(follower.self().node())
                                    && message.protocol() == WireMessage.Protocol.ROUTE);
                    write(
                            home.leader(),
                            "RPUSH " + key + " v",
                            () -> run.after(
                                    30 * MILLI,
                                    () -> read(follower, home, "LLEN " + key, reply -> {
                                        if (reply.equals(Reply.ONE)
                                                && run.nowNanos() < untilNanos
                                                && probes.isStillAt(key, home))
                                            run.violate("a follower shows the element of " + key
                                                    + " that a client waits for");
                                    })));
                }));
    }

    private void write(NodeProcess process, String line, Runnable then) {
        probes.ask(process, line, reply -> {
            if (!(reply instanceof Reply.Error)) then.run();
        });
    }

    private void get(String key, Consumer<Reply> then) {
        probes.homeOf(key)
                .ifPresent(
                        home -> probes.follower(home).ifPresent(follower -> read(follower, home, "GET " + key, then)));
    }

    /// Asks the shard that has the copy, because another one would forward the read.
    private void read(NodeProcess follower, Probes.Home home, String line, Consumer<Reply> then) {
        var connection = new OpenConnection(follower, probes.shardOf(follower, home), 0);
        connection.send(line, reply -> {
            connection.close();
            then.accept(reply);
        });
    }

    @Override
    public void check() {
        callers.awaitIdle();
        for (int round = 0; round < CALM_ROUNDS; round++) {
            for (Runnable kind : kinds) {
                kind.run();
                run.pass(HOLD_NANOS + 100 * MILLI);
            }
        }
        readBesideWaiter();
        run.pass(HOLD_NANOS);
        readNewTable();
        run.pass(3 * SECOND);
    }
}
