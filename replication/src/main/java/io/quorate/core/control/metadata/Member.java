package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/// A node, as recorded in the cluster's metadata.
///
/// @param id drawn at random when the node's folder was created
/// @param description the running process's description of the node
/// @param start start number of the running process, from 1; only grows
/// @param state whether the node may be given data
/// @param seats the node's places on the ring, ascending: one per unit of weight; none while it has no share of the
///     data
public record Member(
        NodeId id, Description description, long start, State state, List<Integer> seats, Condition condition) {
    /// The names of the values are part of the encoding.
    public enum State {
        /// The node has introduced itself. It is given nothing until an operator gives it a share of the data,
        /// or the place of another node.
        SPARE,
        /// The node has a share of the data, unless its weight is 0.
        MEMBER,
        /// The node's replicas are moving to other nodes; then it is removed.
        LEAVING,
        /// The node is never given anything again, and cannot return; replica sets that still name it replace
        /// it. The entry is kept for ever, because a removed identity can only be refused if it is known.
        REMOVED
    }

    public Member {
        seats = List.copyOf(new TreeSet<>(seats));
        if (start < 1) throw new IllegalArgumentException("start " + start + " of node " + id);
    }

    /// A fit member.
    public Member(NodeId id, Description description, long start, State state, List<Integer> seats) {
        this(id, description, start, state, seats, Condition.FIT);
    }

    public ProcessId process() {
        return new ProcessId(id, start);
    }

    public boolean is(State asked) {
        return state == asked;
    }

    /// True if the node may be given replicas and a vote.
    public boolean takesPart() {
        return is(State.MEMBER) && description.weight() > 0;
    }

    /// True for a member that only serves clients. It may still have replicas to hand over.
    public boolean isFrontEnd() {
        return is(State.MEMBER) && description.weight() == 0;
    }

    /// The state as operators see it.
    public String stateName() {
        return isFrontEnd() ? "front-end" : state.name().toLowerCase(Locale.ROOT);
    }

    Member with(State next, List<Integer> itsSeats) {
        return new Member(id, description, start, next, itsSeats, next == State.REMOVED ? Condition.FIT : condition);
    }

    Member in(Condition next) {
        return new Member(id, description, start, state, seats, next);
    }

    public boolean isDead() {
        return condition.isDead();
    }

    void encode(ByteSink sink) {
        id.encode(sink);
        description.encode(sink);
        sink.putVarint(start);
        sink.putText(state.name());
        Fields.put(sink, seats, (seat, to) -> to.putVarint(seat));
    }

    static Member decode(ByteSource source) {
        return new Member(
                NodeId.decode(source),
                Description.decode(source),
                source.getVarint(),
                source.getOneOf(State.values()),
                Fields.list(source, 1, Fields::smallNumber));
    }
}
