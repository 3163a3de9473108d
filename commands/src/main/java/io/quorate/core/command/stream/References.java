package io.quorate.core.command.stream;

import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.Trimming;
import io.quorate.core.command.Execution;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The treatment of consumer groups that still refer to deleted stream entries.
enum References {
    /// Entries stay pending.
    KEEPREF,
    /// Entries are no longer pending.
    DELREF,
    /// Only entries that all groups have read and acknowledged are deleted.
    ACKED;

    /// Entries that are read together.
    private static final int PORTION = 128;

    /// The choice that a word names; null if there is none.
    static @Nullable References of(byte[] word) {
        for (References each : values()) if (Execution.says(word, each.name())) return each;
        return null;
    }

    /// True if one of some groups has yet to read or to acknowledge an entry.
    static boolean exist(List<ConsumerGroup> groups, StreamId id) {
        return groups.stream().anyMatch(group -> group.last().isBelow(id) || group.pending(id) != null);
    }

    /// Removes entries at the old end of a stream.
    ///
    /// @return number of removed entries
    long trim(StreamEntries stream, Trimming asked) {
        if (this == KEEPREF) return stream.trim(asked);
        // As in Redis, `~` then only limits the number.
        var trimming = new Trimming(asked.countMax(), asked.from(), false, asked.removedMax());
        if (stream.groupCount() == 0) return stream.trim(trimming);
        if (this == ACKED) return trimAcknowledged(stream, trimming);
        StreamId from = stream.first();
        long count = stream.trim(trimming);
        if (count == 0) return 0;
        StreamId to = stream.count() == 0 ? stream.last() : stream.first().previous();
        for (ConsumerGroup group : stream.groups()) {
            group.pending(from, to, Long.MAX_VALUE).forEach(group::remove);
            group.save();
        }
        return count;
    }

    private static long trimAcknowledged(StreamEntries stream, Trimming trimming) {
        List<ConsumerGroup> groups = stream.groups();
        StreamId to = groups.stream().map(ConsumerGroup::last).reduce(StreamId.MAX, StreamId::lower);
        boolean isByCount = trimming.countMax() != Long.MAX_VALUE;
        long wanted = isByCount ? stream.count() - trimming.countMax() : stream.count();
        if (trimming.removedMax() > 0) wanted = Math.min(wanted, trimming.removedMax());
        if (!isByCount && trimming.from().equals(StreamId.MIN)) return 0;
        if (!isByCount) to = StreamId.lower(to, trimming.from().previous());

        List<StreamId> free = new ArrayList<>();
        for (StreamId from = StreamId.MIN; free.size() < wanted; ) {
            List<StreamId> ids = stream.range(from, to, PORTION).stream()
                    .map(StreamEntry::id)
                    .toList();
            for (ConsumerGroup group : groups) if (group.pendingCount() > 0) group.require(ids);
            for (StreamId id : ids) if (free.size() < wanted && !exist(groups, id)) free.add(id);
            if (ids.size() < PORTION || !ids.getLast().isBelow(to)) break;
            from = ids.getLast().next();
        }
        if (free.isEmpty()) return 0;
        StreamId highestDeleted = stream.highestDeleted();
        long count = stream.remove(free);
        stream.setHighestDeleted(highestDeleted); // a trim does not count there
        return count;
    }
}
