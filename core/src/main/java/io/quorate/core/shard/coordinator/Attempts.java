package io.quorate.core.shard.coordinator;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnNetwork;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The attempts that this node coordinates, and their timer.
public final class Attempts {
    /// Interval of the checks while attempts are under way: a few within the shortest failover.
    private static final long TICK_NANOS = 25_000_000;

    /// Bytes of an attempt that are not counted: about the buffers of its connection.
    private static final long SMALL_BYTES = 128 << 10;

    /// Most bytes that all large attempts but the first have together.
    private static final long OTHERS_BYTES_MAX = 32L << 20;

    final ShardContext shard;
    final TxnNetwork network;
    /// By number.
    private final Map<Long, Attempt> open = new LinkedHashMap<>();

    /// Most bytes that one attempt reads.
    final long bytesMax;

    /// The bytes of each large attempt, in the order in which they became large.
    private final Map<Long, Long> large = new LinkedHashMap<>();

    private long lastNumber;
    private boolean isTicking;

    public Attempts(ShardContext shard, TxnNetwork network, long readBytesMax) {
        bytesMax = readBytesMax;
        this.shard = shard;
        this.network = network;
    }

    /// @param patienceMillis see [TxnMessage.Read]
    /// @param onFailure runs once if the attempt fails; never from inside a call
    Attempt begin(Hold.Kind kind, int patienceMillis, Consumer<Failure> onFailure) {
        ProcessId self = network.self();
        var id = new TxnId(self.node(), self.start(), network.shard().firstSerial() + ++lastNumber);
        var attempt = new Attempt(this, id, kind, patienceMillis, onFailure);
        open.put(id.number(), attempt);
        if (!isTicking) shard.env().schedule(TICK_NANOS, this::tick);
        isTicking = true;
        return attempt;
    }

    void ended(TxnId id) {
        open.remove(id.number());
        shrunk(id, 0);
    }

    /// Learns that an attempt has dropped what it has read, but for so many bytes.
    void shrunk(TxnId id, long bytes) {
        if (large.isEmpty()) return;
        if (isFirst(id) && bytes <= sharedBytesMax()) permit().giveBack();
        if (bytes == 0) large.remove(id.number());
        else large.replace(id.number(), bytes);
    }

    /// True if an attempt may have so many bytes in memory. The first large one may exceed this shard's part, so
    /// that some get through, but only in one shard of a node at a time.
    boolean admits(TxnId id, long bytes) {
        if (bytes <= SMALL_BYTES) return true;
        large.put(id.number(), bytes);
        if (isFirst(id)) return bytes <= shard.gate().memory().bytesMax() || permit().take();
        return large.values().stream().skip(1).mapToLong(Long::longValue).sum() <= sharedBytesMax();
    }

    private boolean isFirst(TxnId id) {
        return large.keySet().iterator().next() == id.number();
    }

    private ReplyMemory.Permit permit() {
        return shard.gate().memory().toGather();
    }

    /// Most bytes of all large attempts but the first. The limit on replies is this shard's part of the node's.
    private long sharedBytesMax() {
        return Math.min(
                Math.min(bytesMax, OTHERS_BYTES_MAX), shard.gate().memory().bytesMax());
    }

    /// True if no attempt is large.
    boolean hasRoom() {
        return large.isEmpty();
    }

    /// Counts an attempt as large before it has read anything.
    void expectLarge(TxnId id) {
        large.put(id.number(), SMALL_BYTES);
    }

    /// Takes the answer of a partition's leader.
    public void receive(ShardId from, TxnMessage.Answer answer) {
        Attempt attempt = open.get(answer.header().id().number());
        if (attempt != null && attempt.id().equals(answer.header().id())) attempt.receive(from, answer);
    }

    private void tick() {
        long now = shard.env().monotonicNanos();
        for (Attempt attempt : List.copyOf(open.values())) attempt.tick(now);
        isTicking = !open.isEmpty();
        if (isTicking) shard.env().schedule(TICK_NANOS, this::tick);
    }
}
