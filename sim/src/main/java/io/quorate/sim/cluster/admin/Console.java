package io.quorate.sim.cluster.admin;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Message;
import io.quorate.core.rule.Fault;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The operators' way to the nodes. Checked: a process that keeps running answers each request, and only once.
public final class Console implements ClusterWorkload {
    /// Longer than a node waits for a change of members or users.
    private static final long DELAY_NANOS_MAX = 15_000_000_000L;

    private static final long SNAPSHOT_NANOS = 500_000_000;
    private static final long LOOK_NANOS = 2_000_000;

    /// A request of a process.
    interface Request<O> {
        void send(NodeProcess process, Consumer<O> then);
    }

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    /// The processes that owe an answer, by the number of the request.
    private final Map<Long, NodeProcess> open = new TreeMap<>();

    private long count;

    public Console(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        run.countOperations(() -> count);
    }

    /// Acts again and again while the storm lasts, each time at any node that lets clients in.
    void repeat(long thinkNanosMax, Consumer<NodeProcess> act) {
        run.repeat(() -> chance.between(1, thinkNanosMax), () -> any().ifPresent(act.andThen(this::delaySeldom)));
    }

    private void delaySeldom(NodeProcess process) {
        if (!chance.oneIn(25)) return;
        run.count("a node misses the metadata while its request is decided");
        hideMetadata(process.self().node(), chance.between(0, DELAY_NANOS_MAX));
    }

    /// Holds the log of `system` back from a node for a while. Then the node gets a snapshot, in most cases.
    void hideMetadata(NodeId node, long nanos) {
        int system = PartitionId.SYSTEM.code();
        SimNetwork network = run.fleet().network();
        Runnable releaseEntries =
                network.hold(message -> message.to().equals(node) && message.inLog(system) instanceof Message.Append);
        Runnable releaseOthers = network.hold(message -> message.to().equals(node)
                && message.protocol() == WireMessage.Protocol.LOG
                && message.partition() == system);
        run.after(nanos, () -> {
            releaseOthers.run();
            if (chance.oneIn(4)) releaseEntries.run();
            else run.faults().force(Fault.NEEDLESS_SNAPSHOT);
        });
        run.after(nanos + SNAPSHOT_NANOS, () -> {
            run.faults().release(Fault.NEEDLESS_SNAPSHOT);
            releaseEntries.run();
        });
    }

    /// Runs a task as soon as a condition holds, unless the storm is over or some time has passed by then.
    void when(BooleanSupplier isSo, long nanosMax, Runnable task) {
        if (!run.isOpen() || nanosMax < 0) return;
        if (isSo.getAsBoolean()) task.run();
        else run.after(LOOK_NANOS, () -> when(isSo, nanosMax - LOOK_NANOS, task));
    }

    /// The process of any node; empty if that node is down, or lets no clients in.
    Optional<NodeProcess> any() {
        return run.fleet().anyProcess(chance).filter(NodeProcess::admitsClients);
    }

    /// @param then takes the answer; not called if the process ends first
    <O> void ask(NodeProcess process, Request<O> request, Consumer<O> then) {
        long number = ++count;
        open.put(number, process);
        process.life()
                .after(
                        0,
                        () -> request.send(process, outcome -> {
                            if (open.remove(number) == null) run.violate("a second answer: " + outcome);
                            then.accept(outcome);
                        }));
    }

    /// Lets time pass until all requests are answered.
    void awaitAnswers() {
        BooleanSupplier isIdle =
                () -> open.values().stream().allMatch(process -> process.life().hasEnded());
        run.expect(isIdle, "a request of an operator is not answered");
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        awaitAnswers();
    }
}
