package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Election;
import io.quorate.core.log.ElectionConfig;
import io.quorate.core.log.Message;
import io.quorate.core.log.Reign;
import io.quorate.core.log.SetRefusal;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// The partition that elects its own leader, and the source of changes to its voters. Any node that leads, or believes
/// so, is asked for such changes at any time.
final class SimVote {
    private static final long LOOK_NANOS = 100_000_000;
    private static final int VOTERS_MIN = 2;

    private final int partition;
    private final ClusterRun<ReplicaProcess> run;
    private final Fleet<ReplicaProcess> fleet;
    private final Chance chance;
    private final List<NodeId> founders;
    private final ElectionConfig config;
    /// Mean number of looks until the voters change.
    private final int whim;
    /// See [Voting#givesWay()].
    private final boolean givesWay;

    /// The end of the delay for the candidate whose votes are held back, if there is one.
    private final Map<NodeId, Runnable> delayed = new TreeMap<>();

    private boolean isCalm;

    /// @param run the run, whose nodes are added later
    /// @param everybody the identities of all nodes
    SimVote(int partition, ClusterRun<ReplicaProcess> run, List<NodeId> everybody) {
        this.partition = partition;
        this.run = run;
        fleet = run.fleet();
        chance = run.chance().split();
        founders = new ArrayList<>(everybody);
        while (founders.size() > 3) founders.remove(chance.below(founders.size()));
        long timeoutMillis = chance.between(150, 1_500);
        config = new ElectionConfig(
                Duration.ofMillis(timeoutMillis), Duration.ofMillis(chance.between(20, timeoutMillis / 3)));
        whim = (int) chance.between(5, 100);
        // Not from the chance of the rest: known seeds keep their runs.
        givesWay = new Chance(timeoutMillis).oneIn(2);
    }

    /// A node's part in the vote.
    Voting voting(List<NodeId> everybody) {
        return new Voting(partition, founders, everybody, config, new SplittableRandom(chance.next()), givesWay);
    }

    void begin() {
        fleet.network().watch(message -> {
            if (isCalm || message.protocol() != WireMessage.Protocol.LOG || message.partition() != partition) return;
            Message content = message.inLog(partition);
            if (content instanceof Message.Fence && delayed.isEmpty() && chance.oneIn(5)) delayVotes(message.from());
            Runnable release = content instanceof Message.PreVote ? delayed.remove(message.from()) : null;
            if (release != null) release.run();
        });
        run.after(LOOK_NANOS, this::look);
    }

    /// Holds the votes for a candidate back until it asks for consent again. The consent then arrives while it leads.
    private void delayVotes(NodeId candidate) {
        Runnable votes = fleet.network()
                .hold(message ->
                        message.to().equals(candidate) && message.inLog(partition) instanceof Message.Promised);
        Runnable consents = fleet.network()
                .hold(message ->
                        message.to().equals(candidate) && message.inLog(partition) instanceof Message.PreVoted);
        Runnable release = () -> {
            delayed.remove(candidate);
            votes.run();
            run.after(LOOK_NANOS, consents);
        };
        delayed.put(candidate, release);
        run.after(3 * config.timeout().toNanos(), release);
    }

    void calm() {
        isCalm = true;
    }

    /// True if the leader of the newest epoch serves.
    boolean isServing() {
        long newest = 0;
        long serving = 0;
        for (ReplicaProcess process : fleet.processes().toList()) {
            Reign reign = process.partition(partition).replica().reign();
            newest = Math.max(newest, process.partition(partition).replica().promised());
            if (reign != null && reign.isServing()) serving = Math.max(serving, reign.epoch());
        }
        return serving > 0 && serving == newest;
    }

    /// The violation if nodes still disagree about the voters at rest; empty if there is none.
    Optional<String> violation() {
        Set<String> voters = new TreeSet<>();
        fleet.processes().forEach(process -> {
            Election election = process.partition(partition).election();
            if (election != null) voters.add(election.voters().toString());
        });
        return voters.size() <= 1
                ? Optional.empty()
                : Optional.of("partition " + partition + ": L2: nodes disagree about the voters: " + voters);
    }

    private void look() {
        if (isCalm) return;
        if (chance.oneIn(whim)) fleet.processes().forEach(this::change);
        if (chance.oneIn(2 * whim)) fleet.process(fleet.any(chance)).ifPresent(this::changeUnheard);
        fleet.processes()
                .filter(process -> isOpening(process) || chance.oneIn(whim))
                .forEach(this::changeWrongly);
        run.after(LOOK_NANOS, this::look);
    }

    private boolean isOpening(ReplicaProcess process) {
        Reign reign = process.replica(partition).reign();
        return reign != null && !reign.isServing();
    }

    /// Asks for a change that must be refused: the node does not serve as leader, or the set is no single step.
    private void changeWrongly(ReplicaProcess process) {
        process.life().after(0, () -> {
            List<NodeId> voters = Objects.requireNonNull(
                            process.partition(partition).election())
                    .voters();
            List<NodeId> repeated = new ArrayList<>(changed(voters));
            repeated.add(repeated.getFirst());
            List<NodeId> next = process.isServing(partition)
                    ? chance.oneOf(List.of(List.of(), voters, repeated, changed(changed(voters))))
                    : changed(voters);
            if (process.changeVoters(partition, next).isEmpty()) {
                run.violate(process.self() + " changes the voters from " + voters + " to " + next);
            }
        });
    }

    /// Asks a leader for another set of voters, and sometimes for another before the first is committed.
    private void change(ReplicaProcess process) {
        process.life().after(0, () -> {
            for (int i = chance.oneIn(3) ? 2 : 1; i > 0; i--) {
                Election election = process.partition(partition).election();
                if (election == null || !election.isLeading()) return;
                Optional<SetRefusal> refusal = process.changeVoters(partition, changed(election.voters()));
                run.count(refusal.map(why -> "set change refused: " + why).orElse("set change"));
            }
        });
    }

    /// Lets a leader add voters one after the other without waiting, and cuts all of them off from the other nodes.
    private void changeUnheard(ReplicaProcess process) {
        process.life().after(0, () -> {
            Election election = process.partition(partition).election();
            if (election == null || !election.isLeading()) return;
            run.count("set change unheard of");
            List<NodeId> hearing = new ArrayList<>(List.of(process.self().node()));
            for (NodeId other : fleet.ids()) {
                if (election.voters().contains(other)) continue;
                hearing.add(other);
                List<NodeId> next = new ArrayList<>(election.voters());
                next.add(other);
                process.changeVoters(partition, next);
            }
            for (NodeId one : hearing) {
                for (NodeId other : fleet.ids()) if (!hearing.contains(other)) fleet.cutLink(one, other);
            }
            run.after(chance.between(500_000_000, 6_000_000_000L), fleet.network()::healCuts);
        });
    }

    private List<NodeId> changed(List<NodeId> voters) {
        List<NodeId> next = new ArrayList<>(voters);
        List<NodeId> others = new ArrayList<>(fleet.ids());
        others.removeAll(voters);
        boolean mayShrink = voters.size() > VOTERS_MIN;
        if (!others.isEmpty() && (!mayShrink || chance.oneIn(2))) next.add(chance.oneOf(others));
        else if (mayShrink) next.remove(chance.below(next.size()));
        return next;
    }
}
