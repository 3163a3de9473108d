package io.quorate.sim.handoff;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One state of a move. Each partition is a log that commits at once. Its leader learns of the metadata late, and a new
/// leader begins with those of its epoch. Messages are lost, repeated and late, also those of former leaders.
final class HandOff {
    /// The rules that the search can switch off.
    enum Safeguard {
        EPOCH_CANCELS_MOVE,
        CHANGES_FOLLOW_COPY,
        FREEZE_STOPS_READS,
        STRAYS_ARE_HIDDEN,
        PIECES_COME_IN_ORDER,
        SOURCE_AWAITS_DECISION,
        TARGET_AWAITS_DECISION
    }

    /// The most events of each kind.
    record Scope(int writes, int failovers, int attempts) {}

    /// The metadata, or what a leader knows of them.
    private record View(boolean hasMoved, int version, int sourceEpoch, int targetEpoch) {}

    private record Move(int id, View map) {}

    private sealed interface Message {}

    /// @param value [#ABSENT] if the piece has no row
    private record Piece(Move move, int sequence, int value, boolean isLast) implements Message {}

    private record Taken(Move move, int sequence) implements Message {}

    private record Proposal(Move move) implements Message {}

    private enum Step {
        COPYING,
        SENT_LAST,
        PROPOSED
    }

    /// @param queued the value that is yet to be sent
    private record Outgoing(Move move, int sequence, int queued, Step step) {}

    private record Incoming(Move move, int sequence, boolean hasLast) {}

    private record Side(View known, int value) {}

    private static final int ABSENT = -1;

    private final Set<Safeguard> dropped;
    private Scope left;
    private View map = new View(false, 0, 0, 0);
    private Side source = new Side(map, 0);
    private Side target = new Side(map, ABSENT);
    private @Nullable Outgoing outgoing;
    private @Nullable Incoming incoming;
    private Set<Message> messages = Set.of();

    /// The value of the last acknowledged write.
    private int newest;

    HandOff(Scope scope, Set<Safeguard> dropped) {
        this.dropped = dropped;
        left = scope;
    }

    /// Equal for equal states.
    Object key() {
        return Arrays.asList(left, map, source, target, outgoing, incoming, messages, newest);
    }

    boolean hasMoved() {
        return target.known().hasMoved() && source.value() == ABSENT;
    }

    private boolean holds(Safeguard rule) {
        return !dropped.contains(rule);
    }

    private boolean isFrozen() {
        return outgoing != null && outgoing.step() != Step.COPYING;
    }

    /// The promise that this state breaks; empty if it keeps M1 to M3.
    Optional<String> harm() {
        boolean sourceReads = !source.known().hasMoved() && (!isFrozen() || !holds(Safeguard.FREEZE_STOPS_READS));
        boolean targetReads = target.known().hasMoved();
        if (sourceReads && source.value() != newest || targetReads && target.value() != newest)
            return Optional.of("M1: a write is lost");
        if (sourceReads && targetReads) return Optional.of("M2: two partitions serve");
        boolean targetLists = target.value() != ABSENT && (targetReads || !holds(Safeguard.STRAYS_ARE_HIDDEN));
        return sourceReads && targetLists ? Optional.of("M3: the key is listed twice") : Optional.empty();
    }

    /// The states after each possible event.
    List<HandOff> next() {
        List<Consumer<HandOff>> events = new ArrayList<>(List.of(
                HandOff::write,
                HandOff::begin,
                HandOff::sourceGivesUp,
                HandOff::targetGivesUp,
                HandOff::sourceLearns,
                HandOff::targetLearns,
                HandOff::cleanUp,
                its -> its.failOver(true),
                its -> its.failOver(false)));
        for (Message message : messages) events.add(its -> its.receive(message));
        return events.stream().map(this::after).toList();
    }

    private HandOff after(Consumer<HandOff> event) {
        var next = new HandOff(left, dropped);
        next.map = map;
        next.source = source;
        next.target = target;
        next.outgoing = outgoing;
        next.incoming = incoming;
        next.messages = messages;
        next.newest = newest;
        event.accept(next);
        return next;
    }

    private void send(Message message) {
        messages = new HashSet<>(messages);
        messages.add(message);
    }

    private boolean isPossible(Move move, View by) {
        return holds(Safeguard.EPOCH_CANCELS_MOVE)
                ? move.map().equals(by)
                : move.map().version() == by.version();
    }

