package io.quorate.core.tracking;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Names the keys that change on this node to other nodes that want to know, and learns what changes there.
///
/// A node cannot know what has changed before a stream begins, after one of its messages was lost, or while the other
/// node is silent. Then any key may have changed.
final class ChangeStreams implements PeerService {
    private static final long TICK_NANOS = 500_000_000;
    /// Time without a word after which a node counts as silent: some lost frames are no reason.
    private static final long SILENCE_NANOS = 3_000_000_000L;
    /// Ticks between two beats of the tracked keys. A client has so long at least to store a value.
    private static final int TICKS_PER_BEAT = 2;
    /// Most bytes of keys in a message: for more, any key counts as changed.
    private static final long KEYS_BYTES_MAX = 1 << 20;

    /// What is known of another node.
    private static final class Neighbour {
        // What is sent there; null if it wants nothing.
        ChangeMessage.@Nullable Name sent;
        long sentNumber;
        long wishedNanos;

        // What comes from there; null before the first word.
        ChangeMessage.@Nullable Name received;
        long receivedNumber;
        long heardNanos;
        boolean isSilent;
        /// True if the node has led a partition since the last tick.
        boolean hasLed;
    }

    private final ProcessId self;
    private final ShardEnv env;
    private final Supplier<? extends Collection<ShardId>> others;
    private final TrackedKeys keys;
    private final Rules rules;
    private final PeerChannel carriage;
    private final Map<ShardId, Neighbour> neighbours = new TreeMap<>();
    /// Number of this node's wish; 0 if its clients track nothing.
    private long wish;

    private long lastWish;
    /// Number of streams to others that have begun.
    private long streamCount;
    /// Keys that were changed here in this turn.
    private final List<byte[]> changed = new ArrayList<>();

    private long changedBytes;
    private boolean isToldSoon;
    private Set<ShardId> leaders = new TreeSet<>();
    private long tickCount;

    ChangeStreams(
            ProcessId self,
            ShardEnv env,
            Supplier<? extends Collection<ShardId>> others,
            Function<PeerService, PeerChannel> carriage,
            TrackedKeys keys,
            Rules rules) {
        this.rules = rules;
        this.self = self;
        this.env = env;
        this.others = others;
        this.keys = keys;
        this.carriage = carriage.apply(this);
        env.scheduleTick(TICK_NANOS, this::tick);
    }

    private void say(ShardId to, ChangeMessage message) {
        carriage.send(to, message::encode);
    }

    private Neighbour of(ShardId node) {
        return neighbours.computeIfAbsent(node, _ -> new Neighbour());
    }

    // ---- What this node wants to know ----

    /// Learns whether clients of this node track keys.
    void want(boolean isWanted) {
        if (isWanted == wish > 0) return;
        wish = isWanted ? ++lastWish : 0;
        for (ShardId node : others.get()) say(node, new ChangeMessage.Wish(self.start(), wish));
    }

    /// Learns which nodes lead partitions, whenever that changes.
    void ledBy(Collection<ShardId> now) {
        leaders = new TreeSet<>(now);

        for (ShardId node : leaders) of(node).hasLed = true;
    }

    @Override
    public MessageKind kind() {
        return MessageKind.TRACKING;
    }

    @Override
    public void receive(ShardId from, ByteSource source) {
        switch (ChangeMessage.decode(source)) {
            case ChangeMessage.Wish(long start, long wanted) -> wished(from, start, wanted);
            case ChangeMessage.Changed(ChangeMessage.Name stream, long number, List<byte[]> its) -> {
                if (!heard(from, stream, number, number - 1)) return;
                if (its.isEmpty()) keys.flushed(null);
                for (byte[] key : its) keys.changed(key, null);
            }
            case ChangeMessage.Newest(ChangeMessage.Name stream, long number) -> {
                boolean _ = heard(from, stream, number, number);
            }
        }
    }

