package io.quorate.core.node.diagnostics;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.ShardId;
import io.quorate.core.merge.Latest;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Discard;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.DiscardedWrite;
import io.quorate.core.table.TableCatalog.Discarded;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Collects the writes that last write wins has thrown away in a table, from all replicas.
///
/// Each replica notes what it has thrown away itself, and no replica sees all.
public final class DiscardSurvey {
    /// Time limit for each answer.
    private static final long PATIENCE_NANOS = 2_000_000_000;

    private static final class Survey {
        final Consumer<Discarded> then;
        final Set<PeerCalls<?>.Call> open = new LinkedHashSet<>();
        final SortedSet<ShardId> silent = new TreeSet<>();
        final List<Discard> discards = new ArrayList<>();
        final SortedMap<PartitionId, Long> dropped = new TreeMap<>();

        Survey(Consumer<Discarded> then) {
            this.then = then;
        }
    }

    private final SurveyPorts ports;
    private final PeerCalls<ControlMessage.DiscardsTold> calls;

    public DiscardSurvey(SurveyPorts ports) {
        this.ports = ports;
        calls = ports.calls(PATIENCE_NANOS);
    }

    // ---- Asking ----

    /// @param then called once, never from inside the call
    public void begin(String table, Consumer<Discarded> then) {
        var survey = new Survey(then);
        ports.metadata().leaderless().of(table).ifPresent(placement -> {
            for (int i = 0; i < placement.partitions().size(); i++) {
                var partition = new PartitionId(placement.id(), i);
                Seating seating = placement.partitions().get(i);
                Stream.concat(seating.current().stream(), seating.next().stream())
                        .map(Seat::node)
                        .distinct()
                        .forEach(node ->
                                ask(survey, ports.metadata().shardOf(partition, node), partition, Optional.empty()));
            }
        });
        if (survey.open.isEmpty()) end(survey);
    }

    /// Asks one copy for its next part.
    private void ask(Survey survey, ShardId node, PartitionId partition, Optional<RowKey> from) {
        var call = calls.call(
                List.of(node),
                (_, id) ->
                        ports.send(node, new ControlMessage.DiscardsAsked(id.start(), id.number(), partition, from)));
        survey.open.add(call);
        call.onAnswer((_, told) -> {
            survey.discards.addAll(told.part().discards());
            survey.dropped.merge(partition, told.part().droppedCount(), Math::max);
            for (var other : survey.open) other.prolong(); // their answers may have queued behind this one
            if (told.part().next().isPresent())
                ask(survey, node, partition, told.part().next());
        });
        call.onEnd(silent -> {
            survey.silent.addAll(silent);
            survey.open.remove(call);
            if (survey.open.isEmpty()) end(survey);
        });
    }

    public void told(ShardId from, ControlMessage.DiscardsTold told) {
        calls.answered(from, new RequestId(told.start(), told.number()), told);
    }

    private void end(Survey survey) {
        List<DiscardedWrite> writes = Discard.merged(survey.discards).stream()
                .map(this::write)
                .sorted(Comparator.comparingLong(write -> write.lost().timeMillis()))
                .toList();
        long droppedCount =
                survey.dropped.values().stream().mapToLong(Long::longValue).sum();
        List<String> unheard = ports.names(survey.silent);
        ports.env().schedule(0, () -> survey.then.accept(new Discarded(writes, droppedCount, unheard)));
    }

    private DiscardedWrite write(Discard discard) {
        return new DiscardedWrite(CellRow.keyOf(discard.row()), side(discard.lost()), side(discard.kept()));
    }

    private DiscardedWrite.Side side(Latest cell) {
        return new DiscardedWrite.Side(
                cell.value(),
                ports.metadata().members().nameOf(cell.stamp().writer().node()),
                HybridTime.millis(cell.origin().time()));
    }

    // ---- Answering ----

    public void asked(ShardId from, ControlMessage.DiscardsAsked question) {
        Hosted hosted = ports.replicas().partitions().get(question.partition().code());
        if (!(hosted instanceof LeaderlessCopy copy)) return;
        copy.discards(
                question.from(),
                part -> ports.send(
                        from,
                        new ControlMessage.DiscardsTold(
                                question.start(), question.number(), question.partition(), part)));
    }
}
