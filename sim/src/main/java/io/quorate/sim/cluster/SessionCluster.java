package io.quorate.sim.cluster;

import io.quorate.core.command.Reply;
import io.quorate.core.control.Change;
import io.quorate.core.control.Founding;
import io.quorate.core.control.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A cluster with the real control plane, commands and routers, for [SessionClient]s. Table `default` has
/// `read=causal`. Further tables, with partitions of their own, are created during the storm.
final class SessionCluster implements ClusterRun.Scenario<TableProcess> {
    /// Longest time until the cluster serves, and each session reads, after the last fault.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;

    private static final long CREATE_NANOS_MAX = 15_000_000_000L;
    private static final long CUT_NANOS = 8_000_000_000L;
    private static final int CLIENTS = 4;
    private static final int TABLES_MAX = 4;

    /// The options of `default`. Only under the first no acknowledged write is ever lost.
    private static final List<String> OPTIONS =
            List.of("AS causal", "AS causal ack=leader", "AS fast read=causal", "AS causal durability=buffered");

    private final ClusterRun<TableProcess> run;
    private final Chance chance;
    private final Government<TableProcess> government;
    private final SessionHistory history;
    private final List<SessionClient> clients = new ArrayList<>();
    private final TableClient creator;

    /// Table `default`.
    private final Table usual;

    private int tableCount;

    /// The node that is cut off while a table is created; null at other times.
    private @Nullable NodeId cutOff;

    SessionCluster(ClusterRun<TableProcess> run, Rules rules) {
        this.run = run;
        chance = run.chance().split();
        government = new Government<>(run.fleet());
        creator = new TableClient(run);
        String options = chance.oneOf(OPTIONS);
        usual = TableOptions.created("default", List.of(options.split(" ", -1)));
        history = new SessionHistory(run::violate, !options.equals(OPTIONS.getFirst()));
        List<Newcomer> founders = new ArrayList<>();
        int nodeCount = Draws.nodeCount(chance);
        for (long id = 1; id <= nodeCount; id++) founders.add(ControlledProcess.newcomer(new NodeId(id), 1));
        Change.Formed founding = Founding.formed(chance.between(1, 1L << 60), new Partitioning(2), founders, usual);
        for (Newcomer founder : founders) {
            run.fleet().add(TableProcess.node(run, founder.process().node(), founding, rules, true, this::ended));
        }
        for (int i = 0; i < CLIENTS; i++) clients.add(new SessionClient(run, history, clients, this::nextNode));
    }

    private void ended(TableProcess process) {
        creator.ended(process);
        clients.forEach(client -> client.ended(process));
    }

    @Override
    public void begin() {
        clients.forEach(SessionClient::begin);
        run.after(chance.between(0, CREATE_NANOS_MAX), this::createTable);
    }

    private void createTable() {
        if (!run.isOpen() || tableCount == TABLES_MAX) return;
        run.after(CUT_NANOS + chance.between(0, CREATE_NANOS_MAX), this::createTable);
        // The node misses the new table and its own deposition, and clients go on asking it.
        cutOff = run.fleet().any(chance);
        run.fleet().cutOff(cutOff, true, true);
        run.after(CUT_NANOS, () -> {
            cutOff = null;
            run.fleet().network().healCuts();
        });
        run.after(CUT_NANOS / 3, this::askForTable);
    }

    /// The node for a client's next connection.
    private NodeId nextNode() {
        return cutOff != null && chance.oneIn(3) ? cutOff : run.fleet().any(chance);
    }

    private void askForTable() {
        if (!run.isOpen() || creator.isWaiting()) return;
        String name = "t" + ++tableCount;
        Consumer<Optional<Reply>> then = reply -> {
            if (!reply.equals(Optional.of(Reply.OK))) return;
            run.count("a table is created while sessions run");
            // A deposed leader that acknowledges alone may take the new table's keys for its own:
            // docs/guides/sessions.md.
            if (usual.ack() != Ack.LEADER) history.addKey(name + ":k");
        };
        creator.ask(name, CREATE_NANOS_MAX, then, "TABLE", "CREATE", name, "AS", "causal", "partition=one");
    }

    @Override
    public long operationCount() {
        return history.operationCount();
    }

    @Override
    public void rush() {
        clients.forEach(SessionClient::act);
    }

    @Override
    public Optional<SimNode<TableProcess>> usurp() {
        return government.usurp(run.trace());
    }

    @Override
    public long recoveryNanosMax() {
        return RECOVERY_NANOS_MAX;
    }

    @Override
    public boolean isServing() {
        return government.isServing();
    }

    @Override
    public void check() {
        for (SessionClient client : clients) {
            if (!run.await(client::hasReadAll, RECOVERY_NANOS_MAX) && run.isClean()) {
                run.violate("a session cannot read its keys in the calm");
            }
        }
    }

    @Override
    public Optional<String> verdict() {
        return Optional.empty();
    }
}
