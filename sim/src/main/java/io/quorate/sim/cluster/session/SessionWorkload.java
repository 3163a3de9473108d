package io.quorate.sim.cluster.session;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// [SessionClient]s, which read causally at any node.
public final class SessionWorkload implements ClusterWorkload {

    private static final long CREATE_NANOS_MAX = 15_000_000_000L;
    private static final long CUT_NANOS = 8_000_000_000L;
    private static final int CLIENTS = 4;
    private static final int TABLES_MAX = 4;

    /// The options of the table. Only under the first no acknowledged write is ever lost.
    private static final List<String> OPTIONS =
            List.of("AS causal", "AS causal ack=leader", "AS fast read=causal", "AS causal durability=buffered");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final SessionHistory history;
    private final List<SessionClient> clients = new ArrayList<>();
    private final NodeClient creator;
    private final Callers callers;
    private final String table;
    private final String options;

    private int tableCount;

    /// The node that is cut off while a table is created; null at other times.
    private @Nullable NodeId cutOff;

    /// @param table `default` if the cluster was founded with the options; else a table to create with them
    private SessionWorkload(ClusterRun<NodeProcess> run, String table, String options) {
        this.run = run;
        this.table = table;
        this.options = options;
        chance = run.chance().split();
        creator = new NodeClient(run);
        callers = new Callers(run);
        history =
                new SessionHistory(run::violate, isInDefault() ? "" : table + ":", !options.equals(OPTIONS.getFirst()));
        run.countOperations(history::operationCount);
    }

    /// Sessions in a table of their own, beside other workloads.
    ///
    /// @param mayLose false if keys move: not every node can tell a loss from before a move
    public SessionWorkload(ClusterRun<NodeProcess> run, boolean mayLose) {
        this(run, "causal", mayLose ? run.chance().oneOf(OPTIONS) : OPTIONS.getFirst());
    }

    /// A cluster for sessions alone. Table `default` has `read=causal`, and further tables are created in the storm.
    static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        var sessions = new SessionWorkload(run, TableName.DEFAULT, run.chance().oneOf(OPTIONS));
        Change.Formed founding = Draws.founding(run.chance(), Draws.nodeCount(run.chance()), 2, sessions.definition());
        return new NodeCluster(run, rules, founding, NodeCluster.Clocks.WRONG).with(sessions);
    }

    private Table definition() {
        return TableOptions.created(table, List.of(options.split(" ", -1)));
    }

    private boolean isInDefault() {
        return table.equals(TableName.DEFAULT);
    }

    @Override
    public void begin() {
        if (isInDefault()) {
            beginSessions();
            run.after(chance.between(0, CREATE_NANOS_MAX), this::createTable);
        } else {
            callers.create(table + " " + options, this::beginSessions);
        }
    }

    private void beginSessions() {
        for (int i = 0; i < CLIENTS; i++) clients.add(new SessionClient(run, history, clients, this::nextNode));
        clients.forEach(SessionClient::begin);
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
            if (definition().ack() != Ack.LEADER) history.addKey(name + ":k");
        };
        creator.ask(name, CREATE_NANOS_MAX, "TABLE CREATE " + name + " AS causal partition=one", then);
    }

    @Override
    public void rush() {
        clients.forEach(SessionClient::act);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        for (SessionClient client : clients) {
            if (!run.await(client::hasReadAll, PATIENCE_NANOS) && run.isClean()) {
                run.violate("a session cannot read its keys in the calm");
            }
        }
    }
}
