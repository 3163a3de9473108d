package io.quorate.sim.cluster.harness;

import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.machine.SimDisk;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import java.util.List;

/// Injects faults at random times, several at once.
///
/// @param <P> the processes of the nodes
final class Nemesis<P extends SimProcess> {
    private final ClusterRun<P> run;
    private final ClusterRun.Scenario<P> scenario;
    private final Chance chance;
    private final VirtualTime time;
    private final Trace trace;
    private final long meanPauseNanos;
    /// True if nodes lose power in this run. Without that, buffered writes must survive, too.
    private final boolean takesPower;

    private int faultCount;

    Nemesis(ClusterRun<P> run, ClusterRun.Scenario<P> scenario, Chance chance) {
        this.run = run;
        this.scenario = scenario;
        this.chance = chance;
        time = run.time();
        trace = run.trace();
        meanPauseNanos = chance.between(500_000_000, 5_000_000_000L);
        takesPower = !chance.oneIn(5);
    }

    int faultCount() {
        return faultCount;
    }

    void begin() {
        time.after(chance.between(0, 2 * meanPauseNanos), this::next);
    }

    private void next() {
        if (!run.isOpen()) return;
        faultCount++;
        fault();
        time.after(chance.between(0, 2 * meanPauseNanos), this::next);
    }

    private void fault() {
        SimNode<P> node = chance.oneOf(nodes());
        SimDisk disk = node.machine().drive(faultCount).disk();
        switch (chance.below(26)) {
            case 0 -> down(node, false, "a process is killed");
            case 1, 2 -> whenBusy(node, () -> down(node, takesPower, "the power of a node goes"));
            case 3, 14 -> {
                trace.count("the power of all nodes goes");
                rush();
                time.after(
                        chance.between(0, 30_000_000),
                        () -> whenBusy(node, () -> nodes().forEach(each -> down(each, takesPower, "with all others"))));
            }
            case 15 -> {
                rush();
                time.after(chance.between(0, 30_000_000), () -> isolate(node, true, true, "a node is cut off"));
            }
            case 16, 17 -> usurp();
            case 18 -> {
                trace.count("a wall clock jumps");
                node.clocks().setWall();
            }
            case 19 -> {
                trace.count("a clock runs at another speed");
                node.clocks().changeSpeed();
            }
            case 20, 21 -> {
                scenario.outliveLease();
                healLater();
            }
            case 4 -> {
                down(node, takesPower, "a node goes down again and again");
                for (int i = 1; i <= 3; i++) {
                    time.after(i * chance.between(1_000_000, 100_000_000), () -> {
                        run.start(node);
                        time.after(
                                chance.between(0, 10_000_000),
                                () -> down(node, takesPower && chance.oneIn(2), "down soon after its start"));
                    });
                }
            }
            case 5 -> {
                trace.count("a process stands still");
                node.life()
                        .ifPresent(
                                life -> life.pauseUntil(time.nowNanos() + chance.between(100_000_000, 5_000_000_000L)));
            }
            case 6 -> isolate(node, true, true, "a node is cut off");
            case 7 -> {
                boolean isDeaf = chance.oneIn(2);
                isolate(node, isDeaf, !isDeaf, "a node is cut off one way");
            }
            case 8 -> {
                trace.count("a link is cut one way");
                run.fleet().network().cut(node.id(), chance.oneOf(nodes()).id());
                healLater();
            }
            case 9 -> bridge(node);
            case 10 -> {
                trace.count("the network is bad");
                run.fleet()
                        .network()
                        .disturb(chance.oneIn(2) ? 0.1 : 0.01, chance.oneIn(2) ? 0.1 : 0, chance.oneIn(2) ? 0.2 : 0.02);
                time.after(
                        chance.between(500_000_000, 10_000_000_000L),
                        () -> run.fleet().network().disturb(0, 0, 0));
            }
            case 11 -> {
                if (takesPower) disk.setForgetful();
                disk.failNextSync();
            }
            case 12 -> disk.failNextWrite();
            case 23, 24, 25 -> holdKind();
            case 22 -> {
                trace.count("a disk is full");
                disk.setFull(true);
                time.after(chance.between(100_000_000, 5_000_000_000L), () -> disk.setFull(false));
            }
            default -> {
                trace.count("a disk is slow");
                disk.slowUntil(time.nowNanos() + chance.between(100_000_000, 3_000_000_000L));
            }
        }
    }

