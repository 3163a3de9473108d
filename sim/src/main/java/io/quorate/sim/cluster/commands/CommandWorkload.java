package io.quorate.sim.cluster.commands;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.check.ReplayedRows;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.node.NodeProcess;

/// [CommandClients] under the real control plane: commands of all types, transactions, watches and scripts.
public final class CommandWorkload implements ClusterWorkload {
    /// These clients list the keys of their databases, so they leave database 0 to other workloads.
    private static final int DATABASE = 5;

    private final ClusterRun<NodeProcess> run;
    private final CommandClients clients;

    /// The newest metadata that any process has had, by which it may have forwarded a request.
    private Metadata newest = Metadata.EMPTY;

    public CommandWorkload(ClusterRun<NodeProcess> run, Partitioning partitioning) {
        this.run = run;
        clients = new CommandClients(run, partitioning, Connection.Kind.PLAIN, DATABASE);
        run.onEnd(this::learnFrom);
        run.onCommit((id, entry) -> {
            if (ReplayedRows.isOfMove(id, entry)) clients.moved();
        });
        run.onServing((id, assignment) -> {
            run.fleet().processes().forEach(this::learnFrom);
            if (hasMoved()) clients.moved();
            if (hasMoved() || id.number() >= partitioning.count() || !id.equals(OneTable.id(id.number()))) return;
            clients.served(
                    id.number(),
                    assignment.epoch(),
                    newest.placements().find(id).orElseThrow().epoch());
        });
    }

    /// True once keys of `default` have moved. A new leader then says nothing about earlier requests.
    private boolean hasMoved() {
        Placements all = newest.placements();
        return all.shareOf(OneTable.id(0)).isEmpty()
                || all.byId().firstEntry().getValue().spans().shares().stream().anyMatch(share -> share.version() > 0);
    }

    private void learnFrom(NodeProcess process) {
        if (process.node().metadata().index() > newest.index())
            newest = process.node().metadata();
    }

    @Override
    public void begin() {
        clients.act(1_000_000_000);
    }

    @Override
    public void rush() {
        clients.act(10_000_000);
    }

    @Override
    public void check() {
        clients.readAll(_ -> run.fleet().any(run.chance()), PATIENCE_NANOS);
        if (run.isClean()) clients.verdict().ifPresent(run::violate);
    }
}
