package io.quorate.core.script;

import io.quorate.core.shard.request.ScriptSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The sources that the open connections of a shard hold, each stored once.
///
/// Above a bound, the connections with the largest shares lose their least recently used sources. So a client that
/// writes values into its scripts displaces only its own.
final class HeldScripts {
    /// Some twenty times all scripts of a library for job queues.
    static final long BYTES_MAX = 8 << 20;

    /// Memory of an entry in a connection's map.
    private static final int HOLD_BYTES = 64;

    /// Entries that count as part of their connection, so that thousands of clients may share the same scripts.
    private static final int FREE_HOLDS = 128;

    private static final class Held {
        private final ScriptSource source;
        private int holderCount;

        Held(ScriptSource source) {
            this.source = source;
        }

        long shareBytes() {
            return HOLD_BYTES + source.memoryBytes() / holderCount;
        }
    }

    private static final class Holder {
        /// By hash, the least recently used first.
        private final SequencedMap<String, Held> held = new LinkedHashMap<>(4, 0.75f, true);

        /// Valid while sources are evicted.
        private long shareBytes;
    }

    /// By the ids of their connections, which a stand-in shares.
    private final Map<Long, Holder> holders = new LinkedHashMap<>();

    private final Map<Text, Held> bySource = new LinkedHashMap<>();
    private final Map<String, Held> byHash = new LinkedHashMap<>();
    private long bytes;

    /// The source that a connection holds under a hash; null if there is none.
    @Nullable
    ScriptSource find(long connection, String hash) {
        Holder holder = holders.get(connection);
        Held held = holder == null ? null : holder.held.get(hash);
        return held == null ? null : held.source;
    }

    /// As above, for any connection.
    @Nullable
    ScriptSource find(String hash) {
        Held held = byHash.get(hash);
        return held == null ? null : held.source;
    }

    /// Has a connection hold a source.
    ScriptSource hold(long connection, byte[] source) {
        Held held = bySource.get(new Text(source));
        return hold(connection, held != null ? held.source : new ScriptSource(Script.hash(source), source));
    }

    /// As above, if the hash is known.
    ScriptSource hold(long connection, ScriptSource source) {
        Holder holder = holders.computeIfAbsent(connection, _ -> new Holder());
        Held held = byHash.computeIfAbsent(source.hash(), _ -> new Held(source));
        if (holder.held.put(held.source.hash(), held) != null) return source;
        if (held.holderCount++ == 0) {
            bySource.put(new Text(source.bytes()), held);
            bytes += source.memoryBytes();
        }
        if (holder.held.size() > FREE_HOLDS) bytes += HOLD_BYTES;
        if (bytes > BYTES_MAX) evict();
        return source;
    }

    /// Frees an eighth of the memory at once, because it looks at all connections.
    private void evict() {
        var largestFirst = new PriorityQueue<Holder>(Comparator.comparingLong(holder -> -holder.shareBytes));
        for (Holder holder : holders.values()) {
            holder.shareBytes =
                    holder.held.values().stream().mapToLong(Held::shareBytes).sum();
            largestFirst.add(holder);
        }
        while (bytes > BYTES_MAX - BYTES_MAX / 8) {
            Holder largest = largestFirst.remove();
            if (largest.held.isEmpty()) continue;
            releaseOldest(largest);
            largestFirst.add(largest);
        }
    }

    private void releaseOldest(Holder holder) {
        if (holder.held.size() > FREE_HOLDS) bytes -= HOLD_BYTES;
        Held held = holder.held.sequencedValues().removeFirst();
        holder.shareBytes -= held.shareBytes();
        if (--held.holderCount > 0) return;
        byHash.remove(held.source.hash());
        bySource.remove(new Text(held.source.bytes()));
        bytes -= held.source.memoryBytes();
    }

    /// Releases all sources of a connection.
    void release(long connection) {
        Holder holder = holders.remove(connection);
        while (holder != null && !holder.held.isEmpty()) releaseOldest(holder);
    }

    void clear() {
        holders.clear();
        bySource.clear();
        byHash.clear();
        bytes = 0;
    }

    /// The memory that counts towards the bound.
    long bytes() {
        return bytes;
    }
}