    /// Takes note of a message of a stream.
    ///
    /// @param needed number of the message that must have come before
    /// @return false if the message concerns no current stream, or if any key may have changed anyway
    private boolean heard(ShardId from, ChangeMessage.Name stream, long number, long needed) {
        if (stream.to() != self.start() || stream.wish() != wish) return false;
        Neighbour its = of(from);
        ChangeMessage.Name known = its.received;
        boolean isOver = known != null
                && (stream.from() < known.from() || stream.from() == known.from() && stream.serial() < known.serial());
        if (isOver) return false;
        its.heardNanos = env.monotonicNanos();
        its.isSilent = false;
        boolean isWhole = stream.equals(known) && needed <= its.receivedNumber;
        its.receivedNumber = isWhole ? Math.max(number, its.receivedNumber) : number;
        its.received = stream;
        if (!isWhole && rules.hold(Rule.LOST_CHANGE_DROPS_ALL)) keys.changedAny();
        return isWhole;
    }

    // ---- What others want to know ----

    private void wished(ShardId from, long start, long wanted) {
        Neighbour its = of(from);
        if (its.sent != null && start < its.sent.to()) return;
        if (wanted == 0) {
            its.sent = null;
            return;
        }
        its.wishedNanos = env.monotonicNanos();
        if (its.sent != null && its.sent.to() == start && its.sent.wish() == wanted) return;
        var stream = new ChangeMessage.Name(self.start(), start, wanted, ++streamCount);
        its.sent = stream;
        its.sentNumber = 0;
        say(from, new ChangeMessage.Newest(stream, 0));
    }

    /// True if another node wants to know what changes here.
    boolean isWantedElsewhere() {
        for (Neighbour its : neighbours.values()) if (its.sent != null) return true;
        return false;
    }

    /// Learns that a key has changed on this node.
    void changed(byte[] key) {
        if (changedBytes <= KEYS_BYTES_MAX) changed.add(key);
        changedBytes += key.length;
        tellSoon();
    }

    /// Learns that any key may have changed on this node.
    void changedAll() {
        changedBytes = Long.MAX_VALUE / 2;
        tellSoon();
    }

    private void tellSoon() {
        if (isToldSoon) return;
        isToldSoon = true;
        env.schedule(0, this::tell);
    }

    private void tell() {
        isToldSoon = false;
        List<byte[]> told = changedBytes > KEYS_BYTES_MAX ? List.of() : List.copyOf(changed);
        changed.clear();
        changedBytes = 0;
        neighbours.forEach((node, its) -> {
            if (its.sent != null) say(node, new ChangeMessage.Changed(its.sent, ++its.sentNumber, told));
        });
    }

    // ---- What is due ----

    private void tick() {
        env.scheduleTick(TICK_NANOS, this::tick);
        if (++tickCount % TICKS_PER_BEAT == 0) keys.beat();
        Collection<ShardId> all = others.get();
        neighbours.keySet().retainAll(all);
        long now = env.monotonicNanos();
        boolean mayHaveChanged = false;
        for (ShardId node : all) {
            Neighbour its = of(node);
            if (its.sent != null && now - its.wishedNanos > SILENCE_NANOS) its.sent = null;
            if (its.sent != null) say(node, new ChangeMessage.Newest(its.sent, its.sentNumber));
            if (wish > 0) {
                say(node, new ChangeMessage.Wish(self.start(), wish));
                mayHaveChanged |= isUnheard(its, now);
            }
            its.hasLed = leaders.contains(node);
        }
        if (mayHaveChanged) keys.changedAny();
    }

    /// True if a node may have changed keys since the last tick, or before it fell silent, and could not name them. A
    /// silent node that leads goes on to change keys: it may only be cut off from this one.
    private boolean isUnheard(Neighbour its, long now) {
        boolean wasSilent = its.isSilent;
        its.isSilent = its.received == null || now - its.heardNanos > SILENCE_NANOS;
        return its.isSilent && (!wasSilent || its.hasLed && rules.hold(Rule.SILENT_LEADER_DROPS_ALL));
    }
}
