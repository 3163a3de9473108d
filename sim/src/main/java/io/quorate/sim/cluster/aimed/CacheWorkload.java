package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.BoundedTable.KEYS_MAX;
import static io.quorate.sim.cluster.aimed.Probes.MILLI;
import static io.quorate.sim.cluster.aimed.Probes.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.core.table.Eviction;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// More writes than a table with eviction holds. Checked:
///
/// - No key of another table is evicted, none that is watched or held, and under a volatile policy none without a TTL.
/// - In the calm, the table is full, and within its bound.
public final class CacheWorkload implements ClusterWorkload {
    public static final String WATCHED = "a watched key outlasts evictions";

    private static final List<Eviction> POLICIES = List.of(
            Eviction.RANDOM,
            Eviction.TTL,
            Eviction.VOLATILE_LRU,
            Eviction.LRU,
            Eviction.VOLATILE_RANDOM,
            Eviction.LFU,
            Eviction.VOLATILE_LFU);
    private static final int KEPT_COUNT = 4;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Probes probes;
    private final BoundedTable table;
    private final Eviction eviction;

    /// Acknowledged keys that must not be evicted.
    private final List<String> kept = new ArrayList<>();

    private final List<String> hashes = new ArrayList<>();
    /// The writes of the last burst that have no reply yet.
    private int waitingCount;

    /// @param turn chooses the policy
    public CacheWorkload(ClusterRun<NodeProcess> run, long turn) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        probes = new Probes(run);
        IntentAudit.watch(run);
        table = new BoundedTable(run, callers, "pages");
        eviction = POLICIES.get(Math.floorMod(turn, POLICIES.size()));
    }

    @Override
    public void begin() {
        callers.create("pages evict=" + eviction.word() + " max-bytes=" + BoundedTable.BOUND, () -> {
            for (int i = 0; i < KEPT_COUNT; i++) {
                keep("beside-pages" + i, BoundedTable::setExpiring);
                if (eviction.isVolatile()) keep(table.newKey(), BoundedTable::set);
            }
            callers.repeat(400 * MILLI, _ -> probes.askAny(BoundedTable.setExpiring(table.newKey()), _ -> {}));
            callers.repeat(SECOND, _ -> {
                if (!kept.isEmpty()) checkKept(chance.oneOf(kept));
            });
            callers.repeat(15 * SECOND, _ -> press());
        });
    }

    private void keep(String key, UnaryOperator<String> write) {
        probes.askAny(write.apply(key), reply -> {
            if (reply.equals(Reply.OK)) kept.add(key);
        });
    }

    /// `EXISTS` is no use of a key, which so stays cold.
    private void checkKept(String key) {
        probes.askAny("EXISTS " + key, reply -> {
            if (reply.equals(Reply.integer(0))) run.violate(key + " is gone under evict=" + eviction.word());
        });
    }

    /// Writes more than the whole table holds, while one key is watched and two are held.
    private void press() {
        String key = table.newKey();
        probes.homeOf(key).ifPresent(home -> watch(key, home));
        String hash = key + "-hash";
        probes.homeOf(hash)
                .flatMap(home -> probes.keyApart("pages:", home))
                .ifPresent(mate -> hold(List.of(hash, mate)));
        run.after(200 * MILLI, this::burst);
    }

    private void burst() {
        waitingCount = 3 * KEYS_MAX / 2;
        for (int i = waitingCount; i > 0; i--)
            probes.askAny(BoundedTable.setExpiring(table.newKey()), _ -> waitingCount--);
    }

    /// The client is at the leader's shard, so that no broken link ends its watch.
    private void watch(String key, Probes.Home home) {
        var connection = new OpenConnection(home.leader(), probes.shardOf(home.leader(), home), 0);
        List<Reply> replies = new ArrayList<>();
        for (String line :
                List.of(BoundedTable.set(key) + " EX " + BoundedTable.TTL_SECONDS / 2, "WATCH " + key, "EXISTS " + key))
            connection.send(line, replies::add);
        run.after(
                SECOND,
                () -> connection.send("EXISTS " + key, reply -> {
                    connection.close();
                    if (!replies.equals(List.of(Reply.OK, Reply.OK, Reply.ONE)) || !probes.isStillAt(key, home)) return;
                    run.count(WATCHED);
                    if (reply.equals(Reply.integer(0))) run.violate(key + " is evicted while it is watched");
                }));
    }

    /// Keeps a transaction on two hashes prepared for a second.
    private void hold(List<String> both) {
        hashes.addAll(both);
        probes.askAny(setField(both, "a"), _ -> {
            probes.holdDecisions(SECOND);
            // The decision can only be held back on its way to another node.
            probes.any(its -> both.stream()
                            .flatMap(key -> probes.homeOf(key).stream())
                            .noneMatch(home -> home.leader().equals(its)))
                    .ifPresent(
                            process -> probes.ask(process, setField(both, "b"), _ -> both.forEach(this::checkWhole)));
        });
    }

    private static String setField(List<String> keys, String field) {
        return keys.stream()
                .map(key -> "HSET " + key + " " + field + " v; EXPIRE " + key + " " + BoundedTable.TTL_SECONDS / 2)
                .collect(Collectors.joining("; ", "MULTI; ", "; EXEC"));
    }

    private void checkWhole(String hash) {
        probes.askAny("MULTI; HLEN " + hash + "; HKEYS " + hash + "; EXEC", reply -> {
            if (reply instanceof Reply.Array(List<Reply> both)
                    && Replies.number(both.getFirst())
                            != Replies.elements(both.getLast()).size())
                run.violate("the length and the fields of " + hash + " are " + Replies.toString(reply));
        });
    }

    @Override
    public void check() {
        callers.awaitIdle();
        press();
        run.pass(2 * SECOND);
        // While writes wait for room, each shard may be a key ahead of the eviction.
        if (waitingCount > 0 && !run.await(() -> waitingCount <= 0, PATIENCE_NANOS))
            run.violate("a write to a cache has no reply in the calm");
        kept.forEach(this::checkKept);
        hashes.forEach(this::checkWhole);
        run.pass(SECOND / 2);
        for (String hash : hashes) callers.insist("DEL", hash);
        table.checkKnownSize();
        int count = table.present().size();
        if (count > KEYS_MAX + 2 || count < KEYS_MAX / 3) run.violate("a cache for " + KEYS_MAX + " keys has " + count);
    }
}
