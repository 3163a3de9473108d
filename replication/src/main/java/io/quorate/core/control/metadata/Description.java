package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.table.Regions;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/// A node's description of itself, which may change at each start.
///
/// @param name chosen by people: 1 to 64 letters, digits, `.`, `_` and `-`
/// @param addresses the node's [Addresses], its [#level()], [#region()], [#shardCount()], [#settings()] and
///     [#commit()]: 1 to 9 entries of up to 255 bytes
/// @param zone failure domain of the node, up to 64 characters; the empty name is a zone like any other
/// @param weight relative capacity, 0 to 16: the node receives this many times the data of a node of weight 1.
public record Description(String name, List<String> addresses, String zone, int weight) {
    /// The largest ratio that the ring can represent with 64 partitions.
    public static final int WEIGHT_MAX = 16;

    /// Prefix of the level's entry among the addresses, where programs without levels ignore it.
    private static final String LEVEL = "level=";

    /// Entry among the addresses of a node that has users for the cluster that it may found.
    private static final String BRINGS_USERS = "users=1";

    /// Prefix of the entry with the commit of the node's program.
    private static final String COMMIT = "commit=";

    /// Prefix of the entry with the node's region.
    private static final String REGION = "region=";

    /// Prefix of the entry of a node with several shards.
    private static final String SHARDS = "shards=";

    /// Prefix of the entry with the node's [#settings()].
    private static final String SETTINGS = "settings=";

    private static final int NAME_CHARS_MAX = 64;
    private static final int ADDRESSES_MAX = 9;

    /// Most entries that a program without shards reads.
    private static final int OLDER_ADDRESSES_MAX = 8;

    private static final int ADDRESS_CHARS_MAX = 255;

    public Description {
        addresses = List.copyOf(addresses);
        if (!name.matches("[A-Za-z0-9._-]{1," + NAME_CHARS_MAX + "}")) {
            throw new IllegalArgumentException(
                    "node name '" + name + "' (must be 1 to " + NAME_CHARS_MAX + " letters, digits, '.', '_' or '-')");
        }
        if (addresses.isEmpty() || addresses.size() > ADDRESSES_MAX) {
            throw new IllegalArgumentException(
                    "node " + name + ": " + addresses.size() + " addresses (must be 1 to " + ADDRESSES_MAX + ")");
        }
        for (String address : addresses) {
            if (address.isEmpty() || address.length() > ADDRESS_CHARS_MAX) {
                throw new IllegalArgumentException("node " + name + ": an address of " + address.length()
                        + " characters (must be 1 to " + ADDRESS_CHARS_MAX + ")");
            }
        }
        if (zone.length() > NAME_CHARS_MAX) {
            throw new IllegalArgumentException("node " + name + ": a zone of " + zone.length()
                    + " characters (must be up to " + NAME_CHARS_MAX + ")");
        }
        if (weight < 0 || weight > WEIGHT_MAX) {
            throw new IllegalArgumentException(
                    "node " + name + ": weight " + weight + " (must be 0 to " + WEIGHT_MAX + ")");
        }
    }

    /// The description of a node that runs this program.
    public static Description ofThisProgram(String name, Addresses addresses, String zone, int weight) {
        return new Description(name, addresses.entries(), zone, weight).current();
    }

    /// The same description with another weight.
    public Description weighing(int other) {
        return new Description(name, addresses, zone, other);
    }

    /// True if the node's program is from before the last release.
    public boolean isOutdated() {
        return level() < FeatureLevel.PREVIOUS;
    }

    /// True if the node's program is of this release, or of a later one.
    public boolean isCurrent() {
        return level() >= FeatureLevel.CURRENT;
    }

    /// The same description with the level of this program.
    public Description current() {
        return at(FeatureLevel.CURRENT);
    }

    /// The same description with another level.
    public Description at(int level) {
        List<String> entries = new ArrayList<>(addresses);
        entries.removeIf(entry -> entry.startsWith(LEVEL));
        entries.add(LEVEL + level);
        return new Description(name, entries, zone, weight);
    }

    /// The newest [FeatureLevel] that the node's program knows; 0 for the first release, which names none.
    public int level() {
        for (String entry : addresses) {
            if (!entry.startsWith(LEVEL)) continue;
            try {
                return Math.max(0, Integer.parseInt(entry.substring(LEVEL.length())));
            } catch (NumberFormatException _) {
                return 0;
            }
        }
        return 0;
    }

