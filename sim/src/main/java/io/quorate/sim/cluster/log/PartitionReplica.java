package io.quorate.sim.cluster.log;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Application;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Election;
import io.quorate.core.log.Entry;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.HeldReplies;
import io.quorate.core.log.HeldReply;
import io.quorate.core.log.Interim;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Message;
import io.quorate.core.log.Peers;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.ReplicaSets;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.rule.Invariant;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.check.RegisterMachine;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.fault.ReplicaAudit;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStateDisk;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A replica of a process, with its registers and held replies.
final class PartitionReplica implements Replica.Listener, HostedReplica, RegisterSnapshots.Owner {
    /// A held reply, and its receiver.
    private static final class Reply extends HeldReply {
        final Request request;
        final Object result;
        final Optional<Position> written;
        final Request.Answer answer;

        /// When a read was executed that a majority must confirm; -1 for other replies.
        long readNanos = -1;

        /// The newest entry that the command has read, unless it was committed.
        long seen;

        Reply(Request request, Object result, Optional<Position> written, Request.Answer answer) {
            this.request = request;
            this.result = result;
            this.written = written;
            this.answer = answer;
        }
    }

    private final ProcessId self;
    private final int code;
    private final ClusterRun<?> surroundings;
    private final LogOracle oracle;
    private final Replica replica;
    private final @Nullable Election election;
    private final RegisterMachine machine = new RegisterMachine();
    private final RegisterSnapshots snapshots;
    private final Runnable progressed;
    private final Application application;
    private final HeldReplies<Reply> held;
    private final Interim interim;
    private final Life life;
    private final SimNodeEnv env;
    private final ReplicaAudit audit;
    private final LeaseAudit leases;

    /// Number of committed entries in the whole partition, by this process's monotonic clock.
    private final NavigableMap<Long, Long> committedCounts = new TreeMap<>();

    /// Arrival times of the log's entries, in time for which the process ran; without recovered entries.
    private final Map<Long, Long> arrivals = new TreeMap<>();

    private long toldCommitted;

    /// The newest epoch in which the replica has said that it serves.
    private long servedEpoch;

    /// Entries whose replies this process has sent before their commit, by offset.
    private final NavigableMap<Long, Position> early = new TreeMap<>();

    /// Last entry covered by the state on the disk.
    private long storedOffset;
    /// True while the replica switches to a snapshot.
    private boolean isSwitching;
    /// The log before the current message.
    private EpochHistory historyBefore = EpochHistory.EMPTY;
    private Position endBefore = Position.START;
    private ReplicaSets setsBefore = ReplicaSets.NONE;
    /// The log after recovery, which may be dropped at once.
    private EpochHistory historyAtStart = EpochHistory.EMPTY;
    private Position endAtStart = Position.START;

    PartitionReplica(
            ReplicaPorts unaudited,
            LogLimits limits,
            Rules rules,
            SimStateDisk disk,
            SimNodeEnv env,
            LeaseAudit leases,
            Runnable progressed,
            Optional<Voting> voting) {
        self = unaudited.self();
        code = unaudited.partition();
        int partition = PartitionId.of(code).number();
        this.env = env;
        this.leases = leases;
        surroundings = env.around();
        oracle = surroundings.oracle(code);
        this.progressed = progressed;
        life = env.life();
        audit = oracle.audit(unaudited, this::replica, surroundings::nowNanos);
        ReplicaPorts ports = audit.ports();
        snapshots = new RegisterSnapshots(partition, machine, disk, life, this);
        replica = voting.map(vote -> Replica.voting(ports, this, snapshots, limits, vote.founders(), rules))
                .orElseGet(() -> new Replica(ports, this, snapshots, limits, rules));
        election = voting.map(vote -> elect(vote, ports.peers(), rules)).orElse(null);
        machine.become(disk.state(partition));
        storedOffset = machine.coverage().last().offset();
        application = new Application(
                replica.log(), rules, this::apply, machine.coverage().last().offset());
        held = new HeldReplies<>(replica, rules, this::leave);
        interim = new Interim(
                replica,
                held,
                again -> life.after(0, () -> {
                    again.run();
                    progressed.run();
                }));
    }

