package io.quorate.sim.cluster.admin;

import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;

/// `upgrade finish` after the storm. Checked: it raises the cluster, and may be repeated.
final class UpgradeEnd implements ClusterWorkload {
    /// Time in which all nodes notice the last restarts of the storm.
    private static final long NOTICE_NANOS = 3_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Console console;

    UpgradeEnd(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        if (run.metadata().isOutdated()) run.violate("the cluster is still outdated");
        if (run.metadata().isCurrent()) return;
        run.pass(NOTICE_NANOS);
        for (NodeProcess process : run.fleet().processes().limit(2).toList()) {
            console.<MemberRequests.Outcome>ask(
                    process,
                    (asked, then) -> asked.node().members().ask(new Rearrangement.FinishUpgrade(), then),
                    outcome -> {
                        if (!(outcome instanceof MemberRequests.Outcome.Begun))
                            run.violate("`upgrade finish` must not end as " + outcome);
                    });
            console.awaitAnswers();
        }
        if (!run.metadata().isCurrent()) run.violate("the upgrade is not finished");
    }
}
