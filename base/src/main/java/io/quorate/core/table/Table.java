package io.quorate.core.table;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;

/// A table's name and options. Options that cannot be kept together are refused.
///
/// ```
/// with leaders:    | name | ack | read | reads | durability | n varint | zones |
/// without leaders: | name | QUORUM | r varint | w varint | conflict | sloppy u8 | durability | n varint | zones |
/// ```
/// All but the numbers are sized text. A time for `ONCE` other than the usual one follows `reads`, as in `LEASE/5m`.
/// A bound of `commit-wait` follows that time, as in `LEASE/1h/7ms`, and a capacity that, as in
/// `LEASE/1h/off/1024/LRU`. The milliseconds and bytes of a change feed come last.
/// Unusual values of `split-bytes` and `salt` follow the durability, as in `FSYNC/1024/8`.
///
/// @param name one to 64 letters, digits, `.`, `_` and `-`; not `system`
/// @param durability the state in which a replica counts as having a write
/// @param placement placement class of the table's partitions
public record Table(
        String name, Replication replication, Durability durability, PlacementClass placement, Spread spread) {
    /// In the place of `ack`: the table has no leaders.
    private static final String QUORUM = "QUORUM";

    public Table {
        TableName.checked(name);
        if (name.equals(TableName.SYSTEM)) throw new IllegalArgumentException("table name 'system' is reserved");
        placement = new PlacementClass(
                placement.n(), placement.zones(), placement.division(), placement.buckets(), name, placement.regions());
        checkSpread(name, replication, placement, spread);
        switch (replication) {
            case Replication.Log log -> {
                if (log.capacity().evicts() && spread.isSalted()) {
                    throw new IllegalArgumentException("table '" + name
                            + "': eviction would take single parts of keys with salt (use evict=none, or salt=1)");
                }
                if (!log.changes().isOff() && spread.isSalted()) {
                    throw new IllegalArgumentException("table '" + name
                            + "': a change feed would show the parts of keys with salt (use changes=off, or salt=1)");
                }
                if (log.ack() == Ack.LEADER && log.read() == ReadLevel.LINEARIZABLE) {
                    throw new IllegalArgumentException("table '" + name
                            + "': read=linearizable could not be kept with ack=leader, since a failover may lose writes"
                            + " that were read (use ack=majority, or read=causal or eventual)");
                }
            }
            case Replication.Quorum quorum -> {
                if (name.equals(TableName.DEFAULT)) {
                    throw new IllegalArgumentException("table default must have leaders: replication=quorum is for"
                            + " tables of their own (TABLE CREATE carts replication=quorum)");
                }
                if (placement.isWhole()) {
                    throw new IllegalArgumentException("table '" + name
                            + "': partition=one needs a leader, which orders the writes to all keys, and replication="
                            + "quorum has none (use replication=log, or partition=hash)");
                }
                Regions regions = placement.regions();
                if (!regions.leader().isEmpty() || !regions.followers().isEmpty()) {
                    throw new IllegalArgumentException(
                            "table '" + name
                                    + "': leader-region and follower-regions need leaders (use replication=log, or AT local_quorum for requests that stay in their region)");
                }
                check("r", quorum.r(), placement.n());
                check("w", quorum.w(), placement.n());
            }
        }
    }

    /// A table without `split-bytes` and `salt`.
    public Table(String name, Replication replication, Durability durability, PlacementClass placement) {
        this(name, replication, durability, placement, Spread.USUAL);
    }

    /// A table with leaders.
    public Table(
            String name, Ack ack, ReadLevel read, LeaderProof reads, Durability durability, PlacementClass placement) {
        this(name, new Replication.Log(ack, read, reads, OnceTime.USUAL), durability, placement);
    }

    private static void checkSpread(String name, Replication replication, PlacementClass placement, Spread spread) {
        String wrong = "";
        if (replication instanceof Replication.Quorum && (placement.isRanged() || !spread.equals(Spread.USUAL))) {
            wrong = "partition=range, split-bytes and salt need leaders (use replication=log)";
        } else if (name.equals(TableName.DEFAULT) && (placement.isRanged() || spread.isSalted())) {
            wrong = "partition=range and salt are for tables of their own (TABLE CREATE events partition=range ADOPT)";
        } else if (spread.isSalted() && placement.division() != Division.HASH) {
            wrong = "salt needs partition=hash (a range table has buckets)";
        } else if (placement.isWhole() && spread.splitBytes() > 0) {
            wrong = "partition=one never splits (leave split-bytes out)";
        }
        if (!wrong.isEmpty()) throw new IllegalArgumentException("table '" + name + "': " + wrong);
    }

    private static void check(String option, int count, int n) {
        if (0 <= count && count <= n) return;
        throw new IllegalArgumentException(option + "=" + count + " (must be 1 to n=" + n + ")");
    }

    /// The same table with its keys divided otherwise.
    ///
    /// @throws IllegalArgumentException if the table has no leaders, and one partition is to have all keys
    public Table with(Division division) {
        return new Table(
                name,
                replication,
                durability,
                placement.with(division),
                division == Division.ONE ? Spread.USUAL : spread);
    }

    /// The same table in the partitions of another class.
    public Table in(PlacementClass other) {
        return new Table(name, replication, durability, other);
    }

    // ---- With leaders ----

    /// When a write is acknowledged.
    public Ack ack() {
        return log().ack();
    }

    /// The default level of a read.
    public ReadLevel read() {
        return log().read();
    }

    /// The way in which a leader makes sure that it still leads.
    public LeaderProof reads() {
        return log().reads();
    }

    /// The time for which tokens of `ONCE` are kept.
    public OnceTime once() {
        return log().once();
    }

    /// The bound on all clocks; off for a table without leaders.
    public ClockBound commitWait() {
        return replication instanceof Replication.Log log ? log.commitWait() : ClockBound.OFF;
    }

    /// The bound on the size; none for a table without leaders.
    public Capacity capacity() {
        return replication instanceof Replication.Log log ? log.capacity() : Capacity.UNBOUNDED;
    }

    /// The history that the change feed keeps; off for a table without leaders.
    public Retention changes() {
        return replication instanceof Replication.Log log ? log.changes() : Retention.OFF;
    }

    private Replication.Log log() {
        if (replication instanceof Replication.Log log) return log;
        throw new IllegalStateException("table " + name + " has no leaders");
    }

    // ---- Without leaders ----

    /// The options of a table without leaders; empty for one with leaders.
    public Optional<Replication.Quorum> quorum() {
        return replication instanceof Replication.Quorum quorum ? Optional.of(quorum) : Optional.empty();
    }

    /// Number of replicas that a table without leaders waits for.
    ///
    /// @param count `r` or `w` of its options
    public int replicas(int count) {
        return count == Replication.Quorum.MAJORITY ? placement.n() / 2 + 1 : count;
    }

    /// The same table, in which `r` and `w` that are a majority stay one when n changes.
    Table withMajorities() {
        if (!(replication instanceof Replication.Quorum(int r, int w, Conflict conflict, boolean isSloppy)))
            return this;
        var again = new Replication.Quorum(asMajority(r), asMajority(w), conflict, isSloppy);
        return new Table(name, again, durability, placement);
    }

    private int asMajority(int count) {
        return count == replicas(Replication.Quorum.MAJORITY) ? Replication.Quorum.MAJORITY : count;
    }

    // ---- Encoding ----

    /// Appends the encoded table to a sink.
    public void encode(ByteSink sink) {
        sink.putText(name);
        switch (replication) {
            case Replication.Log log -> {
                sink.putText(log.ack().name());
                sink.putText(log.read().name());
                Capacity capacity = log.capacity();
                String feed = log.changes().isOff()
                        ? ""
                        : "/" + log.changes().millis() + "/" + log.changes().bytesMax();
                String bound = capacity.equals(Capacity.UNBOUNDED) && feed.isEmpty()
                        ? ""
                        : "/" + capacity.bytesMax() + "/" + capacity.eviction().name() + feed;
                String wait = log.commitWait().isOff() && bound.isEmpty()
                        ? ""
                        : "/" + log.commitWait().word() + bound;
                boolean isUsual = log.once().equals(OnceTime.USUAL) && wait.isEmpty();
                sink.putText(
                        log.reads().name() + (isUsual ? "" : "/" + log.once().word()) + wait);
            }
            case Replication.Quorum quorum -> {
                sink.putText(QUORUM);
                sink.putVarint(quorum.r());
                sink.putVarint(quorum.w());
                sink.putText(quorum.conflict().name());
                sink.putByte(quorum.isSloppy() ? 1 : 0);
            }
        }
        sink.putText(durability.name()
                + (spread.equals(Spread.USUAL) ? "" : "/" + spread.splitBytes() + "/" + spread.salt()));
        encode(placement, sink);
    }

    /// Decodes what [#encode(ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not a table
    public static Table decode(ByteSource source) {
        String name = source.getText();
        String ack = source.getText();
        Replication replication = ack.equals(QUORUM) ? quorum(source) : log(ack, source);
        String[] words = source.getText().split("/", 3);
        Durability durability = ByteSource.oneOf(words[0], Durability.values());
        PlacementClass placement = decodePlacement(source);
        try {
            Spread spread =
                    words.length < 3 ? Spread.USUAL : new Spread(Long.parseLong(words[1]), Integer.parseInt(words[2]));
            return new Table(name, replication, durability, placement, spread);
        } catch (IllegalArgumentException contradiction) {
            throw new MalformedException(String.valueOf(contradiction.getMessage()));
        }
    }

    private static Replication log(String ack, ByteSource source) {
        Ack its = ByteSource.oneOf(ack, Ack.values());
        ReadLevel read = source.getOneOf(ReadLevel.values());
        String[] reads = source.getText().split("/", 7);
        OnceTime once;
        ClockBound commitWait;
        Capacity capacity;
        Retention changes;
        try {
            once = reads.length == 1 ? OnceTime.USUAL : OnceTime.of(reads[1]);
            commitWait = reads.length < 3 ? ClockBound.OFF : ClockBound.of(reads[2]);
            capacity = reads.length < 5
                    ? Capacity.UNBOUNDED
                    : new Capacity(Long.parseLong(reads[3]), ByteSource.oneOf(reads[4], Eviction.values()));
            changes = reads.length < 7
                    ? Retention.OFF
                    : new Retention(Long.parseLong(reads[5]), Long.parseLong(reads[6]));
        } catch (IllegalArgumentException wrong) {
            throw new MalformedException(String.valueOf(wrong.getMessage()));
        }
        return new Replication.Log(
                its, read, ByteSource.oneOf(reads[0], LeaderProof.values()), once, commitWait, capacity, changes);
    }

    private static Replication quorum(ByteSource source) {
        return new Replication.Quorum(
                number(source), number(source), source.getOneOf(Conflict.values()), source.getByte() != 0);
    }

    private static int number(ByteSource source) {
        long number = source.getVarint();
        if (number < 0 || number > PlacementClass.N_MAX)
            throw new MalformedException("a number of replicas: " + number);
        return (int) number;
    }

    /// Appends a placement class to a sink: `| n varint | zones sized |`. An unusual division follows the zones, as in
    /// `ANY/ONE` and `ANY/RANGE/buckets/table`: a class has no room for a field that older programs would skip.
    /// Options about regions come last, as in `ANY|eu|ZONE|ap,us`.
    public static void encode(PlacementClass placement, ByteSink sink) {
        sink.putVarint(placement.n());
        String zones = placement.zones().name();
        String text = switch (placement.division()) {
            case HASH -> zones;
            case ONE -> zones + "/ONE";
            case RANGE -> zones + "/RANGE/" + placement.buckets() + "/" + placement.table();
        };
        sink.putText(
                placement.regions().equals(Regions.NONE)
                        ? text
                        : text + "|" + placement.regions().encoded());
    }

    /// Decodes what [#encode(PlacementClass, ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not a placement class
    public static PlacementClass decodePlacement(ByteSource source) {
        long n = source.getVarint();
        String[] parts = source.getText().split("\\|", 2);
        String[] words = parts[0].split("/", 4);
        Zones zones = ByteSource.oneOf(words[0], Zones.values());
        Division division = words.length == 1 ? Division.HASH : ByteSource.oneOf(words[1], Division.values());
        if (n < 1 || n > PlacementClass.N_MAX) throw new MalformedException("n is " + Long.toUnsignedString(n));
        try {
            Regions regions = parts.length == 1 ? Regions.NONE : Regions.decode(parts[1]);
            return words.length < 4
                    ? new PlacementClass((int) n, zones, division, 1, "", regions)
                    : new PlacementClass((int) n, zones, division, Integer.parseInt(words[2]), words[3], regions);
        } catch (IllegalArgumentException wrong) {
            throw new MalformedException(String.valueOf(wrong.getMessage()));
        }
    }
}