    private Election elect(Voting voting, Peers peers, Rules rules) {
        var vote = new Election(
                self.node(),
                replica,
                peers,
                voting.config(),
                voting.random(),
                voting.rules(rules),
                surroundings.nowNanos());
        vote.setLearners(voting.everybody());
        return vote;
    }

    @Override
    public Replica replica() {
        return replica;
    }

    /// The replica's election; null if epochs are handed out.
    @Nullable
    Election election() {
        return election;
    }

    LogOracle oracle() {
        return oracle;
    }

    RegisterMachine machine() {
        return machine;
    }

    boolean isServing() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing();
    }

    /// Time since an entry was appended, while the process ran; 0 if the entry was recovered.
    long ageNanos(long offset) {
        return life.ranNanos() - arrivals.getOrDefault(offset, life.ranNanos());
    }

    @Override
    public void recovered() {
        Coverage coverage = machine.coverage();
        toldCommitted = coverage.last().offset();
        replica.recovered(coverage);
        historyAtStart = replica.log().history();
        endAtStart = replica.log().end();
        audit.checkPromise();
        application.recover();
        committed(replica.log().committed());
    }

    /// True if the recovered log had an entry, or began behind it.
    boolean hadAtStart(Position position) {
        return position.offset() <= endAtStart.offset()
                && historyAtStart.epochAt(position.offset()) == position.epoch();
    }

    RegisterSnapshots snapshots() {
        return snapshots;
    }

    @Override
    public void retire(long epoch) {
        ReplicaLog log = replica.log();
        boolean hasEarly =
                log.from(log.committed() + 1, Long.MAX_VALUE).stream().anyMatch(Entry::isEarly);
        Position end = log.end();
        replica.retire(epoch);
        audit.checkPromise();
        if (log.end().equals(end)) return;
        surroundings.count("a replica is removed");
        if (hasEarly) surroundings.count("a replica with an early tail is removed");
    }

    @Override
    public Reception receive(NodeId from, Message message) {
        boolean isTakingOver = replica.isTakingOver();
        historyBefore = replica.log().history();
        endBefore = replica.log().end();
        setsBefore = replica.log().sets();
        if (isTakingOver && message instanceof Message.Refused(long epoch, long promised) && epoch == promised) {
            surroundings.count("split vote");
        }
        if (message instanceof Message.LeaseGivenUp) surroundings.count("a lease is given up");
        long before = replica.promised();
        Reception reception = audit.receive(
                from,
                message,
                election,
                () -> election == null
                        ? replica.receive(from, message)
                        : election.receive(from, message, surroundings.nowNanos()));
        if (reception != Reception.TAKEN) surroundings.count("message ignored: " + reception.reason());
        if (message instanceof Message.Fence && replica.promised() > before) {
            Invariant.check("a restarted node sits out its grants", leases.hasSatOut());
        }
        if (message instanceof Message.Fence && message.epoch() > before && replica.promised() == before) {
            surroundings.count("a promise waits for a lease");
        }
        if (isTakingOver && !replica.isTakingOver() && replica.reign() == null) {
            surroundings.count("takeover given up for a newer one");
        }
        return reception;
    }

    @Override
    public void marked(long end, long asOfNanos) {
        Map.Entry<Long, Long> then = committedCounts.lowerEntry(asOfNanos);
        if (then != null) oracle.marked(self.node(), end, then.getValue());
    }

    @Override
    public void tick() {
        if (committedCounts.isEmpty() || committedCounts.lastEntry().getValue() < oracle.committedCount()) {
            committedCounts.put(env.monotonicNanos(), oracle.committedCount());
        }
        if (isServing() && !interim.isOpen() && replica.appendIfAwaited() > 0) progressed.run();
        look();
        if (election == null) {
            replica.tick();
            return;
        }
        boolean wasLeading = election.isLeading();
        boolean wasVoter = election.voters().contains(self.node());
        election.tick(surroundings.nowNanos());
        if (!wasLeading || election.isLeading()) return;
        surroundings.count(wasVoter ? "leader steps down for want of a majority" : "leader voted out steps down");
    }

    @Override
    public void assign(Assignment assignment) {
        boolean isTakingOver = replica.isTakingOver();
        audit.reassigned();
        replica.assign(assignment);
        look();
        if (isTakingOver && replica.isTakingOver() && replica.promised() == assignment.epoch()) {
            surroundings.count("takeover inside a takeover");
        }
    }

    // ---- Requests ----

    void ask(Request request, Request.Answer answer) {
        if (interim.isOpen() && !interim.isFull()) {
            interim.park(() -> ask(request, answer));
            return;
        }
        Reign reign = replica.reign();
        if (interim.isOpen() || reign == null || !reign.isServing()) {
            answer.notApplied(replica.leader());
            return;
        }
        application.advance();
        long seen = machine.offsetOf(request.key());
        Request.Effect effect = request.command().apply(machine.read(request.key()));
        Optional<Position> written = effect.written().map(value -> write(reign, request, value));
        long done = written.map(Position::offset).orElse(0L);
        var reply = new Reply(request, effect.result(), written, answer);
        if (done == 0 && request.dial().demand().mayLease() && reign.isLeased()) {
            surroundings.count("a read is proven by a lease");
            audit.checkRead(reign, surroundings.nowNanos(), leases::isGrantedBy);
        } else if (done == 0 && request.dial().isReplicated()) {
            reply.readNanos = surroundings.nowNanos();
        }

        reply.seen = seen;
        held.hold(reply, request.dial().demand(), seen, done, request.mayWrite());
    }

    private Position write(Reign reign, Request request, Optional<String> value) {
        var write = new RegisterMachine.Write(request.key(), value, surroundings.nowNanos());
        boolean isSynced = request.dial().demand().isSynced();
        long offset = reign.append(write.encode(), request.dial().demand().isEarly(), isSynced);
        machine.execute(write, offset);
        arrivals.put(offset, life.ranNanos());
        return replica.log().positionAt(offset);
    }

    private void audit(Reply reply, Reign reign) {
        if (reply.readNanos >= 0) {
            audit.checkRead(
                    reign, reply.readNanos, node -> surroundings.hasConfirmed(node, self.node(), reply.readNanos));
        }
        if (!reply.request.dial().isReplicated()) return;
        Demand demand = reply.request.dial().demand();
        // Voters may have changed since a majority held the entry.
        if (election == null)
            audit.checkHeld(reign, reply.seen, reign.assignment().majority(), demand.isSynced());
        int needed = demand.ack() == Ack.ALL
                ? reign.assignment().replicas().size()
                : reign.assignment().majority();
        audit.checkHeld(reign, reply.done(), needed, demand.isSynced());
    }

    private void leave(Reply reply) {
        audit(reply, Objects.requireNonNull(replica.reign()));
        reply.written.ifPresent(position -> {
            if (position.offset() > replica.log().committed()) {
                surroundings.count("acknowledged before commit");
                early.put(position.offset(), position);
            }
            oracle.acknowledged(position, reply.request.dial(), reply.request.key());
        });
        reply.answer.applied(reply.result);
    }

    @Override
    public void handOver(NodeId successor) {
        if (!interim.handOver(successor, surroundings.nowNanos())) return;
        progressed.run();
        surroundings.count("a leader is asked to hand over");
    }

    @Override
    public Optional<NodeId> successor() {
        return interim.successor();
    }

    private void look() {
        boolean wasLeaving = interim.isHandingOver();
        interim.look(surroundings.nowNanos());
        if (wasLeaving && !interim.isHandingOver()) surroundings.count("a hand-over comes to nothing");
    }

    @Override
    public long storedOffset() {
        return storedOffset;
    }

    /// The disk has the state up to an entry.
    private void stored(Position last) {
        storedOffset = last.offset();
    }

    @Override
    public void endTurn() {
        Invariant.check(
                "L5: the log begins within the state",
                replica.log().base().offset() <= machine.coverage().last().offset());
        application.advance();
        held.release();
        replica.sendGathered();
        look();
    }

    // ---- Callbacks of the replica ----

    @Override
    public void appended(Entry entry) {
        arrivals.put(entry.offset(), life.ranNanos());
        Reign reign = replica.reign();
        if (reign != null && reign.epoch() == entry.epoch()) oracle.leads(self, reign.epoch(), reign.assignment());
        if (reign != null) audit.leads(reign);
        if (reign != null && entry.kind() == Entry.Kind.REPLICA_SET) audit.changesSet(reign);
    }

    @Override
    public void cut(long after) {
        if (isSwitching) surroundings.count("a tail is cut for a snapshot");
        surroundings.count("a tail is cut");
        for (Position lost : early.tailMap(after, false).values()) {
            Invariant.check(
                    "the ledger knows each lost reply of its process",
                    replica.ledger().lost().getOrDefault(lost, replica.ledger().forgottenCount() > 0));
        }
        early.tailMap(after, false).clear();
        if (historyBefore.epochAt(after + 1) != endBefore.epoch()) {
            surroundings.count("a tail of more than one epoch is cut");
        }
        if (!replica.log().sets().equals(setsBefore)) surroundings.count("replica set cut");
    }

    @Override
    public void committed(long offset) {
        Reign reign = replica.reign();
        if (reign != null) audit.commits(reign, offset);
        oracle.committed(self.node(), replica.log(), toldCommitted);
        toldCommitted = Math.max(toldCommitted, offset);
    }

    @Override
    public void serving(long epoch) {
        Invariant.check("a reign says once that it serves", isServing() && epoch > servedEpoch);
        servedEpoch = epoch;
        Invariant.check(
                "a leader serves once it has committed in its epoch",
                replica.log().history().epochAt(replica.log().committed()) == epoch);
        Reign reign = replica.reign();
        if (reign == null) return;
        oracle.leads(self, epoch, reign.assignment());
        surroundings.serving(code, reign.assignment());
    }

    @Override
    public void refusedConfirmation(long newer) {
        surroundings.count("a confirmation is asked for after a newer promise");
    }

    @Override
    public void deposed(long epoch) {
        machine.dropOverlay();
        if (interim.isHandingOver()) surroundings.count("a leader has handed over");
        interim.deposed(surroundings.nowNanos());
        for (Reply dropped : held.drop()) {
            if (dropped.done() > 0) {
                surroundings.count("write uncertain after a deposition");
                dropped.answer.uncertain();
            } else {
                surroundings.count("leader deposed with reads waiting");
                dropped.answer.notApplied(Optional.empty());
            }
        }
    }

    @Override
    public void reached() {
        application.advance();
        held.release();
    }

    // ---- The state ----

    private void apply(Entry entry) {
        machine.apply(entry);
        long time = Math.max(machine.coverage().time(), RegisterMachine.time(entry));
        machine.covers(replica.log().coverage(entry.offset(), time));
    }

    // ---- Snapshots ----

    @Override
    public Application application() {
        return application;
    }

    @Override
    public void installed(Coverage coverage, SortedMap<String, String> rows) {
        oracle.checkState(self.node(), coverage, rows);
        stored(coverage.last());
        toldCommitted = Math.max(toldCommitted, coverage.last().offset());
        isSwitching = true;
        historyBefore = replica.log().history();
        endBefore = replica.log().end();
        setsBefore = replica.log().sets();
        surroundings.count("a snapshot is switched in");
        if (oracle.committedCount() > coverage.last().offset()) surroundings.count("snapshot during load");
        if (replica.isTakingOver()) surroundings.count("snapshot during a takeover");
        if (replica.log().end().offset() > coverage.last().offset()
                && replica.log().has(coverage.last())) surroundings.count("a tail beyond a snapshot stays");
    }

    @Override
    public void switchedIn(Coverage coverage) {
        isSwitching = false;
    }

    @Override
    public void dropped() {
        early.clear();
        toldCommitted = 0;
        stored(Position.START);
    }

    @Override
    public void progressed() {
        progressed.run();
    }

    @Override
    public void count(String rare) {
        surroundings.count(rare);
    }
}
