package io.quorate.server.stats;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The latest refused commands and failed logins, for `ACL LOG`, and their numbers, for `INFO`. The shards of a node
/// share it.
public final class DenialLog {
    /// An event is counted in one of so many newest entries if it is alike and follows soon, as in Redis.
    private static final int SEARCHED_MAX = 10;

    private static final long SOON_MILLIS = 60_000;

    /// Most bytes that are kept of a key, a channel or a user's name, each of which a client chooses.
    private static final int NAME_BYTES_MAX = 1_024;

    /// A refusal.
    ///
    /// @param reason `command`, `key`, `channel` or `auth`
    /// @param context `toplevel`, `multi` or `lua`
    /// @param object the name of the command, key or channel
    public record Event(String reason, String context, byte[] object, String user) {
        public Event {
            object = Arrays.copyOf(object, Math.min(object.length, NAME_BYTES_MAX));
            user = user.substring(0, Math.min(user.length(), NAME_BYTES_MAX));
        }

        private boolean isLike(Event other) {
            return reason.equals(other.reason)
                    && context.equals(other.context)
                    && user.equals(other.user)
                    && Arrays.equals(object, other.object);
        }
    }

    /// Events that are alike.
    ///
    /// @param client the sender of the last one, as in `CLIENT LIST`
    /// @param firstMillis time of the first one, milliseconds since 1970
    public record Entry(long id, Event event, long count, String client, long firstMillis, long lastMillis) {}

    /// The newest entry first.
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    private final Map<String, Long> countByReason = new TreeMap<>();
    private long nextId;

    /// @param entriesMax older entries beyond this number are dropped
    public synchronized void add(Event event, String client, long nowMillis, long entriesMax) {
        countByReason.merge(event.reason(), 1L, Long::sum);
        if (entriesMax > 0) entries.addFirst(entryOf(event, client, nowMillis));
        while (entries.size() > entriesMax) entries.removeLast();
    }

    /// A new entry, or an earlier one with one more event, which leaves its place.
    private Entry entryOf(Event event, String client, long nowMillis) {
        Iterator<Entry> newest = entries.iterator();
        for (int i = 0; i < SEARCHED_MAX && newest.hasNext(); i++) {
            Entry entry = newest.next();
            if (!entry.event().isLike(event) || Math.abs(nowMillis - entry.lastMillis()) > SOON_MILLIS) continue;
            newest.remove();
            return new Entry(entry.id(), event, entry.count() + 1, client, entry.firstMillis(), nowMillis);
        }
        return new Entry(nextId++, event, 1, client, nowMillis, nowMillis);
    }

    /// At most so many entries, the newest first.
    public synchronized List<Entry> newest(long countMax) {
        return entries.stream().limit(Math.max(0, countMax)).toList();
    }

    /// Drops all entries.
    public synchronized void clear() {
        entries.clear();
    }

    /// Number of events with a reason since the start, or since [#resetCounts].
    public synchronized long count(String reason) {
        return countByReason.getOrDefault(reason, 0L);
    }

    public synchronized void resetCounts() {
        countByReason.clear();
    }
}
