package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.workload.Replies;
import io.quorate.tools.report.Figure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Scenarios of wrong clocks, and of time-outs.
final class Clocks {
    private static final int PAUSES = 3;

    private Clocks() {}

    static Seen lastWriteWins(Setup setup) {
        Stage stage = setup.stage("replication=quorum " + setup.option());
        stage.story().node(1).clocks().jump(setup.get(Knob.CLOCK_ERROR));
        stage.delay(1, setup.get(Knob.DELAY));
        stage.pass(SECOND);
        List<Answer> writes = new ArrayList<>();
        long lostCount = 0;
        for (int i = 0; i < setup.get(Knob.REQUESTS); i++) {
            writes.add(stage.insist(1, "SET t:" + i + " earlier"));
            stage.insist(2, "SET t:" + i + " later");
            if (!stage.insist(3, "AT all GET t:" + i).text().equals("later")) lostCount++;
        }
        return new Seen(lostCount > 0)
                .with("keys", writes.size())
                .with("keys with the earlier value", lostCount)
                .with("median write on the first node", Answer.median(writes));
    }

    static Seen commitWait(Setup setup) {
        Stage stage = setup.stage(setup.option());
        int fast = stage.leaderOf("t:first");
        String other = stage.keyLedBy(node -> node != fast);
        stage.story().node(fast).clocks().jump(setup.get(Knob.CLOCK_ERROR));
        stage.pass(SECOND);
        List<Answer> writes = new ArrayList<>();
        long invertedCount = 0;
        for (int i = 0; i < setup.get(Knob.REQUESTS); i++) {
            Answer earlier = stage.insist(fast, "WITHRECEIPT INCR t:first");
            Answer later = stage.insist(stage.leaderOf(other), "WITHRECEIPT INCR " + other);
            if (Replies.number(later.receipt("stamp")) <= Replies.number(earlier.receipt("stamp"))) invertedCount++;
            writes.add(earlier);
        }
        return new Seen(invertedCount > 0)
                .with("pairs of writes", writes.size())
                .with("pairs with stamps in the wrong order", invertedCount)
                .with("median write", Answer.median(writes));
    }

    static Seen failureDetector(Setup setup) {
        var stage = new Stage(
                setup.seed(), Collections.nCopies(PAUSES + 2, ""), 0, setup.hasRemedy() ? NodeConfig.DEFAULT : hasty());
        stage.create("partition=hash");
        int controller = stage.controller();
        List<Answer> writes = new ArrayList<>();
        long deposedCount = 0;
        for (int pause = 0; pause < PAUSES; pause++) {
            String key = stage.keyLedBy(node -> node != controller);
            int leader = stage.leaderOf(key);
            stage.story().node(leader).running().life().pauseUntil(stage.now() + setup.get(Knob.PAUSE));
            for (long until = stage.now() + setup.get(Knob.PAUSE) + SECOND;
                    stage.now() < until;
                    stage.pass(50 * MILLI)) {
                stage.send(controller, writes::add, "INCR " + key);
            }
            stage.awaitAnswers();
            if (stage.leaderOf(key) != leader) deposedCount++;
        }
        long outage = stage.failover(stage.keyLedBy(node -> node != controller));
        return new Seen(deposedCount > 0)
                .with("failovers without a failure", deposedCount)
                .with("writes", writes.size())
                .with("failed or uncertain", writes.size() - Answer.doneCount(writes))
                .with("longest write", Answer.longest(writes))
                .with("outage after the real failure", Figure.nanos(outage));
    }

    /// Suspects a node after one late heartbeat, and replaces it at once. No setting of a node does that.
    private static NodeConfig hasty() {
        NodeConfig usual = NodeConfig.DEFAULT;
        MembershipConfig detector = usual.membership();
        ControllerConfig controller = usual.controller();
        return new NodeConfig(
                new MembershipConfig(detector.heartbeatInterval(), 1, detector.windowSamples(), detector.helpers()),
                new ControllerConfig(
                        0,
                        controller.takeOverNanos(),
                        controller.steadyAfterNanos(),
                        controller.setChangesMax(),
                        controller.handOversMax()),
                usual.election(),
                usual.controlInterval(),
                usual.stuckAfter(),
                usual.leaseTerms());
    }
}
