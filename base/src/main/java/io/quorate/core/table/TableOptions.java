package io.quorate.core.table;

import io.quorate.core.table.Replication.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A table's options as users write them: `ack=majority read=linearizable`, in any order, each at most once.
///
/// An option that is not built yet is refused, unless its value describes what happens anyway.
public final class TableOptions {
    private static final List<String> OF_LOG =
            List.of("ack", "read", "reads", "once", "commit-wait", "max-bytes", "evict", "changes", "changes-bytes");
    private static final List<String> OF_QUORUM = List.of("r", "w", "conflict", "sloppy");

    private TableOptions() {}

    /// All options of a table as words, in a fixed order. `partition=hash`, `once=1h` and `commit-wait=off` are left
    /// out.
    public static List<String> of(Table table) {
        List<String> words = new ArrayList<>();
        words.add("replication=" + (table.quorum().isPresent() ? "quorum" : "log"));
        words.add("n=" + table.placement().n());
        words.add("zones=" + word(table.placement().zones()));
        PlacementClass placement = table.placement();
        words.addAll(placement.regions().words());
        if (placement.division() != Division.HASH) words.add("partition=" + word(placement.division()));
        if (placement.buckets() > 1) words.add("buckets=" + placement.buckets());
        if (placement.isRanged() || table.spread().splitBytes() > 0)
            words.add("split-bytes=" + table.spread().splitWord());
        if (table.spread().isSalted()) words.add("salt=" + table.spread().salt());
        switch (table.replication()) {
            case Replication.Log log -> {
                words.add("ack=" + word(log.ack()));
                words.add("read=" + word(log.read()));
                words.add("reads=" + word(log.reads()));
                if (!log.once().equals(OnceTime.USUAL))
                    words.add("once=" + log.once().word());
                if (!log.commitWait().isOff())
                    words.add("commit-wait=" + log.commitWait().word());
                if (!log.capacity().equals(Capacity.UNBOUNDED))
                    words.addAll(log.capacity().words());
                if (!log.changes().isOff()) words.addAll(log.changes().words());
            }
            case Quorum quorum -> {
                words.add("r=" + table.replicas(quorum.r()));
                words.add("w=" + table.replicas(quorum.w()));
                words.add("conflict=" + word(quorum.conflict()));
            }
        }
        words.add("durability=" + word(table.durability()));
        return List.copyOf(words);
    }

    /// Parses a new table. Options that are not given are those of the preset; without a preset, the safest ones.
    ///
    /// @param words `option=value` each, after `AS` and a preset if there is one
    /// @throws IllegalArgumentException if an option is invalid, contradicts another one or is not built yet
    public static Table created(String name, List<String> words) {
        boolean hasPreset = !words.isEmpty() && words.getFirst().equalsIgnoreCase("AS");
        if (!hasPreset) return changed(Preset.STRONG.table(name), words, true);
        if (words.size() < 2) {
            throw new IllegalArgumentException(
                    "AS (must be followed by a preset: strong, causal, available, fast or cache)");
        }
        return changed(preset(words.get(1)).table(name), words.subList(2, words.size()), true);
    }

