package io.quorate.sim.cluster.all;

import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.store.Key;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Division;
import io.quorate.core.table.Table;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An operator who gathers and releases prefixes of the keys and locks that other workloads write. Their checks judge
/// the outcome. Checked here: a key changes its partition only together with the versions of both partitions.
final class GatherWorkload implements ClusterWorkload {
    static final String GATHERED = "keys are gathered";
    static final String RELEASED = "gathered keys are released";
    static final String DISSOLVED = "a common partition gives up its last prefix";
    static final String AUTOMATIC = "the cluster chooses a prefix";
    static final String HANDED_ON = "gathered keys move to new shards";
    static final String JOINED = "a table relocates into a common partition";
    static final String INTERRUPTED = "a table changes while keys are half gathered";

    private static final long THINK_NANOS_MAX = 2_000_000_000;
    private static final long PAIR_NANOS_MAX = 150_000_000;
    private static final int KEYS_MAX = 48;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;

    /// Some keys of the latest writes.
    private final List<String> keys = new ArrayList<>();

    GatherWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        run.onWrites((_, _, writes) -> committed(writes));
        run.onMetadata(this::changed);
    }

    /// The policy of a seed that gathers keys; empty for the others.
    static Optional<LayoutPolicy> policyOf(long seed) {
        return switch (Math.floorMod(seed, 11)) {
            case 8 -> Optional.of(LayoutPolicy.SPREAD);
            case 0 -> Optional.of(LayoutPolicy.SPREAD.with(GatherMode.AUTO));
            case 10 -> Optional.of(LayoutPolicy.USUAL);
            default -> Optional.empty();
        };
    }

    @Override
    public void begin() {
        callers.repeat(THINK_NANOS_MAX, this::act);
        for (int i = 0; i < 2; i++) callers.repeat(PAIR_NANOS_MAX, this::writePair);
    }

    /// Uses two keys together, until the cluster has gathered them by itself.
    private void writePair(NodeClient client) {
        Placements all = run.metadata().placements();
        if (all.policy().gather() == GatherMode.AUTO
                && all.byId().values().stream()
                        .noneMatch(its -> its.spans().gathered().former().hasName("used:head")))
            callers.ask(client, "MSET used:head 1 used:" + chance.below(4) + " 1", _ -> {});
    }

    private void committed(WriteSet writes) {
        for (WriteSet.Change change : writes.changes()) {
            byte[] key = change instanceof WriteSet.Change.Put put ? Key.bytesOfAny(put.key()) : null;
            if (key == null
                    || key.length == 0
                    || KeySpan.bound(key).startsWith("used:")
                    || keys.contains(KeySpan.bound(key))) continue;
            if (keys.size() < KEYS_MAX) keys.add(KeySpan.bound(key));
            else keys.set(chance.below(KEYS_MAX), KeySpan.bound(key));
        }
    }

    private void act(NodeClient client) {
        Metadata now = run.metadata();
        List<Table> tables = now.tables().opened().values().stream()
                .filter(table -> table.quorum().isEmpty() && table.placement().division() == Division.HASH)
                .toList();
        if (keys.isEmpty() || tables.isEmpty()) return;
        Table table = chance.oneOf(tables);
        List<String> present = now.placements().of(table.placement()).stream()
                .flatMap(its -> its.spans().gathered().next().origins().keySet().stream())
                .toList();
        boolean adds = present.isEmpty() || chance.oneIn(2);
        boolean removesAll = chance.oneIn(2);
        Stream<String> prefixes = adds
                ? Stream.generate(this::anyPrefix).limit(chance.between(1, 12))
                : present.stream().filter(_ -> removesAll || chance.oneIn(2));
        callers.askWords(
                client,
                Stream.concat(Stream.of("GATHER", adds ? "ADD" : "REMOVE", table.name()), prefixes)
                        .toList(),
                _ -> {});
    }

    /// Most prefixes end within the name of a table, and so are taken whichever partitions that table has now.
    private String anyPrefix() {
        String name = PrefixSet.nameOf(KeySpan.bytes(chance.oneOf(keys)));
        int length = name.indexOf(':') <= 0 || chance.oneIn(3) ? name.length() : name.indexOf(':');
        return name.substring(0, Math.max(1, length - chance.below(3)));
    }

    private void changed(Metadata before, Metadata after) {
        var formerMap = new TableMap(() -> before);
        var map = new TableMap(() -> after);
        boolean areTablesSame = before.tables().equals(after.tables());
        if (!areTablesSame
                && after.tables().byName().values().stream()
                        .flatMap(entry -> entry.moved().values().stream())
                        .anyMatch(place -> place > HashSlot.COUNT)) run.count(JOINED);
        for (Placement placement : after.placements().byId().values()) {
            Placement former = before.placements().byId().get(placement.id());
            if (former == null) continue;
            Spans spans = placement.spans();
            if (!areTablesSame
                    && spans.gathered().reachedSlot() > 0
                    && !after.tables().isSteady(placement.of())) run.count(INTERRUPTED);
            if (spans.equals(former.spans())) continue;
            count(former.spans(), spans);
            for (int number = 0; number < former.partitions().size(); number++)
                requireVersion(new PartitionId(placement.id(), number), formerMap, map);
        }
    }

    private void count(Spans before, Spans after) {
        GatheredKeys former = before.gathered();
        GatheredKeys now = after.gathered();
        if (former.isChanging() && !now.isChanging()) run.count(former.isGrowing() ? GATHERED : RELEASED);
        if (now.next().origins().containsValue(GatherMode.AUTO)
                && !former.next().origins().containsValue(GatherMode.AUTO)) run.count(AUTOMATIC);
        int common = before.common();
        if (common == Spans.NO_COMMON) return;
        if (common != after.common()) run.count(now.isEmpty() ? DISSOLVED : HANDED_ON);
    }

    private void requireVersion(PartitionId id, TableMap before, TableMap after) {
        if (before.spanVersion(id.code()) != after.spanVersion(id.code())) return;
        for (String key : keys) {
            if (before.owns(id.code(), KeySpan.bytes(key)) != after.owns(id.code(), KeySpan.bytes(key)))
                run.violate(id + " gains or loses " + key + " without a move");
        }
    }

    @Override
    public void check() {
        if (!run.await(
                () -> run.metadata().placements().byId().values().stream()
                        .noneMatch(its -> its.spans().gathered().isChanging()),
                PATIENCE_NANOS))
            run.violate("keys are still being gathered or released in the calm: " + run.metadata());
    }
}
