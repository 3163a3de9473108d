package io.quorate.core.control.bootstrap;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.bootstrap.FolderHistory.Run;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Sorted;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a node's folder records, so that no node takes part on an older copy of its folder: such a node has forgotten
/// promises and entries that majorities rely on.
///
/// Each node remembers the last process of every other node, before it takes a frame from it, and refuses a process
/// whose history lacks that one. A node that lagged may not know. So a folder that knows itself to be a copy first
/// asks all nodes that could know: see [Vouching].
///
/// @param seen the last process of each other node that has taken part
/// @param holders the names of the other nodes that hold data or votes
/// @param formerClusterId the cluster that `quorate recover` has ended on this folder; 0 for none
public record FolderRecord(
        NodeId node,
        State state,
        FolderHistory history,
        SortedMap<NodeId, Run> seen,
        SortedMap<NodeId, String> holders,
        long formerClusterId) {
    /// The names of the values are part of the encoding.
    public enum State {
        /// A process uses the folder, or has crashed.
        IN_USE,
        /// The last process has stopped in order.
        STOPPED,
        /// A copy of a stopped folder. It is the newest state unless the node was started again.
        COPY_OF_STOPPED,
        /// A copy of a folder in use. It may lack the last writes of its process.
        COPY_IN_USE,
        /// The node has used a later folder.
        OUTDATED,
        /// `quorate recover` has begun a new cluster from another node. This folder may hold later writes.
        SUPERSEDED;

        /// True if no node may start on the folder.
        public boolean isFinal() {
            return this == OUTDATED || this == SUPERSEDED;
        }
    }

    public FolderRecord {
        seen = Sorted.copyOf(seen);
        holders = Sorted.copyOf(holders);
    }

    /// The record of a folder that has left its cluster to begin a new one.
    ///
    /// @param last the last process that the new cluster knows
    public static FolderRecord recovered(ProcessId last, long formerClusterId) {
        return new FolderRecord(
                last.node(),
                State.STOPPED,
                FolderHistory.of(last.start(), 0),
                new TreeMap<>(),
                new TreeMap<>(),
                formerClusterId);
    }

    /// The record of a starting process.
    ///
    /// @param found the record in the folder
    /// @param isCopy whether that lies in another file than it was written to
    public static FolderRecord start(Optional<FolderRecord> found, boolean isCopy, ProcessId self, long instance) {
        FolderRecord last = found.filter(its -> its.node.equals(self.node())).orElse(null);
        if (last == null) {
            return new FolderRecord(
                    self.node(),
                    State.IN_USE,
                    FolderHistory.of(self.start(), instance),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    0);
        }
        // Below 0, an older count of starts was copied over the folder. Above 0, a release without records has run.
        long unrecordedCount = self.start() - 1 - last.history.current().start();
        State state = switch (last.state) {
            case IN_USE -> isCopy ? State.COPY_IN_USE : State.IN_USE;
            case STOPPED -> !isCopy ? State.IN_USE : unrecordedCount == 0 ? State.COPY_OF_STOPPED : State.COPY_IN_USE;
            case COPY_OF_STOPPED, COPY_IN_USE, OUTDATED, SUPERSEDED -> last.state;
        };
        return new FolderRecord(
                self.node(),
                unrecordedCount < 0 ? State.OUTDATED : state,
                last.history.started(self.start(), instance),
                last.seen,
                last.holders,
                last.formerClusterId);
    }

    /// True while the node must send nothing but its questions.
    public boolean isInDoubt() {
        return state != State.IN_USE && state != State.STOPPED;
    }

    public FolderRecord in(State next) {
        return new FolderRecord(node, next, history, seen, holders, formerClusterId);
    }

    /// The record after further writes to the logs.
    public FolderRecord advanced() {
        return new FolderRecord(node, state, history.advanced(), seen, holders, formerClusterId);
    }

    /// True if another node runs on an older folder than this node has seen it with.
    public boolean knowsLater(NodeId other, FolderHistory its) {
        Run last = seen.get(other);
        return last != null && !its.includes(last);
    }

    /// The record after a process of another node has begun to take part, or has reported its progress.
    public FolderRecord seeing(NodeId other, Run run) {
        Run last = seen.get(other);
        boolean isNews = last == null
                || last.start() < run.start()
                || last.isOfSameProcess(run) && last.progress() < run.progress();
        return isNews
                ? new FolderRecord(node, state, history, Sorted.with(seen, other, run), holders, formerClusterId)
                : this;
    }

    /// The record with the cluster's present members.
    public FolderRecord following(Metadata metadata) {
        if (metadata.index() == 0) return this;
        SortedMap<NodeId, Run> present = new TreeMap<>(seen);
        SortedMap<NodeId, String> names = new TreeMap<>();
        for (Member member : metadata.members().byId().values()) {
            if (member.is(Member.State.REMOVED)) present.remove(member.id());
            else if (!member.id().equals(node) && mayHoldData(member, metadata))
                names.put(member.id(), member.description().name());
        }
        return new FolderRecord(node, state, history, present, names, formerClusterId);
    }

    private static boolean mayHoldData(Member member, Metadata metadata) {
        if (member.is(Member.State.SPARE)) return false;
        return !member.isDead() && !member.isFrontEnd() || metadata.isInvolved(member.id());
    }

    public void encode(ByteSink sink) {
        node.encode(sink);
        sink.putText(state.name());
        history.encode(sink);
        Fields.put(sink, seen, NodeId::encode, Run::encode);
        Fields.put(sink, holders, NodeId::encode, Fields::putText);
        sink.putLong(formerClusterId);
    }

    /// @throws io.quorate.core.wire.MalformedException if the bytes are not a record
    public static FolderRecord decode(ByteSource source) {
        NodeId node = NodeId.decode(source);
        State state = source.getOneOf(State.values());
        FolderHistory history = FolderHistory.decode(source);
        SortedMap<NodeId, Run> seen = Fields.map(source, NodeId.BYTES, NodeId::decode, Run::decode);
        SortedMap<NodeId, String> holders = Fields.map(source, NodeId.BYTES, NodeId::decode, ByteSource::getText);
        return new FolderRecord(node, state, history, seen, holders, source.getLong());
    }
}
