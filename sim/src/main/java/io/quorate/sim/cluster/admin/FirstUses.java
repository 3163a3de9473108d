package io.quorate.sim.cluster.admin;

import io.quorate.core.control.PartitionState;
import io.quorate.core.control.Rearrangement;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.OnceTime;
import io.quorate.core.table.Preset;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import java.util.function.Predicate;

/// Requests that raise the feature level of an upgraded cluster for good, made after the storm. Checked: a request that
/// is refused, because a rival was faster or a node is away, leaves the level as it was. With all nodes there, a rewind
/// raises it.
final class FirstUses implements ClusterWorkload {
    static final String REFUSED = "a first use is refused";

    private static final String TABLE = "first";

    /// Time in which all nodes notice that one has ended, or has started.
    private static final long NOTICE_NANOS = 3_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Console console;
    private final ControlPlaneView<NodeProcess> view;

    FirstUses(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
        view = new ControlPlaneView<>(run.fleet());
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        useWhileNodeIsAway();
        if (view.newest().level() < FeatureLevel.NEWEST) finishUpgrade();
    }

    /// The command may be repeated.
    private void finishUpgrade() {
        run.runUntil(run.nowNanos() + NOTICE_NANOS);
        NodeProcess process = follower();
        for (int round = 0; round < 2; round++)
            ask(process, new Rearrangement.FinishUpgrade(), it -> it instanceof MemberRequests.Outcome.Begun);
        if (view.newest().level() < FeatureLevel.NEWEST) run.violate("the upgrade is not finished");
    }

    private void useWhileNodeIsAway() {
        int level = view.newest().level();
        if (level >= FeatureLevel.ERAS) return;
        run.count(REFUSED);
        run.runUntil(run.nowNanos() + NOTICE_NANOS); // the last restarts of the storm
        NodeProcess process = follower();
        if (level < FeatureLevel.KEPT_ROWS) createAgainstRival(process);
        SimNode<NodeProcess> away = run.fleet().nodes().stream()
                .filter(node -> !node.id().equals(process.self().node()))
                .toList()
                .getLast();
        away.kill();
        run.runUntil(run.nowNanos() + NOTICE_NANOS);
        if (level < FeatureLevel.USERS) changeUsers(process);
        rewind(process, it -> it instanceof MemberRequests.Outcome.Refused);
        if (view.newest().level() != level) run.violate("refused requests have raised the level from " + level);
        run.start(away);
        run.runUntil(run.nowNanos() + NOTICE_NANOS);
        rewind(process, it -> it instanceof MemberRequests.Outcome.Begun);
        if (view.newest().level() < FeatureLevel.ERAS) run.violate("a rewind has not raised the level");
    }

    /// A process that has to ask another one for the keys of `default`.
    private NodeProcess follower() {
        ProcessId leader = view.newest()
                .placements()
                .find(OneTable.id(0))
                .flatMap(PartitionState::leader)
                .orElseThrow();
        return run.fleet()
                .processes()
                .filter(process -> !process.self().equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /// The rival needs no level, and begins while keys are searched for the first request.
    private void createAgainstRival(NodeProcess process) {
        Runnable release = run.fleet()
                .network()
                .hold(message ->
                        message.to().equals(process.self().node()) && message.protocol() == WireMessage.Protocol.ROUTE);
        Table plain = Preset.STRONG.table(TABLE);
        var log = new Replication.Log(Ack.MAJORITY, ReadLevel.LINEARIZABLE, LeaderProof.CONFIRMED, new OnceTime(1));
        create(process, plain, it -> it instanceof TableCatalog.Outcome.Done);
        create(
                process,
                new Table(TABLE, log, Durability.FSYNC, plain.placement()),
                it -> it instanceof TableCatalog.Outcome.Refused);
        run.after(NOTICE_NANOS, release);
        console.awaitAnswers();
    }

    private void create(NodeProcess process, Table table, Predicate<TableCatalog.Outcome> expected) {
        console.<TableCatalog.Outcome>ask(
                process,
                (asked, then) -> asked.node().tables().define(new Definition.Created(table), then),
                outcome -> expect(expected, outcome));
    }

    private void changeUsers(NodeProcess process) {
        console.<UserRequests.Outcome>ask(
                process,
                (asked, then) ->
                        asked.node().users().ask(users -> new UserRequests.Plan.Make(users.rules(), false), then),
                outcome -> expect(it -> it instanceof UserRequests.Outcome.Refused, outcome));
    }

    private void rewind(NodeProcess process, Predicate<MemberRequests.Outcome> expected) {
        var wish = new Rearrangement.Rewind(
                HybridTime.eraMillis(process.shard().times().rewound()));
        ask(process, wish, expected);
    }

    private void ask(NodeProcess process, Rearrangement wish, Predicate<MemberRequests.Outcome> expected) {
        console.<MemberRequests.Outcome>ask(
                process, (asked, then) -> asked.node().members().ask(wish, then), outcome -> expect(expected, outcome));
        console.awaitAnswers();
    }

    private <O> void expect(Predicate<O> expected, O outcome) {
        if (!expected.test(outcome)) run.violate("a first use must not end as " + outcome);
    }
}