    /// Holds back one kind of message, to one node or to all, until its round has probably been given up.
    private void holdKind() {
        SimNetwork network = run.fleet().network();
        List<WireMessage> kinds = network.newestMessages();
        if (kinds.isEmpty()) return;
        trace.count("a kind of message is held back");
        WireMessage like = chance.oneOf(kinds);
        boolean isToAll = chance.oneIn(2);
        Runnable release = network.hold(message -> message.protocol() == like.protocol()
                && message.kind() == like.kind()
                && (isToAll || message.to().equals(like.to())));
        time.after(chance.between(200_000_000, 5_000_000_000L), release);
    }

    private void rush() {
        if (chance.oneIn(2))
            nodes().forEach(each ->
                    each.machine().disks().forEach(its -> its.slowUntil(time.nowNanos() + 100_000_000)));
        scenario.rush();
    }

    /// Unseats a leader that does not hear of it; in half of the cases nodes then forget their promise to the new
    /// leader.
    private void usurp() {
        boolean isForgotten = chance.oneIn(2);
        if (isForgotten)
            nodes().forEach(each ->
                    each.machine().disks().forEach(its -> its.slowUntil(time.nowNanos() + 200_000_000)));
        scenario.usurp().ifPresent(leader -> {
            healLater();
            if (!isForgotten) return;
            for (SimNode<P> each : nodes()) {
                if (each.equals(leader) || chance.oneIn(3)) continue;
                time.after(
                        chance.between(2_000_000, 60_000_000),
                        () -> down(each, takesPower, "the power goes while promises are made"));
            }
        });
    }

    /// Waits up to 200 ms until a write or a sync is under way, where a crash does most harm.
    private void whenBusy(SimNode<P> node, Runnable action) {
        whenBusy(node, action, 200);
    }

    private void whenBusy(SimNode<P> node, Runnable action, int looks) {
        if (looks == 0 || isBusy(node)) action.run();
        else time.after(1_000_000, () -> whenBusy(node, action, looks - 1));
    }

    private static boolean isBusy(SimNode<?> node) {
        return node.machine().disks().stream().anyMatch(SimDisk::isBusy);
    }

    private void down(SimNode<P> node, boolean losesPower, String how) {
        if (!node.isUp() || !run.isOpen()) return;
        trace.count(how);
        if (isBusy(node)) trace.count("down in the middle of a write");
        if (losesPower) run.losePower(node);
        else node.kill();
        run.startLater(node);
    }

    private void isolate(SimNode<P> node, boolean isDeaf, boolean isMute, String how) {
        trace.count(how);
        // As a firewall does that resets the connections of a node: one other takes its process for ended.
        SimNode<P> misled = nodes().get(faultCount % nodes().size());
        if (!misled.equals(node)) misled.process().ifPresent(process -> process.ended(node.incarnation()));
        run.fleet().cutOff(node.id(), isDeaf, isMute);
        healLater();
    }

    /// Splits the cluster into two halves that only one node can reach both of.
    private void bridge(SimNode<P> bridge) {
        trace.count("two halves with a bridge");
        for (SimNode<P> one : nodes()) {
            for (SimNode<P> other : nodes()) {
                boolean isBridged = one.equals(bridge) || other.equals(bridge);
                if (!isBridged && one.id().value() % 2 != other.id().value() % 2)
                    run.fleet().network().cut(one.id(), other.id());
            }
        }
        healLater();
    }

    private List<SimNode<P>> nodes() {
        return run.fleet().nodes();
    }

    private void healLater() {
        time.after(chance.between(200_000_000, 6_000_000_000L), run.fleet().network()::healCuts);
    }
}
