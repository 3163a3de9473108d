package io.quorate.core.shard.participant;

import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.txn.TxnMessage.Header;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongPredicate;

/// Bounds the rows that a shard fetches for coordinators, and those that are on their way to them.
///
/// Each coordinator bounds only its own reads, and those of all may meet at one leader. A question whose answer has no
/// room gets none: its coordinator repeats it.
public final class LargeAnswers {
    /// An answer of this size is not counted.
    private static final long SMALL_BYTES = 256 << 10;

    /// Time after which an answer counts as taken, although its coordinator is silent.
    private static final long SILENCE_NANOS = 2_000_000_000;

    private record Sent(long step, long bytes, long nanos) {}

    /// By attempt and partition.
    private final Map<Header, Sent> underWay = new LinkedHashMap<>();

    /// The bytes of each large fetch, in the order in which they became large.
    private final SequencedMap<Fetch, Long> fetches = new LinkedHashMap<>();

    private final ShardEnv env;
    private final ReplyMemory replies;

    /// The answers of this turn, which leave the shard at its end. Those to repeated and aborted questions count too.
    private long turnBytes;

    /// @param replies its limit is also that of the answers, but a single answer may exceed it
    public LargeAnswers(ShardEnv env, ReplyMemory replies) {
        this.env = env;
        this.replies = replies;
    }

    /// The room for the rows that are fetched for one question. The first large fetch always has room.
    final class Fetch implements LongPredicate {
        private boolean isRefused;

        @Override
        public boolean test(long bytes) {
            if (bytes <= SMALL_BYTES) {
                fetches.remove(this);
                return true;
            }
            fetches.put(this, bytes);
            long otherBytes =
                    fetches.values().stream().skip(1).mapToLong(Long::longValue).sum();
            isRefused = !equals(fetches.firstEntry().getKey()) && otherBytes > replies.bytesMax();
            return !isRefused;
        }

        boolean isRefused() {
            return isRefused;
        }
    }

    /// True if an answer may be sent now. It counts from then on.
    boolean admits(Header question, long bytes) {
        if (bytes <= SMALL_BYTES) return true;
        long nowNanos = env.monotonicNanos();
        underWay.remove(keyOf(question));
        underWay.values().removeIf(sent -> nowNanos - sent.nanos() > SILENCE_NANOS);
        long otherBytes = Math.max(
                turnBytes, underWay.values().stream().mapToLong(Sent::bytes).sum());
        if (otherBytes > 0 && otherBytes + bytes > replies.bytesMax()) return false;
        underWay.put(keyOf(question), new Sent(question.step(), bytes, nowNanos));
        if (turnBytes == 0) env.schedule(0, () -> turnBytes = 0);
        turnBytes += bytes;
        return true;
    }

    /// Learns of a coordinator's message. Any but the same question shows that it needs the answer no more.
    void heard(Header message) {
        if (underWay.isEmpty()) return;
        underWay.computeIfPresent(keyOf(message), (_, sent) -> sent.step() == message.step() ? sent : null);
    }

    private static Header keyOf(Header header) {
        return Header.of(header.id(), header.partition());
    }
}
