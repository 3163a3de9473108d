package io.quorate.core.node.diagnostics;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.table.TableFigures;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Collects the figures that the leaders of a table's partitions have measured of it.
public final class FigureSurvey {
    /// Time limit for the slowest node. Nodes that are not heard are not asked.
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /// Receives the collected figures.
    public interface Listener {
        /// @param unheard the nodes that have not answered
        void gathered(TableFigures figures, SortedSet<NodeId> unheard);
    }

    private final SurveyPorts ports;
    private final Predicate<NodeId> isAlive;
    private final PeerCalls<ControlMessage.FiguresTold> calls;
    private BiConsumer<String, TableFigures> further = (_, _) -> {};

    public FigureSurvey(SurveyPorts ports, Predicate<NodeId> isAlive) {
        this.ports = ports;
        this.isAlive = isAlive;
        calls = ports.calls(PATIENCE_NANOS);
    }

    // ---- Asking ----

    /// @param listener called once, never from inside the call
    public void begin(String table, Listener listener) {
        var unheard = new TreeSet<>(ports.metadata().members().present());
        List<NodeId> asked = unheard.stream().filter(isAlive).toList();
        asked.forEach(unheard::remove);
        var figures = new TableFigures();
        calls.call(
                        ports.metadata().shards().of(asked),
                        (node, id) -> ports.send(node, new ControlMessage.FiguresAsked(id.start(), id.number(), table)))
                .onAnswer((_, told) -> figures.add(told.figures()))
                .onEnd(silent -> {
                    silent.forEach(shard -> unheard.add(shard.node()));
                    listener.gathered(figures, unheard);
                });
    }

    public void told(ShardId from, ControlMessage.FiguresTold told) {
        calls.answered(from, new RequestId(told.start(), told.number()), told);
    }

    // ---- Answering ----

    /// Sets a source of figures beside the partitions.
    public void measureWith(BiConsumer<String, TableFigures> source) {
        further = source;
    }

    public void asked(ShardId from, ControlMessage.FiguresAsked question) {
        var figures = new TableFigures();
        ports.metadata()
                .tables()
                .find(question.table())
                .map(TableEntry::table)
                .flatMap(ports.metadata()::placementOf)
                .ifPresent(placement -> measure(placement, question.table(), figures));
        further.accept(question.table(), figures);
        ports.send(from, new ControlMessage.FiguresTold(question.start(), question.number(), figures));
    }

    private void measure(int placement, String table, TableFigures into) {
        ports.replicas().partitions().forEach((number, partition) -> {
            if (PartitionId.of(number).placement() != placement) return;
            partition.measured(table, into);
            Reign reign =
                    partition instanceof HostedReplica hosted ? hosted.replica().reign() : null;
            if (reign == null) return;
            for (NodeId follower : reign.assignment().replicas()) into.lags(reign.lagEntries(follower));
        });
    }
}