    /// A table with some of its options changed.
    ///
    /// @throws IllegalArgumentException as [#created]
    public static Table altered(Table table, List<String> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("nothing to alter (name at least one option, as in ack=all)");
        }
        return changed(table, words, false);
    }

    private static Preset preset(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "strong" -> Preset.STRONG;
            case "available" -> Preset.AVAILABLE;
            case "fast" -> Preset.FAST;
            case "cache" -> Preset.CACHE;
            case "causal" -> Preset.CAUSAL;
            default ->
                throw new IllegalArgumentException(
                        "AS " + word + " (must be strong, causal, available, fast or cache)");
        };
    }

    /// @param isNew whether options that are not given may follow from others
    private static Table changed(Table base, List<String> words, boolean isNew) {
        SortedMap<String, String> options = split(words);

        Replication former = replication(base.replication(), taken(options, "replication"));
        Replication wanted = switch (former) {
            case Replication.Log log -> changed(log, options, isNew);
            case Quorum quorum -> changed(quorum, options);
        };
        Division division = option(options, "partition", base.placement().division(), Division.values());
        int buckets = division == Division.RANGE ? base.placement().buckets() : 1;
        var spread = new Spread(
                taken(options, "split-bytes")
                        .map(Spread::splitBytesOf)
                        .orElse(division == Division.ONE ? 0 : base.spread().splitBytes()),
                count(options, "salt", base.spread().salt(), Spread.SALT_MAX));
        var placement = new PlacementClass(
                taken(options, "n")
                        .map(TableOptions::copies)
                        .orElse(base.placement().n()),
                option(options, "zones", base.placement().zones(), Zones.values()),
                division,
                count(options, "buckets", buckets, PlacementClass.BUCKETS_MAX),
                base.name(),
                changed(base.placement().regions(), options));
        Durability durability = option(options, "durability", base.durability(), Durability.values());
        if (!options.isEmpty()) throw unknown(options.firstKey());
        Table table = new Table(base.name(), wanted, durability, placement, spread).withMajorities();
        // Clients of Redis set the policy of `default` and its bound in either order.
        if (table.capacity().evicts()
                && !table.capacity().isBounded()
                && !table.name().equals(TableName.DEFAULT)) {
            throw new IllegalArgumentException(
                    "evict=" + table.capacity().eviction().word() + " needs a bound (add one, as in max-bytes=1gib)");
        }
        return table;
    }

    /// The replication that the other options change: a new one begins with the safest options.
    private static Replication replication(Replication base, Optional<String> wanted) {
        if (wanted.isEmpty()) return base;
        return switch (wanted.get().toLowerCase(Locale.ROOT)) {
            case "log" -> base instanceof Replication.Log ? base : Preset.STRONG.replication();
            case "quorum" ->
                base instanceof Quorum ? base : new Quorum(Quorum.MAJORITY, Quorum.MAJORITY, Conflict.SIBLINGS, false);
            default -> throw new IllegalArgumentException("replication=" + wanted.get() + " (must be log or quorum)");
        };
    }

    private static Replication changed(Replication.Log base, SortedMap<String, String> options, boolean isNew) {
        Ack ack = option(options, "ack", base.ack(), Ack.values());
        boolean isReadGiven = options.containsKey("read");
        ReadLevel read = option(options, "read", base.read(), ReadLevel.values());
        LeaderProof reads = option(options, "reads", base.reads(), LeaderProof.values());
        if (isNew && ack == Ack.LEADER && !isReadGiven && read == ReadLevel.LINEARIZABLE) read = ReadLevel.EVENTUAL;
        OnceTime once = taken(options, "once").map(OnceTime::of).orElse(base.once());
        ClockBound commitWait =
                taken(options, "commit-wait").map(ClockBound::of).orElse(base.commitWait());
        Capacity capacity = base.capacity().changed(taken(options, "max-bytes"), taken(options, "evict"));
        Retention changes = base.changes().changed(taken(options, "changes"), taken(options, "changes-bytes"));
        refuse(options, OF_QUORUM, "quorum");
        return new Replication.Log(ack, read, reads, once, commitWait, capacity, changes);
    }

    private static Regions changed(Regions base, SortedMap<String, String> options) {
        Optional<String> leader = taken(options, "leader-region");
        if (leader.filter(String::isEmpty).isPresent()) Regions.checkName("leader-region", "");
        return new Regions(
                leader.map(name -> name.equalsIgnoreCase(Regions.ANY) ? "" : name)
                        .orElse(base.leader()),
                option(options, "survive", base.survive(), Regions.Survive.values()),
                taken(options, "follower-regions")
                        .map(names -> names.equalsIgnoreCase(Regions.NO_FOLLOWERS)
                                ? List.<String>of()
                                : List.of(names.split(",", -1)))
                        .orElse(base.followers()));
    }

    private static Replication changed(Quorum base, SortedMap<String, String> options) {
        int r = taken(options, "r").map(value -> replicas("r", value)).orElse(base.r());
        int w = taken(options, "w").map(value -> replicas("w", value)).orElse(base.w());
        Conflict conflict = option(options, "conflict", base.conflict(), Conflict.values());
        taken(options, "sloppy").ifPresent(value -> onlyBuilt("sloppy", value, "no", "yes"));
        if (taken(options, "changes")
                .filter(time -> !time.equalsIgnoreCase("off"))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "a change feed needs leaders, because merges destroy the history of a key"
                            + " (use replication=log, or leave changes out)");
        }
        refuse(options, OF_LOG, "log");
        return new Quorum(r, w, conflict, base.isSloppy());
    }

    private static void refuse(SortedMap<String, String> options, List<String> others, String replication) {
        for (String name : options.keySet()) {
            if (!others.contains(name)) continue;
            throw new IllegalArgumentException("'" + name + "' is an option of replication=" + replication);
        }
    }

    private static IllegalArgumentException unknown(String name) {
        return new IllegalArgumentException(
                "option '" + name + "' (must be replication, n, zones, survive, partition"
                        + " or durability; with leaders ack, read, reads, once, commit-wait, max-bytes, evict, changes, changes-bytes, split-bytes, buckets, salt, leader-region or follower-regions; without r, w, conflict or sloppy)");
    }

    private static SortedMap<String, String> split(List<String> words) {
        SortedMap<String, String> options = new TreeMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) throw new IllegalArgumentException("'" + word + "' (must be option=value, as in ack=all)");
            String name = word.substring(0, equals).toLowerCase(Locale.ROOT);
            if (options.put(name, word.substring(equals + 1)) != null) {
                throw new IllegalArgumentException("option '" + name + "' is given twice");
            }
        }
        return options;
    }

    // ---- Values ----

    private static Optional<String> taken(SortedMap<String, String> options, String name) {
        return Optional.ofNullable(options.remove(name));
    }

    private static <E extends Enum<E>> E option(SortedMap<String, String> options, String name, E base, E[] values) {
        return taken(options, name).map(value -> oneOf(name, value, values)).orElse(base);
    }

    private static int copies(String value) {
        if (value.matches("[1-9]")) return value.charAt(0) - '0';
        throw new IllegalArgumentException("n=" + value + " (must be 1 to " + PlacementClass.N_MAX + ")");
    }

    private static int replicas(String name, String value) {
        if (value.matches("[1-9]")) return value.charAt(0) - '0';
        throw new IllegalArgumentException(name + "=" + value + " (must be 1 to n)");
    }

    /// The division of the table `default`.
    ///
    /// @param value `one` or `hash`, as users write it
    public static Division division(String value) {
        return oneOf("partition", value, new Division[] {Division.HASH, Division.ONE});
    }

    private static void onlyBuilt(String name, String value, String built, String planned) {
        if (value.equalsIgnoreCase(built)) return;
        if (value.equalsIgnoreCase(planned)) {
            throw new IllegalArgumentException(name + "=" + planned + " is not built yet: use " + built);
        }
        throw new IllegalArgumentException(name + "=" + value + " (must be " + built + ")");
    }

    private static int count(SortedMap<String, String> options, String name, int base, int max) {
        String value = taken(options, name).orElse(Integer.toString(base));
        if (value.matches("[1-9][0-9]?") && Integer.parseInt(value) <= max) return Integer.parseInt(value);
        throw new IllegalArgumentException(name + "=" + value + " (must be 1 to " + max + ")");
    }

    private static <E extends Enum<E>> E oneOf(String name, String value, E[] values) {
        List<String> allowed = new ArrayList<>();
        for (E each : values) {
            if (word(each).equals(value.toLowerCase(Locale.ROOT))) return each;
            allowed.add(word(each));
        }
        throw new IllegalArgumentException(name + "=" + value + " (must be one of " + String.join(", ", allowed) + ")");
    }

    /// A value as users write it.
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
