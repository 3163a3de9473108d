package io.quorate.sim.cluster.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.wire.ByteSink;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// Messages and proposals that come at the wrong time, or name what does not exist. Checked:
///
/// - A leader that does not serve yet judges no entries, and a node makes no copy of a partition that is only named.
/// - A change of libraries that does not raise their version is refused.
/// - No proposal or hand-over ends a process.
public final class StrayInput implements ClusterWorkload {
    private static final long LOOK_NANOS = 50_000_000;
    private static final long THINK_NANOS_MAX = 8_000_000_000L;

    /// The sender of all questions. No node has this identity.
    private static final NodeId STRANGER = new NodeId(Integer.MAX_VALUE - 1);

    private static final PartitionId UNKNOWN = new PartitionId(PartitionId.LEADERLESS_MIN - 1, 0);

    private final ClusterRun<NodeProcess> run;
    private final Console console;

    public StrayInput(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
    }

    @Override
    public void begin() {
        run.fleet().network().watch(message -> {
            if (message.to().equals(STRANGER)) run.violate(message.from() + " answers " + message.inControlPlane());
        });
        look();
        console.repeat(THINK_NANOS_MAX, process -> {
            process.life().after(0, () -> nameUnknown(process));
            changeLibrariesWrongly(process);
        });
    }

    private void look() {
        if (!run.isOpen()) return;
        run.fleet().processes().forEach(process -> process.life().after(0, () -> askTooEarly(process)));
        run.after(LOOK_NANOS, this::look);
    }

    private void askTooEarly(NodeProcess process) {
        process.node().replicas().forEachReplica((hosted, code) -> {
            Reign reign = hosted.replica().reign();
            if (reign == null || reign.isServing() || code == PartitionId.SYSTEM.code()) return;
            ask(process, PartitionId.of(code), reign.epoch());
        });
    }

    private static void ask(NodeProcess process, PartitionId partition, long epoch) {
        var entries = new TreeSet<>(List.of(new Position(1, 1)));
        process.receive(STRANGER, ForeignFrames.frame(new ControlMessage.EntriesSought(partition, entries)));
        process.receive(
                STRANGER,
                ForeignFrames.frame(new ControlMessage.HandOver(
                        partition, epoch, process.self().node())));
    }

    private void nameUnknown(NodeProcess process) {
        Replicas replicas = process.node().replicas();
        ask(process, UNKNOWN, 1);
        replicas.touch(UNKNOWN.code());
        process.life().after(LOOK_NANOS, () -> {
            if (replicas.find(UNKNOWN.code()) != null) run.violate(process.self() + " has made a copy of " + UNKNOWN);
        });
        int partitionCount = process.node().metadata().partitioning().count();
        process.node()
                .metadata()
                .leaderless()
                .forEach((id, seating) -> process.node()
                        .propose(new Change.SeatFilled(
                                new PartitionId(id.placement(), partitionCount), seating.version(), STRANGER)));
    }

    private void changeLibrariesWrongly(NodeProcess process) {
        Metadata now = process.node().metadata();
        var other = new ByteSink(16);
        ChangeCodec.encode(new Change.Raised(0), other);
        var piece = new Change.LibraryPiece(
                now.libraries().version(), 1, 0, true, new LibraryList.Code(other.toByteArray()));
        process.life().after(0, () -> process.node().propose(piece));
        if (now.index() == 0 || now.isOutdated()) return;
        console.<LibraryRequests.Outcome>ask(
                process,
                (asked, then) -> asked.node()
                        .libraries()
                        .ask(all -> new LibraryRequests.Plan(all.version(), new TreeMap<>()), then),
                outcome -> {
                    if (!(outcome instanceof LibraryRequests.Outcome.Refused)) run.violate("not refused: " + outcome);
                });
    }
}
