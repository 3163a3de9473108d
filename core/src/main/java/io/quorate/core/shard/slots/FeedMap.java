package io.quorate.core.shard.slots;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.Retention;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The change feeds of a node's tables at one moment: the feed of each key, and the partitions of each feed.
public final class FeedMap {
    public static final FeedMap NONE = new FeedMap(Feeds.NONE, 0, List.of());

    /// A table, and where its events lie.
    ///
    /// @param partitions those that have its keys or events, in order
    /// @param scopes the table's keys in a partition
    /// @param isErased true while the table is dropped with its keys
    public record Entry(Table table, List<Integer> partitions, IntFunction<List<KeyScope>> scopes, boolean isErased) {}

    /// A table with a feed.
    ///
    /// @param id the same in all cursors of the feed: 32 bits each of its origin and its salt
    public record Site(Feeds.Feed feed, long id, Entry entry) {
        public int number() {
            return feed.number();
        }

        public String table() {
            return entry.table().name();
        }

        public Retention retention() {
            return entry.table().changes();
        }

        public List<Integer> partitions() {
            return entry.partitions();
        }

        /// The partition whose leader looks after the whole feed: the first with keys of the table. So an outage of
        /// partitions that the table has left does not keep them from being released.
        public int keeper() {
            for (int partition : partitions()) {
                if (!entry.scopes().apply(partition).isEmpty()) return partition;
            }
            return partitions().getFirst();
        }

        public boolean has(int partition) {
            return Collections.binarySearch(partitions(), partition) >= 0;
        }
    }

    private final int lastNumber;
    private final long digest;
    private final SortedMap<String, Site> byTable = new TreeMap<>();
    private final SortedMap<Integer, Site> byNumber = new TreeMap<>();

    /// The number of each table's feed; 0 for none.
    private final ByPrefix<Integer> byPrefix = new ByPrefix<>();

    private int ofDefault;

    /// @param origin the number of the cluster, or that of a single node
    /// @param tables all that have opened
    public FeedMap(Feeds feeds, long origin, List<Entry> tables) {
        lastNumber = feeds.lastNumber();
        var all = new ByteSink(Long.BYTES);
        for (Entry entry : tables) {
            String name = entry.table().name();
            Feeds.Feed feed = entry.isErased() ? null : feeds.byTable().get(name);
            int number = feed == null ? 0 : feed.number();
            all.putText(name);
            all.putInt(number);
            if (name.equals(TableName.DEFAULT)) ofDefault = number;
            else byPrefix.put(name, number);
            if (feed == null) continue;
            var site = new Site(
                    feed,
                    (long) Long.hashCode(origin) << Integer.SIZE | Integer.toUnsignedLong((int) feed.salt()),
                    entry);
            byTable.put(name, site);
            byNumber.put(number, site);
        }
        digest = byTable.isEmpty() ? 0 : KeyHash.of(all.toByteArray()) | 1;
    }

    /// The feeds of a cluster.
    static FeedMap of(Metadata metadata) {
        Feeds feeds = metadata.tables().feeds();
        if (feeds.equals(Feeds.NONE)) return NONE;
        List<Entry> tables = new ArrayList<>();
        for (TableEntry entry : metadata.tables().byName().values()) {
            if (entry.phase() == TableEntry.Phase.OPENING) continue;
            tables.add(new Entry(
                    entry.table(),
                    partitionsOf(metadata.feedPlacementsOf(entry.table().name())),
                    partition -> entry.scopesIn(PartitionId.of(partition), metadata.placements()),
                    entry.phase() == TableEntry.Phase.ERASING));
        }
        // A table that is opening has a number already, and may have events before this node sees it open.
        int opening = metadata.tables().byName().values().stream()
                .filter(entry -> entry.phase() == TableEntry.Phase.OPENING)
                .map(entry -> feeds.byTable().get(entry.table().name()))
                .filter(Objects::nonNull)
                .mapToInt(Feeds.Feed::number)
                .min()
                .orElse(Integer.MAX_VALUE);
        return new FeedMap(
                new Feeds(Math.min(feeds.lastNumber(), opening - 1), feeds.byTable()), metadata.clusterId(), tables);
    }

    /// A partition that has never had keys has no events either, and need not have a leader yet.
    private static List<Integer> partitionsOf(List<Placement> placements) {
        List<Integer> partitions = new ArrayList<>();
        for (Placement placement : placements) {
            List<Spans.Share> shares = placement.spans().shares();
            for (int number = 0; number < shares.size(); number++) {
                if (shares.get(number).span().isPresent() || shares.get(number).version() > 0)
                    partitions.add(new PartitionId(placement.id(), number).code());
            }
        }
        return List.copyOf(partitions);
    }

    /// True if no table has ever had a feed, as far as this node knows.
    public boolean isUnused() {
        return lastNumber == 0 && byTable.isEmpty();
    }

    /// True if a feed has begun or ended by now. Else this node may be behind.
    public boolean knows(int number) {
        return number <= lastNumber || byNumber.containsKey(number);
    }

    /// See [FeedNotes.Recorder#digest]; 0 if no table has a feed.
    public long digest() {
        return digest;
    }

    /// The number of a key's feed; 0 if its table has none.
    public int feedOf(byte[] key) {
        Integer number = byPrefix.find(key);
        return number == null ? ofDefault : number;
    }

    public Collection<Site> sites() {
        return byTable.values();
    }

    public @Nullable Site find(String table) {
        return byTable.get(table);
    }

    public @Nullable Site find(int number) {
        return byNumber.get(number);
    }
}
