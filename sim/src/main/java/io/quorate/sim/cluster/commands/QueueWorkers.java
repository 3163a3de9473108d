package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Workers of a job queue, and its producer. Each keeps its connection, and has no time limit of its own.
///
/// A worker sends `BRPOP` with a timeout, and the next one after the reply. Each request must get a reply as long as
/// its node runs: else the worker stops for ever.
public final class QueueWorkers implements ClusterWorkload {
    /// Only these clients use it: others list the keys of theirs.
    private static final int DATABASE = 11;

    private static final int WORKER_COUNT = 2;
    private static final long PAUSE_NANOS_MAX = 600_000_000;
    private static final int WAIT_MILLIS_MAX = 1_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final String urgent;
    private final String usual;
    private final List<Asker> askers = new ArrayList<>();

    public QueueWorkers(ClusterRun<NodeProcess> run, Partitioning partitioning) {
        this.run = run;
        run.onEnd(this::ended);
        chance = run.chance().split();
        String tag = CommandClients.tagOf(partitioning, chance.below(partitioning.count()));
        urgent = tag + "urgent";
        usual = tag + "usual";
        for (int i = 0; i <= WORKER_COUNT; i++) askers.add(new Asker(i < WORKER_COUNT));
    }

    @Override
    public void begin() {
        askers.forEach(Asker::connect);
    }

    /// Learns that a process has ended, and with it its connections.
    private void ended(NodeProcess process) {
        for (Asker asker : askers) if (process.equals(asker.process)) asker.connectLater();
    }

    @Override
    public void check() {
        if (!run.await(() -> unanswered().isEmpty(), PATIENCE_NANOS))
            unanswered().ifPresent(run::violate);
    }

    /// Describes a request that has no reply yet; empty if there is none.
    private Optional<String> unanswered() {
        return askers.stream()
                .flatMap(asker -> Optional.ofNullable(asker.open).stream())
                .findFirst();
    }

    private final class Asker implements DefaultClient {
        private final boolean isWorker;
        private @Nullable NodeProcess process;
        private @Nullable Connection connection;
        /// Describes the request that has no reply yet; null if there is none.
        private @Nullable String open;

        Asker(boolean isWorker) {
            this.isWorker = isWorker;
        }

        void connectLater() {
            process = null;
            open = null;
            run.after(chance.between(0, PAUSE_NANOS_MAX), this::connect);
        }

        void connect() {
            if (!run.isOpen()) return;
            NodeProcess chosen = run.fleet().anyProcess(chance).orElse(null);
            if (chosen == null) {
                connectLater();
                return;
            }
            process = chosen;
            chosen.life().after(0, () -> {
                connection = chosen.connect(this, Connection.Kind.PLAIN);
                connection.select(DATABASE);
                ask();
            });
        }

        private void ask() {
            if (!run.isOpen() || process == null || connection == null) return;
            String[] words = isWorker
                    ? new String[] {"BRPOP", urgent, usual, Double.toString(chance.between(50, WAIT_MILLIS_MAX) / 1e3)}
                    : new String[] {"LPUSH", chance.oneIn(2) ? urgent : usual, "job"};
            open = String.join(" ", words) + ", sent at " + run.nowNanos() + " ns, has no reply";
            process.shard(connection).receive(connection, Exchange.request(words));
        }

        @Override
        public void reply(Reply reply) {
            if (open == null) run.violate("a client of a queue got a reply without a request: " + reply);
            open = null;
            boolean isAtOnce = isWorker && !(reply instanceof Reply.Error);
            if (process != null) process.life().after(isAtOnce ? 0 : chance.between(0, PAUSE_NANOS_MAX), this::ask);
        }
    }
}