    /// The same description, of a node that has users for the cluster that it may found.
    public Description bringingUsers() {
        List<String> entries = new ArrayList<>(addresses);
        entries.add(BRINGS_USERS);
        return new Description(name, entries, zone, weight);
    }

    /// The same description with the commit of the node's program. Older programs read at most eight entries, so the
    /// commit is left out if there is no room: add it last.
    public Description builtFrom(String commit) {
        List<String> entries = new ArrayList<>(addresses);
        if (entries.size() < OLDER_ADDRESSES_MAX) entries.add(COMMIT + commit);
        return new Description(name, entries, zone, weight);
    }

    /// The same description with the node's [#settings()]. Only a founder that brings users can lack room for them, and
    /// names them from its next start on.
    public Description naming(Map<String, String> settings) {
        if (settings.isEmpty() || addresses.size() == ADDRESSES_MAX) return this;
        var entry = new StringJoiner(",", SETTINGS, "");
        settings.forEach((key, value) -> entry.add(key + "=" + value));
        List<String> entries = new ArrayList<>(addresses);
        entries.add(entry.toString());
        return new Description(name, entries, zone, weight);
    }

    /// The values that the node's own settings store in the cluster, by their keys.
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        for (String setting : find(SETTINGS).orElse("").split(",", -1)) {
            String[] words = setting.split("=", 2);
            if (words.length == 2) settings.put(words[0], words[1]);
        }
        return settings;
    }

    /// The commit of the node's program; empty if the node names none.
    public Optional<String> commit() {
        return find(COMMIT);
    }

    /// The same description, of a node in a region; the empty name adds none.
    public Description inRegion(String region) {
        if (region.isEmpty()) return this;
        Regions.checkName("region", region);
        List<String> entries = new ArrayList<>(addresses);
        entries.add(REGION + region);
        return new Description(name, entries, zone, weight);
    }

    /// The group of zones that the node is in. The empty name is a region like any other.
    public String region() {
        return find(REGION).orElse("");
    }

    /// The zone with its region: zones of the same name in two regions are two zones.
    public String domain() {
        return find(REGION).map(region -> region + "/" + zone).orElse(zone);
    }

    /// The same description, of a process with so many shards. The commit makes room if need be.
    public Description running(int shardCount) {
        List<String> entries = new ArrayList<>(addresses);
        entries.removeIf(entry -> entry.startsWith(SHARDS));
        if (shardCount > 1) entries.add(SHARDS + shardCount);
        if (entries.size() > OLDER_ADDRESSES_MAX) entries.removeIf(entry -> entry.startsWith(COMMIT));
        if (entries.size() > ADDRESSES_MAX) entries.removeIf(entry -> entry.startsWith(SETTINGS));
        return new Description(name, entries, zone, weight);
    }

    /// The least number of shards that the process runs.
    public int shardCount() {
        return find(SHARDS)
                .filter(count -> count.matches("[0-9]{1,3}"))
                .map(count -> Math.clamp(Integer.parseInt(count), 1, ShardId.COUNT_MAX))
                .orElse(1);
    }

    private Optional<String> find(String prefix) {
        for (String entry : addresses)
            if (entry.startsWith(prefix)) return Optional.of(entry.substring(prefix.length()));
        return Optional.empty();
    }

    /// The description of a node that has given up its damaged folder, and with it its name.
    Description ofDamaged(NodeId id) {
        String suffix = "-damaged-" + Long.toHexString(id.value() & 0xffff);
        String kept = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX - suffix.length()));
        return new Description(kept + suffix, addresses, zone, weight);
    }

    public boolean bringsUsers() {
        return addresses.contains(BRINGS_USERS);
    }

    void encode(ByteSink sink) {
        sink.putText(name);
        Fields.put(sink, addresses, Fields::putText);
        sink.putText(zone);
        sink.putVarint(weight);
    }

    static Description decode(ByteSource source) {
        return new Description(
                source.getText(),
                Fields.list(source, 1, ByteSource::getText),
                source.getText(),
                Fields.smallNumber(source));
    }
}
