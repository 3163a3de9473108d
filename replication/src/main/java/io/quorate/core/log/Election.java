package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Leader election for a partition whose epochs no control plane hands out: `system`.
///
/// To win an epoch is to take it over: the promises that [Takeover] gathers are the votes. Any voter can win, since it
/// fetches the entries that its log lacks. This class decides who stands, and when: a voter that has not heard from a
/// leader for a while asks the others whether they miss their leader too (the pre-vote). With a majority's consent it
/// stands for the epoch after the newest that they have promised. A leader sends heartbeats, and steps down when no
/// majority answers.
///
/// All messages and ticks for the [Replica] pass through this class. Clocks only decide when something is tried: any
/// `nowNanos` is safe, as long as it is monotonic.
///
/// @see <a href="https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf">Ongaro 2014, sections 3.4, 6.2
///     and 9.6</a>
public final class Election {
    /// Time for which a leader with a full disk stays, to decide the hand-overs of its node's other partitions.
    private static final long FULL_LEAD_NANOS = 3_000_000_000L;

    private final NodeId self;
    private final Replica replica;
    private final Candidate candidate;
    private final Peers peers;
    private final ElectionConfig config;
    private final RandomGenerator random;
    private final Rules rules;

    /// When this node last heard from a leader, or promised an epoch to a candidate.
    private long heardNanos;
    /// True if the leader's process has ended, and nobody has stood for election since.
    private boolean isLeaderGone;
    /// Start of the current wait for a leader; its length, `patienceNanos`, is drawn anew each time.
    private long patientSinceNanos;

    private long patienceNanos;

    /// Number of this node's newest pre-vote.
    private long round;
    /// Voters that have consented in the current pre-vote; empty when none is under way.
    private final Set<NodeId> consents = new TreeSet<>();
    /// Newest epoch that other nodes are known to have promised; to stand for an older one would be futile.
    private long newestHeard;

    /// The reign that the fields below describe, by its epoch; 0 before the first.
    private long reignEpoch;
    /// When each node last answered in that reign; `reignSinceNanos` counts for a node that has not answered.
    private final Map<NodeId, Long> answered = new TreeMap<>();
    private long reignSinceNanos;
    /// When the last heartbeat was sent.
    private long saidNanos;

    /// The last tick at which this node had no reason to [abstain][#abstains()].
    private long willingNanos;

    /// @param self the node of `replica`
    /// @param replica a recovered replica that votes ([Replica#voting]); only this class passes messages and ticks
    ///     to it
    /// @param random draws the time-outs
    /// @param nowNanos a monotonic clock
    public Election(
            NodeId self,
            Replica replica,
            Peers peers,
            ElectionConfig config,
            RandomGenerator random,
            Rules rules,
            long nowNanos) {
        this.self = self;
        this.replica = replica;
        candidate = replica.candidate();
        this.peers = peers;
        this.config = config;
        this.random = random;
        this.rules = rules;
        // A node that has just started may not have heard from the current leader yet.
        hear(nowNanos);
    }

    // ---- Queries and membership ----

    /// True if this node leads, even if it does not serve yet.
    public boolean isLeading() {
        return replica.reign() != null;
    }

    /// The leader, as far as this node knows.
    public Optional<NodeId> leader() {
        return replica.leader().filter(node -> isLeading() || !node.equals(self));
    }

    /// The voters, as named by this node's log.
    public List<NodeId> voters() {
        return candidate.voters();
    }

    /// Sets the nodes that receive the log, voters or not. Every node is told, since any may come to lead.
    public void setLearners(List<NodeId> nodes) {
        candidate.follow(nodes);
    }

    /// Changes the voters, by adding or removing one node.
    ///
    /// @return the reason of a refusal; if empty, the change is under way, and may still be lost until it is
    ///     committed
    public Optional<SetRefusal> changeVoters(List<NodeId> voters) {
        return candidate.change(voters);
    }

    // ---- Messages and time ----

    /// Takes a message from another node.
    public Reception receive(NodeId from, Message message, long nowNanos) {
        long promisedBefore = replica.promised();
        Reception reception = replica.receive(from, message);
        switch (message) {
            case Message.PreVote ask -> consent(from, ask, nowNanos);
            case Message.PreVoted answer -> consented(from, answer, nowNanos);
            case Message.Append append -> {
                if (append.epoch() == replica.promised()) hear(nowNanos);
            }
            case Message.Fence _ -> {
                if (replica.promised() > promisedBefore) hear(nowNanos);
            }
            case Message.Tail _, Message.Chunk _ -> {
                // A takeover that makes progress is not abandoned.
                if (replica.isTakingOver()) patientSinceNanos = nowNanos;
            }
            case Message.Accepted answer -> answered(from, answer.epoch(), nowNanos);
            case Message.Mismatched answer -> answered(from, answer.epoch(), nowNanos);
            case Message.Refused(long _, long newer) -> newestHeard = Math.max(newestHeard, newer);
            case Message.Fetch(long epoch, SnapshotId _, byte[] _) -> answered(from, epoch, nowNanos);
            case Message.Promised _,
                    Message.Pull _,
                    Message.Offer _,
                    Message.LeaseGivenUp _,
                    Message.Delegate _,
                    Message.Awaits _ -> {}
        }
        return reception == Reception.NO_VOTE ? Reception.TAKEN : reception;
    }

    /// Sends heartbeats and stands for election when due; to be called several times per heartbeat interval.
    public void tick(long nowNanos) {
        replica.tick();
        if (!abstains()) willingNanos = nowNanos;
        Reign reign = replica.reign();
        if (reign != null) lead(reign, nowNanos);
        else if (nowNanos - patientSinceNanos >= patienceNanos) canvass(nowNanos);
    }

