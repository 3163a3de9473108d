package io.quorate.sim.cluster.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.Map;
import java.util.TreeMap;

/// Delays the background work of leaderless replicas until it meets other work: rows of a comparison arrive after a
/// round of forgetting, the answer to a probe after a change of the replica set, and the order to forget while a
/// process that has just started counts its rows.
public final class SlowRounds implements ClusterWorkload {
    /// Number of times that an order to forget is repeated after a start, one each millisecond.
    private static final int REPEAT_COUNT = 20;

    private final ClusterRun<?> run;
    private final Chance chance;
    private final SimNetwork network;
    private final long delayNanosMax;

    /// The last order to forget that each node was sent.
    private final Map<NodeId, WireMessage> orders = new TreeMap<>();

    /// @param config the delays end before a question is given up
    public SlowRounds(ClusterRun<?> run, QuorumConfig config) {
        this.run = run;
        chance = run.chance().split();
        network = run.fleet().network();
        delayNanosMax = config.answerTime().toNanos();
    }

    @Override
    public void begin() {
        network.watch(this::sent);
        run.onStart(process -> {
            WireMessage order = orders.get(process.self().node());
            if (order == null || !run.isOpen()) return;
            for (int i = 0; i < REPEAT_COUNT; i++) run.after(i * 1_000_000L, () -> network.replay(order));
        });
    }

    private void sent(WireMessage message) {
        if (!run.isOpen() || !(message.inQuorum() instanceof QuorumMessage.Question question)) return;
        switch (question.ask()) {
            case QuorumMessage.Ask.Forget _ -> orders.put(message.to(), message);
            case QuorumMessage.Ask.Has _ -> delayAnswer(message, question.id());
            case QuorumMessage.Ask.Rows _ -> {
                if (chance.oneIn(4)) delayAnswer(message, question.id());
            }
            default -> {}
        }
    }

    private void delayAnswer(WireMessage asked, long id) {
        Runnable release = network.hold(message -> message.to().equals(asked.from())
                && message.from().equals(asked.to())
                && message.inQuorum() instanceof QuorumMessage.Answer answer
                && answer.id() == id);
        run.after(chance.between(0, delayNanosMax), release);
    }
}
