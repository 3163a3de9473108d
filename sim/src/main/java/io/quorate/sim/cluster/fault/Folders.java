package io.quorate.sim.cluster.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.control.AssignedProcess;
import io.quorate.sim.cluster.control.SimAuthority;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.run.Chance;

/// Makes nodes lose their folders, with all promises in them, while a majority of the disks of each replica set is
/// left. The folder is lost by accident, or is deleted because a flipped bit keeps the node from starting. The node
/// returns with a new identity.
///
/// @param <P> the processes of the nodes, whose leaders a [SimAuthority] names
public final class Folders<P extends AssignedProcess> {
    /// Longest time until the next folder is lost.
    private static final long PAUSE_NANOS_MAX = 40_000_000_000L;
    /// Distance between the identities of one node, and so the most nodes at the start of a run.
    private static final int IDENTITIES = 16;

    private final ClusterRun<P> run;
    private final SimAuthority<P> authority;
    private final Rules rules;
    private final Chance chance;

    public Folders(ClusterRun<P> run, SimAuthority<P> authority, Rules rules) {
        this.run = run;
        this.authority = authority;
        this.rules = rules;
        chance = run.chance().split();
    }

    public void begin() {
        run.after(chance.between(0, PAUSE_NANOS_MAX), this::harm);
    }

    private void harm() {
        if (!run.isOpen()) return;
        begin();
        SimNode<P> node = chance.oneOf(run.fleet().nodes());
        if (!node.isUp() || !authority.isDispensable(node.id())) return;
        if (chance.oneIn(2) || run.rots(node, rules, chance)) lose(node);
        run.startLater(node);
    }

    private void lose(SimNode<P> node) {
        run.count("a folder is lost");
        node.loseFolder();
        if (rules.hold(Rule.LOST_FOLDER_IS_NEW_NODE))
            node.become(new NodeId(node.id().value() + IDENTITIES));
    }
}