    private void write() {
        boolean isAtSource = !source.known().hasMoved() && !isFrozen();
        if (left.writes() == 0 || !isAtSource && !target.known().hasMoved()) return;
        left = new Scope(left.writes() - 1, left.failovers(), left.attempts());
        newest++;
        if (isAtSource) source = new Side(source.known(), newest);
        else target = new Side(target.known(), newest);
        if (isAtSource && outgoing != null && holds(Safeguard.CHANGES_FOLLOW_COPY))
            outgoing = new Outgoing(outgoing.move(), outgoing.sequence(), newest, Step.COPYING);
    }

    private void begin() {
        if (left.attempts() == 0 || outgoing != null || source.known().hasMoved()) return;
        left = new Scope(left.writes(), left.failovers(), left.attempts() - 1);
        outgoing = new Outgoing(new Move(left.attempts(), source.known()), 0, source.value(), Step.COPYING);
        send(new Piece(outgoing.move(), 0, ABSENT, false));
    }

    private void receive(Message message) {
        switch (message) {
            case Piece piece -> take(piece);
            case Taken taken -> goOn(taken);
            case Proposal(Move move) -> {
                if (isPossible(move, map))
                    map = new View(true, map.version() + 1, map.sourceEpoch(), map.targetEpoch());
            }
        }
    }

    private void take(Piece piece) {
        boolean isFree = incoming == null && target.value() == ABSENT && isPossible(piece.move(), target.known());
        if (isFree && piece.sequence() == 0) incoming = new Incoming(piece.move(), -1, false);
        if (incoming == null || !incoming.move().equals(piece.move())) return;
        if (piece.sequence() != incoming.sequence() + 1 && holds(Safeguard.PIECES_COME_IN_ORDER)) return;
        if (piece.value() != ABSENT) target = new Side(target.known(), piece.value());
        incoming = new Incoming(piece.move(), piece.sequence(), incoming.hasLast() || piece.isLast());
        send(new Taken(piece.move(), piece.sequence()));
    }

    /// The first piece asks, the second copies, and the third has the writes since.
    private void goOn(Taken taken) {
        if (outgoing == null || !taken.equals(new Taken(outgoing.move(), outgoing.sequence()))) return;
        if (isFrozen()) {
            outgoing = new Outgoing(outgoing.move(), outgoing.sequence(), ABSENT, Step.PROPOSED);
            send(new Proposal(outgoing.move()));
            return;
        }
        boolean isLast = outgoing.sequence() == 1;
        send(new Piece(outgoing.move(), outgoing.sequence() + 1, outgoing.queued(), isLast));
        outgoing =
                new Outgoing(outgoing.move(), outgoing.sequence() + 1, ABSENT, isLast ? Step.SENT_LAST : Step.COPYING);
    }

    private void sourceGivesUp() {
        if (outgoing != null && (outgoing.step() != Step.PROPOSED || !holds(Safeguard.SOURCE_AWAITS_DECISION)))
            outgoing = null;
    }

    private void targetGivesUp() {
        if (incoming == null) return;
        if (!incoming.hasLast() || !holds(Safeguard.TARGET_AWAITS_DECISION)) incoming = null;
        else if (incoming.move().map().version() == map.version())
            map = new View(false, map.version() + 1, map.sourceEpoch(), map.targetEpoch());
    }

    private void sourceLearns() {
        source = new Side(map, source.value());
        if (outgoing != null && !isPossible(outgoing.move(), map)) outgoing = null;
    }

    private void targetLearns() {
        target = new Side(map, target.value());
        if (incoming != null && !isPossible(incoming.move(), map)) incoming = null;
    }

    private void cleanUp() {
        if (source.known().hasMoved()) source = new Side(source.known(), ABSENT);
        if (incoming == null && !target.known().hasMoved()) target = new Side(target.known(), ABSENT);
    }

    private void failOver(boolean isOfSource) {
        if (left.failovers() == 0) return;
        left = new Scope(left.writes(), left.failovers() - 1, left.attempts());
        map = new View(
                map.hasMoved(),
                map.version(),
                map.sourceEpoch() + (isOfSource ? 1 : 0),
                map.targetEpoch() + (isOfSource ? 0 : 1));
        if (isOfSource) {
            outgoing = null;
            sourceLearns();
        } else {
            incoming = null;
            targetLearns();
        }
    }
}
