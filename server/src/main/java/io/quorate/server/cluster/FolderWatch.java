package io.quorate.server.cluster;

import io.quorate.core.control.bootstrap.ArrivalMessage;
import io.quorate.core.control.bootstrap.FolderHistory;
import io.quorate.core.control.bootstrap.FolderRecord;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Vouching;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerBridge;
import io.quorate.server.peer.PeerWitness;
import io.quorate.storage.HistoryFile;
import io.quorate.storage.NoteFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps a node from taking part on an older copy of its folder: a [FolderRecord] in a real file, over real
/// connections. On the first shard's thread, unless a method says otherwise.
public final class FolderWatch implements PeerWitness {
    private static final String WAYS_OUT = ". It may lack acknowledged writes, so this node must not use it. Start the"
            + " node on a newer folder if it has one; else with an empty folder and --join, and it is rebuilt";

    private static final String SUPERSEDED = "the data folder cannot be used, because its cluster has ended: `quorate"
            + " recover` has begun a new one. This folder may hold later writes than the new cluster, so keep it. To use"
            + " it again, stop the recovered node, delete the file HISTORY in the folder of each node that shows this"
            + " message, and start those nodes. To join the new cluster, start the node with another, empty folder";

    private final HistoryFile file;
    /// Names the recovered cluster beside which this node's cluster has served.
    private final NoteFile outlived;

    private final PeerBridge network;
    private final Consumer<String> failed;
    private final AtomicReference<FolderRecord> record;
    private final Vouching vouching;

    /// The record in the file. Guarded by this object.
    private @Nullable FolderRecord kept;

    /// The count of the logs' writes at the last progress.
    private long writeCount;

    private long metadataIndex;
    private volatile BooleanSupplier isInMajority = () -> false;

    /// The content of [#outlived]. On the thread of the connections.
    private String outlivedId;

    /// Records the start of a process. Blocks on the disk.
    ///
    /// @param failed ends the node with a reason, from any thread
    public FolderWatch(HistoryFile file, Path folder, ProcessId self, PeerBridge network, Consumer<String> failed)
            throws IOException {
        this.file = file;
        outlived = new NoteFile(folder, "OUTLIVED");
        outlivedId = outlived.read().orElse("");
        this.network = network;
        this.failed = failed;
        Optional<HistoryFile.Found> found = file.read();
        FolderRecord first = FolderRecord.start(
                found.map(HistoryFile.Found::record),
                found.filter(HistoryFile.Found::isCopy).isPresent(),
                self,
                network.instance());
        file.write(first);
        kept = first;
        record = new AtomicReference<>(first);
        vouching = new Vouching(first);
    }

    private FolderRecord record() {
        return Objects.requireNonNull(record.get());
    }

    /// The reason why the node must not start at all; empty if there is none.
    public Optional<String> objection() {
        return switch (record().state()) {
            case OUTDATED -> Optional.of("the data folder is outdated: it is an older copy" + WAYS_OUT);
            case SUPERSEDED -> Optional.of(SUPERSEDED);
            default -> Optional.empty();
        };
    }

    /// Sets the test, for any thread, of whether this node belongs to a majority that works.
    public void servesIf(BooleanSupplier test) {
        isInMajority = test;
    }

    /// True until the other nodes have vouched for a folder that is a copy.
    public boolean isInDoubt() {
        return record().isInDoubt();
    }

    /// Asks the connected nodes about a folder in doubt, and ends the doubt if they have vouched for it.
    public Vouching.Step ask() {
        long now = System.nanoTime();
        for (Introduction said : network.heard()) {
            NodeId node = said.newcomer().process().node();
            // An older release remembers nothing, and has no answer but the connection.
            if (!send(node, new ArrivalMessage.Doubted()))
                vouching.answered(node, new ArrivalMessage.Vouched(false), now);
        }
        Vouching.Step step = vouching.next(now);
        if (step instanceof Vouching.Step.TakePart) {
            if (!trust()) return new Vouching.Step.Wait("the data folder cannot be used");
            NodeLog.info("data.vouched", "why", "the data folder is a copy, and no node knows a later one");
            network.reconnect();
        }
        return step;
    }

    /// Ends the doubt about a copy.
    ///
    /// @return false if the folder is outdated, or cannot be written
    public boolean trust() {
        record.updateAndGet(its -> its.state().isFinal() ? its : its.in(FolderRecord.State.IN_USE));
        return !isInDoubt() && keep();
    }