    /// The process of a node has ended, and nobody hears it. If it led, there is nothing to wait for.
    public void ended(NodeId node, long nowNanos) {
        if (isLeading() || !replica.leader().equals(Optional.of(node))) return;
        heardNanos = nowNanos - timeoutNanos();
        isLeaderGone = true;
        patientSinceNanos = nowNanos;
        patienceNanos = random.nextLong(0, config.heartbeatNanos());
    }

    private long timeoutNanos() {
        return config.timeoutNanos() + slackNanos();
    }

    /// The time that a pre-vote and a vote spend on distant links.
    private long slackNanos() {
        return 2 * voters().stream().mapToLong(peers.distances()::nanosTo).max().orElse(0);
    }

    private void hear(long nowNanos) {
        isLeaderGone = false;
        heardNanos = nowNanos;
        bePatient(nowNanos);
    }

    private void bePatient(long nowNanos) {
        patientSinceNanos = nowNanos;
        // The others may not know yet that the leader is gone: they are asked again soon.
        long least = isLeaderGone ? config.heartbeatNanos() + slackNanos() : timeoutNanos();
        patienceNanos = random.nextLong(least, 2 * least);
        consents.clear();
    }

    // ---- Candidacy ----

    /// Asks the other voters whether they miss their leader too.
    private void canvass(long nowNanos) {
        bePatient(nowNanos);
        if (!voters().contains(self) || abstains()) return;
        round++;
        consents.add(self);
        for (NodeId voter : voters()) {
            if (!voter.equals(self)) peers.send(voter, new Message.PreVote(replica.promised(), round));
        }
        standWithConsent(nowNanos);
    }

    /// Consents only if this node misses its leader too: a live leader must not be unseated, however long the
    /// asking node was cut off.
    private void consent(NodeId from, Message.PreVote ask, long nowNanos) {
        if (isLeading() || nowNanos - heardNanos < timeoutNanos()) return;
        peers.send(from, new Message.PreVoted(ask.epoch(), ask.round(), replica.promised()));
        // Two voters that ask each other at once would split the vote: the one with the higher number gives way.
        if (from.compareTo(self) < 0 && rules.hold(Rule.HIGHER_VOTER_GIVES_WAY)) consents.clear();
    }

    private void consented(NodeId from, Message.PreVoted answer, long nowNanos) {
        boolean isAsking = !consents.isEmpty() && answer.round() == round && voters().contains(from);
        if (!isAsking || isLeading()) return;
        consents.add(from);
        newestHeard = Math.max(newestHeard, answer.promised());
        standWithConsent(nowNanos);
    }

    private void standWithConsent(long nowNanos) {
        boolean isWanted = consents.size() >= majority() || !rules.hold(Rule.PRE_VOTE_BEFORE_EPOCH);
        if (!isWanted) return;
        // The first vote after a leader's end is the most likely to split, so it has a short time-out. Later votes
        // have the usual time-out: on a slow network a short one would split them all.
        bePatient(nowNanos);
        isLeaderGone = false;
        candidate.stand(Math.max(replica.promised(), newestHeard) + 1);
    }

    /// True if this node's disk is full, and a majority of the voters has room.
    private boolean abstains() {
        return peers.diskOf(self).isFull()
                && voters().stream()
                                .filter(voter -> peers.isReachable(voter)
                                        && !peers.diskOf(voter).isFull())
                                .count()
                        >= majority();
    }

    private int majority() {
        return voters().size() / 2 + 1;
    }

    // ---- Leading ----

    private void answered(NodeId from, long epoch, long nowNanos) {
        Reign reign = replica.reign();
        if (reign == null || reign.epoch() != epoch) return;
        noticeReign(reign, nowNanos);
        answered.put(from, nowNanos);
    }

    private void noticeReign(Reign reign, long nowNanos) {
        if (reignEpoch == reign.epoch()) return;
        reignEpoch = reign.epoch();
        reignSinceNanos = nowNanos;
        saidNanos = nowNanos;
        answered.clear();
    }

    private void lead(Reign reign, long nowNanos) {
        noticeReign(reign, nowNanos);
        boolean isHeard = hearsMajority(nowNanos) || !rules.hold(Rule.LEADER_HEARS_MAJORITY);
        if (rules.strikes(Fault.RESIGNATION)) isHeard = false;
        if (!isHeard || candidate.isLeadingOthers() || nowNanos - willingNanos >= FULL_LEAD_NANOS) {
            replica.resign();
            bePatient(nowNanos);
        } else if (nowNanos - saidNanos >= config.heartbeatNanos()) {
            saidNanos = nowNanos;
            reign.sayThatItLeads();
        }
    }

    private boolean hearsMajority(long nowNanos) {
        long heard = voters().stream()
                .filter(voter ->
                        voter.equals(self) || nowNanos - answered.getOrDefault(voter, reignSinceNanos) < timeoutNanos())
                .count();
        return heard >= majority();
    }

    /// All state that determines future behaviour, except for that of the replica.
    @Override
    public String toString() {
        return "heard " + heardNanos + " gone " + isLeaderGone + " waits from " + patientSinceNanos + " for "
                + patienceNanos + " round " + round
                + " consents " + consents + " newest " + newestHeard + " reign " + reignEpoch + " since "
                + reignSinceNanos + " said " + saidNanos
                + " answered " + answered;
    }
}
