package io.quorate.sim.cluster.fault;

import io.quorate.core.control.bootstrap.ArrivalMessage;
import io.quorate.core.control.bootstrap.FolderRecord;
import io.quorate.core.control.bootstrap.Vouching;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Copies the folders of nodes, and puts older copies back. The nodes keep real [FolderRecord]s, and a copy waits for
/// the real [Vouching].
///
/// The handshakes and their messages are not simulated: any two processes meet at once, and the network's faults do not
/// reach them. Nodes are to be stopped and started through this class.
public final class FolderCopies {
    private static final long TICK_NANOS = 200_000_000;
    private static final int TICKS_PER_PROGRESS = 5;

    /// A folder as it was at some moment.
    public record Copy(NodeId node, Runnable files, FolderRecord record) {}

    private final ClusterRun<NodeProcess> run;
    private final Map<NodeId, FolderRecord> records = new TreeMap<>();

    /// The nodes whose folder has the record in another file than it was written to.
    private final Set<NodeId> copied = new TreeSet<>();

    /// The nodes whose process waits for the others to vouch.
    private final Map<NodeId, Vouching> waiting = new TreeMap<>();

    private final Set<NodeId> givenUp = new TreeSet<>();
    private long instanceCount;
    private long tickCount;

    /// Begins with nodes that all run.
    public FolderCopies(ClusterRun<NodeProcess> run) {
        this.run = run;
        for (SimNode<NodeProcess> node : run.fleet().nodes())
            records.put(node.id(), FolderRecord.start(Optional.empty(), false, node.incarnation(), ++instanceCount));
        tick();
    }

    /// Copies the folder of a node, which may run, as a crash would leave it.
    public Copy copy(SimNode<NodeProcess> node) {
        return new Copy(node.id(), node.machine().copy(), record(node.id()));
    }

    /// Puts a copy in the place of the folder of a node that is down.
    ///
    /// @param isSnapshot whether the files keep their identity, as in a snapshot of the disk
    public void putBack(Copy copy, boolean isSnapshot) {
        run.count("an older copy of a folder is put back");
        copy.files().run();
        records.put(copy.node(), copy.record());
        if (!isSnapshot) copied.add(copy.node());
    }

    /// Ends a process in order.
    public void stop(SimNode<NodeProcess> node) {
        node.kill();
        records.put(node.id(), record(node.id()).in(FolderRecord.State.STOPPED));
    }

    /// Starts a node, which takes part once its folder is above doubt.
    public void start(SimNode<NodeProcess> node) {
        FolderRecord last = record(node.id());
        var self = new ProcessId(node.id(), last.history().current().start() + 1);
        FolderRecord next = FolderRecord.start(Optional.of(last), copied.remove(node.id()), self, ++instanceCount);
        records.put(node.id(), next);
        if (!next.isInDoubt()) run.start(node);
        else if (!isRefused(node)) waiting.put(node.id(), new Vouching(next));
        meet();
    }

    /// True if the node has ended because its folder is outdated.
    public boolean isRefused(SimNode<NodeProcess> node) {
        return record(node.id()).state() == FolderRecord.State.OUTDATED;
    }

    /// True if the node has decided to set its copy aside.
    public boolean hasGivenUp(SimNode<NodeProcess> node) {
        return givenUp.contains(node.id());
    }

    private FolderRecord record(NodeId node) {
        return Optional.ofNullable(records.get(node)).orElseThrow();
    }

    private List<NodeId> present() {
        return records.keySet().stream()
                .filter(node -> run.fleet().isUp(node) || waiting.containsKey(node))
                .toList();
    }

    private void meet() {
        for (NodeId node : present()) {
            for (NodeId other : present()) {
                FolderRecord its = record(other);
                if (other.equals(node) || its.state() == FolderRecord.State.OUTDATED) continue;
                if (record(node).knowsLater(other, its.history())) {
                    records.put(other, its.in(FolderRecord.State.OUTDATED));
                    waiting.remove(other);
                    run.fleet().find(other).orElseThrow().kill();
                } else if (!its.isInDoubt()) {
                    records.put(node, record(node).seeing(other, its.history().current()));
                }
            }
        }
    }

    private void tick() {
        if (tickCount++ % TICKS_PER_PROGRESS == 0) {
            for (NodeId node : present()) {
                run.fleet()
                        .process(node)
                        .ifPresent(process -> records.put(
                                node,
                                record(node)
                                        .following(process.node().metadata())
                                        .advanced()));
            }
            meet();
        }
        new TreeMap<>(waiting).forEach(this::ask);
        run.after(TICK_NANOS, this::tick);
    }

    private void ask(NodeId node, Vouching vouching) {
        for (NodeId other : present()) {
            boolean isDispensable = run.fleet()
                    .process(other)
                    .filter(process -> process.node().health().canRebuild(node))
                    .isPresent();
            vouching.answered(other, new ArrivalMessage.Vouched(isDispensable), run.nowNanos());
        }
        switch (vouching.next(run.nowNanos())) {
            case Vouching.Step.Wait _ -> {}
            case Vouching.Step.Rebuild _ -> {
                waiting.remove(node);
                givenUp.add(node);
            }
            case Vouching.Step.TakePart _ -> {
                waiting.remove(node);
                records.put(node, record(node).in(FolderRecord.State.IN_USE));
                run.start(run.fleet().find(node).orElseThrow());
                meet();
            }
        }
    }
}