    /// Ends a node that has learnt, while it waited, that it was removed from its cluster.
    public void removed() {
        outdate("the data folder is an older copy: this node was removed from its cluster since");
    }

    /// Takes a frame from another node.
    ///
    /// @param isDispensable whether the running nodes can rebuild the sender
    /// @return false if the frame is not about folders
    public boolean receive(NodeId from, byte[] frame, Predicate<NodeId> isDispensable) {
        switch (ArrivalMessage.decode(frame).orElse(null)) {
            case ArrivalMessage.Doubted _ -> send(from, new ArrivalMessage.Vouched(isDispensable.test(from)));
            case ArrivalMessage.Vouched answer -> vouching.answered(from, answer, System.nanoTime());
            case ArrivalMessage.Reached(FolderHistory.Run run) -> record.updateAndGet(its -> its.seeing(from, run));
            case null, default -> {
                return false;
            }
        }
        return true;
    }

    private boolean send(NodeId to, ArrivalMessage message) {
        if (network.level(to) < FeatureLevel.CURRENT) return false;
        network.send(to, message.encode(), true);
        return true;
    }

    /// Learns the cluster's present members.
    public void follow(Metadata metadata) {
        if (metadata.index() == metadataIndex) return;
        metadataIndex = metadata.index();
        record.updateAndGet(its -> its.following(metadata));
    }

    /// Makes news durable, and then tells the other nodes of this one's progress. Once a second, on one thread that may
    /// block.
    ///
    /// @param writes the count of the writes to the logs so far
    public void advance(long writes) {
        if (writes != writeCount) record.updateAndGet(FolderRecord::advanced);
        writeCount = writes;
        FolderRecord told = record();
        if (!keep() || told.isInDoubt()) return;
        var progress = new ArrivalMessage.Reached(told.history().current());
        for (Introduction said : network.heard()) send(said.newcomer().process().node(), progress);
    }

    /// Records that the node has stopped in order, once it can acknowledge nothing any more. Blocks on the disk.
    public void stopped() {
        record.updateAndGet(its -> its.isInDoubt() ? its : its.in(FolderRecord.State.STOPPED));
        keep();
    }

    /// @return false if the disk has not taken the record; the next call tries again
    private synchronized boolean keep() {
        FolderRecord now = record();
        try {
            if (!now.equals(kept)) file.write(now);
            kept = now;
            return true;
        } catch (IOException failure) {
            NodeLog.warn("watch.failed", "why", failure);
            return false;
        }
    }

    // ---- The handshake, on the thread of the connections ----

    @Override
    public Optional<Folder> folder() {
        FolderRecord now = record();
        return Optional.of(new Folder(now.history(), now.isInDoubt(), now.formerClusterId()));
    }

    @Override
    public boolean knowsLater(NodeId other, FolderHistory its) {
        return record().knowsLater(other, its);
    }

    @Override
    public void meet(NodeId other, FolderHistory.Run run) {
        FolderHistory.@Nullable Run before =
                record.getAndUpdate(its -> its.seeing(other, run)).seen().get(other);
        if (before == null || before.start() != run.start()) keep();
    }

    @Override
    public void refusedBy(String name) {
        outdate("the data folder is an older copy: " + name + " has seen this node with a later one");
    }

    @Override
    public boolean outlives(String name, long clusterId) {
        String id = Long.toHexString(clusterId);
        if (id.equals(outlivedId)) return true;
        if (!isInMajority.getAsBoolean()) return false;
        outlivedId = id;
        NodeLog.warn(
                "cluster.alarm",
                "why",
                "`quorate recover` has begun a new cluster from " + name + ", but this cluster has a majority and goes"
                        + " on. Both take writes: stop " + name);
        try {
            outlived.write(id);
        } catch (IOException failure) {
            NodeLog.warn("watch.failed", "why", failure);
        }
        return true;
    }

    @Override
    public void supersededBy(String name) {
        end(FolderRecord.State.SUPERSEDED, SUPERSEDED + ". The recovered node is " + name);
    }

    private void outdate(String why) {
        end(FolderRecord.State.OUTDATED, why + WAYS_OUT);
    }

    private void end(FolderRecord.State state, String why) {
        if (record.getAndUpdate(its -> its.state().isFinal() ? its : its.in(state))
                .state()
                .isFinal()) return;
        keep();
        failed.accept(why);
    }
}
