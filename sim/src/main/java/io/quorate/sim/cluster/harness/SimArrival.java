package io.quorate.sim.cluster.harness;

import io.quorate.core.control.Addresses;
import io.quorate.core.control.Arrival;
import io.quorate.core.control.ArrivalMessage;
import io.quorate.core.control.Introduction;
import io.quorate.core.control.Newcomer;
import io.quorate.core.control.Standing;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Division;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The real [Arrival] of a process in a cluster; once in the cluster, it answers other nodes that arrive.
///
/// Real nodes introduce themselves when they connect, and again whenever that changes; they hear of a node as long
/// as a connection to it is open. Simulated nodes repeat their introduction, the newest one counts, and a node is
/// forgotten after 1.5 s of silence.
public final class SimArrival implements Arrival.Env {
    /// First byte of an introduction's frame. Frames of replicas, of the control plane and of [ArrivalMessage] begin
    /// with other bytes.
    private static final int INTRODUCTION = 254;

    private static final long TICK_NANOS = 200_000_000;
    private static final long SILENCE_NANOS_MAX = 1_500_000_000;

    /// The last introduction of a node.
    ///
    /// @param count number of introductions that its process had sent by then
    private record Heard(Introduction said, long count, long nanos) {
        boolean isBefore(Introduction other, long otherCount) {
            long start = said.newcomer().process().start();
            long otherStart = other.newcomer().process().start();
            return start < otherStart || start == otherStart && count < otherCount;
        }
    }

    private final SimNodeEnv env;
    private final SimFolder folder;
    private final Arrival arrival;
    private final Consumer<Standing> arrived;
    private final SortedMap<NodeId, Heard> heard = new TreeMap<>();
    private long spokenCount;

    /// @param arrived called once the node belongs to a cluster; not if it did from the start
    public SimArrival(
            SimNodeEnv env, SimFolder folder, Newcomer newcomer, RandomGenerator random, Consumer<Standing> arrived) {
        this.env = env;
        this.folder = folder;
        this.arrived = arrived;
        List<String> places = folder.listed().stream()
                .map(node -> addresses(node).peer().toString())
                .toList();
        arrival = new Arrival(
                folder.standing(),
                newcomer,
                places,
                folder.partitioning(),
                Division.HASH,
                Optional.empty(),
                random,
                this);
    }

    static Addresses addresses(NodeId node) {
        return addresses(node, 0);
    }

    /// @param moveCount how often all nodes have been given new addresses
    static Addresses addresses(NodeId node, int moveCount) {
        String host = "10.0.0." + node.value();
        return new Addresses(
                new Addresses.Endpoint(host, 7000 + moveCount),
                new Addresses.Endpoint(host, 6379),
                new Addresses.Endpoint(host, 6380));
    }

    public void begin() {
        if (isSettled()) return;
        introduce(arrival.introduction());
        arrival.tick();
        env.schedule(TICK_NANOS, this::begin);
    }

    private boolean isSettled() {
        return folder.standing().cluster().isPresent();
    }

    /// Takes a frame.
    ///
    /// @return false if the frame is not about arrivals
    public boolean receive(NodeId from, byte[] frame) {
        if (frame.length > 0 && (frame[0] & 0xff) == INTRODUCTION) {
            var source = new ByteSource(frame);
            source.getByte();
            long count = source.getVarint();
            hear(from, Introduction.decode(source), count);
            return true;
        }
        Optional<ArrivalMessage> message = ArrivalMessage.decode(frame);
        message.ifPresent(said -> receive(from, said));
        return message.isPresent();
    }

    private void receive(NodeId from, ArrivalMessage message) {
        Optional<Standing.Belonging> belonging = folder.standing().cluster();
        if (belonging.isEmpty()) arrival.receive(from, message);
        else if (message instanceof ArrivalMessage.Asked)
            send(from, new ArrivalMessage.Told(belonging.get().founding()).encode());
    }

    private void hear(NodeId from, Introduction said, long count) {
        if (isSettled()) {
            if (!(said.state() instanceof Introduction.State.Settled)) introduce(from, arrival.introduction());
            return;
        }
        Heard before = heard.get(from);
        if (before != null && !before.isBefore(said, count)) return;
        heard.put(from, new Heard(said, count, env.monotonicNanos()));
        arrival.tick();
    }

    private void introduce(NodeId to, Introduction self) {
        var frame = new ByteSink(256);
        frame.putByte(INTRODUCTION);
        frame.putVarint(++spokenCount);
        self.encode(frame);
        send(to, frame.toByteArray());
    }

    // ---- Callbacks of the arrival ----

    @Override
    public Optional<String> keep(Standing standing) {
        folder.write(standing);
        return Optional.empty();
    }

    @Override
    public void introduce(Introduction self) {
        for (NodeId node : folder.listed()) if (!node.equals(env.self().node())) introduce(node, self);
    }

    @Override
    public List<Introduction> heard() {
        long since = env.monotonicNanos() - SILENCE_NANOS_MAX;
        return heard.values().stream()
                .filter(each -> each.nanos() >= since)
                .map(Heard::said)
                .toList();
    }

    @Override
    public void send(NodeId to, byte[] frame) {
        env.send(to, frame, false);
    }

    @Override
    public void arrived(Standing standing) {
        boolean isFormer = standing.pledgedTo().filter(standing.node()::equals).isPresent();
        env.around().count(isFormer ? "a cluster is formed" : "a founder learns that its cluster is formed");
        arrived.accept(standing);
    }

    @Override
    public void refused(String reason) {
        throw new IllegalStateException("the cluster refuses a node: " + reason);
    }
}
