package io.quorate.sim.cluster.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.Gaps;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Message;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.log.Position;
import io.quorate.core.node.Node;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Definition;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import io.quorate.core.wire.ByteSink;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/// Stories of partitions that are created and dropped with their tables, without faults. All times are simulated.
class TablePartitionsStoryTest {
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long SHORT_NANOS = 10_000;
    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);

    private final ClusterRun<NodeProcess> run = new ClusterRun<>(1, its -> {
        its.useShards(1, 1);
        return new NodeCluster(its, Rules.ALL);
    });

    @Test
    void whatALeaderSentBeforeItHeardOfTheEndOfItsPartitionIsDroppedWhereItArrivesLate() {
        run.fleet().nodes().forEach(run::start);
        await(() -> NodeCluster.isServing(run));
        int added = placements().lastId() + 1;
        List<ReplicaSet> replicas =
                Collections.nCopies(run.metadata().partitioning().count(), ReplicaSet.of(List.of(LEADER)));
        change(
                new Change.PlacementAdded(new PlacementClass(1, Zones.ANY), replicas),
                () -> placements().lastId() == added);
        var partition = new PartitionId(added, 0);
        change(new Change.PlacementDropped(added), () -> placements().hasEnded(partition));
        await(() -> run.fleet().processes().allMatch(this::hasDroppedWhatEnded));

        var opening = new Entry(new Position(1, 1), Entry.Kind.OPENING, false, new byte[0]);
        var late = new ByteSink(64);
        MessageCodec.encode(partition.code(), new Message.Append(1, Position.START, List.of(opening), 1), late);
        NodeProcess receiver = run.fleet().process(OTHER).orElseThrow();
        assertThat(hasHeardOf(partition, receiver)).isFalse();
        run.send(LEADER, OTHER, late.toByteArray());
        await(() -> hasHeardOf(partition, receiver));
        await(() -> hasDroppedWhatEnded(receiver));
    }

    @Test
    void whoDropsATableThatIsNotOpenYetIsToldThatThereWasNothingInIt() {
        run.fleet().nodes().forEach(run::start);
        await(() -> NodeCluster.isServing(run));
        Node node = run.fleet().process(OTHER).orElseThrow().node();
        List<TableCatalog.Outcome> outcomes = new ArrayList<>();
        node.tables().define(new Definition.Created(Preset.STRONG.table("early")), outcomes::add);
        while (node.metadata().tables().find("early").isEmpty())
            run.runUntil(run.time().nowNanos() + SHORT_NANOS);
        node.tables().define(new Definition.Dropped("early", false), outcomes::add);
        await(() -> outcomes.size() == 2);
        assertThat(outcomes)
                .extracting(Object::toString)
                .satisfiesExactlyInAnyOrder(
                        created -> assertThat(created).contains("table early was not created"),
                        dropped -> assertThat(dropped).contains("table early was not open yet"));
    }

    @Test
    void aBackupDoesNotWaitForPartitionsThatAreDroppedMeanwhile() {
        run.fleet().nodes().forEach(node -> node.machine().heal());
        run.fleet().nodes().forEach(run::start);
        await(() -> NodeCluster.isServing(run));
        NodeProcess maker = run.fleet().process(OTHER).orElseThrow();
        var table = TableOptions.created("brief", List.of("n=1", "partition=one"));
        List<TableCatalog.Outcome> created = new ArrayList<>();
        maker.node().tables().define(new Definition.Created(table), created::add);
        await(() -> !created.isEmpty());
        var partition =
                new PartitionId(placements().of(table.placement()).orElseThrow().id(), 0);
        NodeId owner =
                placements().find(partition).orElseThrow().current().nodes().getFirst();
        Runnable release = run.fleet().network().hold(message -> message.kind() == MessageKind.BACKUP.code());
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        run.fleet()
                .process(owner.equals(OTHER) ? LEADER : OTHER)
                .orElseThrow()
                .runtime()
                .backup()
                .make(
                        (_, then) -> run.after(0, () -> then.accept(new OrderedStore.Outcome.Done())),
                        new Gaps(false),
                        outcomes::add);
        run.runUntil(run.nowNanos() + 3_000_000_000L); // the backup has listed its partitions

        maker.node().tables().define(new Definition.Dropped("brief", false), _ -> {});
        await(() -> placements().hasEnded(partition) && run.fleet().processes().allMatch(this::hasDroppedWhatEnded));
        release.run();

        await(() -> !outcomes.isEmpty());
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
    }

    private static boolean hasHeardOf(PartitionId partition, NodeProcess process) {
        return process.node().replicas().partitions().containsKey(partition.code());
    }

    private boolean hasDroppedWhatEnded(NodeProcess process) {
        return process.hasDroppedWhatEnded(placements());
    }

    private Placements placements() {
        return run.metadata().placements();
    }

    private void change(Change change, BooleanSupplier isMade) {
        await(() -> {
            if (isMade.getAsBoolean()) return true;
            run.fleet().process(OTHER).orElseThrow().node().propose(change);
            return false;
        });
    }

    private void await(BooleanSupplier isSo) {
        assertThat(run.await(isSo, PATIENCE_NANOS)).isTrue();
    }
}
