package io.quorate.core.shard.cache;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Transit;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.store.GivenUse;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Eviction;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A shard's part in keeping the tables with `max-bytes` within their bounds. Without such tables it does nothing.
public final class Caches implements Transit.Observer {
    /// The other shards of a cluster.
    ///
    /// @param runsCurrent true if all nodes run this release
    public record Cluster(
            Supplier<List<ShardId>> others, IntFunction<Optional<ShardId>> leaderOf, BooleanSupplier runsCurrent) {}

    /// Keys of a table whose sizes are remembered, in all its partitions together and at least in each.
    private static final int SAMPLE_KEYS = 65_536;

    private static final int SAMPLE_KEYS_MIN = 2_048;

    /// The ranks of all keys take at most as much memory as a command may read, and a rank about so many bytes.
    private static final int RANK_BYTES = 32;

    private static final int RANKS_MIN = 64;

    /// The pause of a write that waits for room, and its longest wait.
    private static final long PAUSE_NANOS = 2_000_000;

    private static final long PATIENCE_NANOS = 5_000_000_000L;
    private static final Tag<long[]> PAUSES = new Tag<>();

    private final ShardContext shard;
    private final Evictor evictor;
    private final long rankCountMax;
    private final SortedMap<String, Budget> budgets = new TreeMap<>();
    private final SortedMap<Integer, Meter> meters = new TreeMap<>();
    private final SortedMap<String, Long> evictedCounts = new TreeMap<>();

    /// The names of all tables but `default`.
    private ByPrefix<String> names = new ByPrefix<>();

    private Set<String> known = new TreeSet<>();

    /// The versions of the map that the budgets' tables, and their shares, have followed.
    private long version = -1;

    private long refreshedVersion = -1;
    private int ranksOfShare = RANKS_MIN;

    /// Null on a single node.
    private @Nullable CacheMessages messages;

    /// @param isWatched true for the heads that a client's transaction watches
    public Caches(ShardContext shard, PartitionContext storage, KeyspaceCounts counts, Predicate<RowKey> isWatched) {
        this.shard = shard;
        evictor = new Evictor(
                storage,
                (table, count) -> {
                    counts.countEvicted(count);
                    evictedCounts.merge(table.name(), (long) count, Long::sum);
                },
                isWatched,
                this::followTables);
        rankCountMax = storage.memory().readBytesMax() / RANK_BYTES;
    }

    /// Connects this shard to the others.
    public void join(Cluster cluster, Function<PeerService, PeerChannel> carry) {
        messages = new CacheMessages(budgets, cluster, carry);
    }

    /// The size of a table with a bound, estimated; 0 for other tables.
    public long usedBytes(String table) {
        Budget budget = budgets.get(table);
        return budget == null ? 0 : budget.estimatedBytes();
    }

    /// The highest [#usedBytes] that this shard has seen.
    public long peakBytes(String table) {
        Budget budget = budgets.get(table);
        return budget == null ? 0 : budget.peakBytes();
    }

    /// The part of [#usedBytes] in the partitions that this shard leads.
    public long ledBytes(String table) {
        Budget budget = budgets.get(table);
        return budget == null ? 0 : budget.ownBytes();
    }

    /// True if a table refuses new data.
    public boolean isFull(String table) {
        Budget budget = budgets.get(table);
        return budget != null && budget.isFull();
    }

    /// The keys of a table that this shard has evicted.
    public long evictedCount(String table) {
        return evictedCounts.getOrDefault(table, 0L);
    }

    private @Nullable Budget budgetOf(byte[] key) {
        return budgets.get(Objects.requireNonNullElse(names.find(key), TableName.DEFAULT));
    }

    // ---- Requests ----

    /// Counts a request as a use of its keys, on the node of its client.
    public void use(Request request) {
        if (budgets.isEmpty()
                || request.connection().isNode()
                || !request.connection().client().touchesKeys()) return;
        for (Invocation part : MultiState.partsOf(request)) {
            if (!part.command().runsScript())
                use(part.command(), part.arguments(), part.options().database());
        }
    }

    /// Counts a script's command as a use of its keys, where the script runs: it need not have declared them.
    public void use(Execution script, Command command, Execution call) {
        if (budgets.isEmpty()) return;
        script.effect(() -> {
            if (((Connection) script.caller()).client().touchesKeys()) use(command, call.arguments(), call.database());
        });
    }

    private void use(Command command, byte[][] arguments, int database) {
        // The leader counts the write of RESTORE. A use that arrived later would replace the one that it has given.
        if (!command.usesKeys() || command.name().equals("restore")) return;
        for (byte[] key : command.keysOf(arguments)) use(Key.of(database, key), command.is(Command.Flag.DENYOOM));
    }

    private void use(Key key, boolean isWritten) {
        followTables();
        Budget budget = budgetOf(key.bytes());
        if (budget == null || !budget.table().capacity().evicts()) return;
        if (isWritten && Ranks.isByFrequency(budget.table().capacity().eviction())) return; // the leader counts it
        int partition = shard.partitions()
                .map()
                .map(map -> map.partitionOf(budget.table(), key.bytes(), key.slot()))
                .orElse(Partitions.ONLY);
        Share share = budget.shares.get(partition);
        if (share != null) share.use(Spots.of(key.head()));
        else if (messages != null) messages.use(budget.table().name(), partition, Spots.of(key.head()));
    }

    /// Replaces the uses of a key, if this shard leads it and may evict it.
    public void restore(GivenUse given) {
        long spot = Spots.of(given.place());
        for (Budget budget : budgets.values()) {
            for (Share share : budget.shares.values()) share.ranks.restore(spot, given);
        }
    }

    /// Lets a run be committed, unless it may add data to a table that is full.
    public Verdict admit(Request request, Transaction run) {
        if (!run.mayGrow() && run.transfers().isEmpty() || run.isReadOnly()) return CONTINUE;
        refreshIfDue();
        return budgets.isEmpty() ? CONTINUE : admitToBudgets(request, run);
    }

    private Verdict admitToBudgets(Request request, Transaction run) {
        List<Budget> entered = enteredBy(run.transfers());
        Budget last = null;
        for (WriteSet.Change change : run.writeSet().changes()) {
            if (!(change instanceof WriteSet.Change.Put put) || !Meter.isHead(put.key())) continue;
            Budget budget = budgetOf(Key.bytesOfHead(put.key().bytes()));
            if (budget == null || !run.mayGrow() && !entered.contains(budget)) continue;
            boolean isBound = run.heedsQuotas() || entered.contains(budget);
            if ((isBound || budget.table().capacity().evicts())
                    && Share.sizeOf(put.key(), Head.decode(put.value()))
                            > budget.table().capacity().bytesMax()) return refusal(budget, "is too small for this key");
            if (budget.equals(last)) continue;
            last = budget;
            Budget.Answer answer = budget.admit();
            if (answer == Budget.Answer.REFUSE && meters.values().stream().anyMatch(Meter::isFlushed)) {
                refresh();
                answer = budget.admit();
            }
            if (answer == Budget.Answer.REFUSE && isBound) return refusal(budget, "is full");
            if (budget.isOver()) shard.env().schedule(0, () -> evictor.goOn(budget));
            if (answer != Budget.Answer.WAIT && (answer != Budget.Answer.COUNT || !isBound)) continue;
            Verdict verdict = await(request, budget, answer);
            if (isBound || verdict instanceof Verdict.Wait) return verdict;
        }
        return CONTINUE;
    }

    /// The tables with a bound that get data of other tables.
    private List<Budget> enteredBy(List<Transaction.Transfer> transfers) {
        if (transfers.isEmpty()) return List.of();
        List<Budget> entered = new ArrayList<>();
        for (Transaction.Transfer transfer : transfers) {
            Budget to = budgetOf(transfer.to().bytes());
            if (to != null && !to.equals(budgetOf(transfer.from().bytes())) && !entered.contains(to)) entered.add(to);
        }
        return entered;
    }

    private Verdict await(Request request, Budget budget, Budget.Answer answer) {
        long now = shard.env().monotonicNanos();
        long[] firstAndLast = request.state(PAUSES, () -> new long[] {now, now});
        if (now - firstAndLast[1] > PATIENCE_NANOS / 2) firstAndLast[0] = now; // it has waited for something else since
        firstAndLast[1] = now;
        if (now - firstAndLast[0] <= PATIENCE_NANOS)
            return shard.scheduler().delay(request, WaitReason.TURN, PAUSE_NANOS);
        if (answer == Budget.Answer.WAIT) return refusal(budget, "is full, and its keys cannot be evicted now");
        return new Verdict.Refuse(Reply.error("TRYAGAIN table " + budget.table().name()
                + " may be full, and its keys are still being counted, which needs a leader for each partition:"
                + " nothing was written, try again"));
    }

    /// The error begins as that of Redis, by which libraries know it.
    private static Verdict refusal(Budget budget, String why) {
        String name = budget.table().name();
        return new Verdict.Refuse(Reply.error("OOM command not allowed when used memory > 'maxmemory'. Table " + name
                + " " + why + " (" + String.join(" ", budget.table().capacity().words())
                + "), and nothing was written: delete keys, or TABLE ALTER " + name + " max-bytes=..."));
    }

    // ---- Moves ----

    @Override
    public void begins(Transit transit) {
        refresh();
        if (!budgets.isEmpty() && isLed(transit.partition()))
            meterOf(transit.partition()).begin(transit);
    }

    @Override
    public void carries(Partition partition, List<WriteSet.Change.OfRow> rows) {
        Meter meter = meters.get(partition.number());
        if (meter == null || !meter.isInTransit()) return;
        for (WriteSet.Change.OfRow row : rows) {
            Budget budget =
                    Meter.isHead(row.key()) ? budgetOf(Key.bytesOfHead(row.key().bytes())) : null;
            if (budget == null) continue;
            Share keys = meter.movingOf(budget, () -> emptyShare(meter, budget));
            if (row instanceof WriteSet.Change.Put put) keys.put(row.key(), Head.decode(put.value()), false);
            else keys.remove(Spots.of(row.key()));
        }
    }

    // ---- Periodic work ----

    public void tick() {
        refresh();
        if (budgets.isEmpty()) return;
        List.copyOf(budgets.values()).forEach(evictor::begin);
        if (messages != null) messages.send(shard.env().monotonicNanos());
    }

    /// Brings the budgets up to date. Evicts nothing, because a run that is not committed yet may rely on any key.
    private void refresh() {
        followTables();
        refreshedVersion = version;
        if (budgets.isEmpty() && meters.isEmpty()) return;
        followReigns();
        for (Budget budget : budgets.values()) {
            budget.shares.values().forEach(Share::refine);
            budget.tick();
        }
    }

    private void refreshIfDue() {
        if (refreshedVersion != shard.partitions().version()) refresh();
    }

    private void followTables() {
        Partitions partitions = shard.partitions();
        if (version == partitions.version()) return;
        version = partitions.version();
        List<KnownTables.Entry> tables;
        try {
            tables = partitions.knownTables().tables();
        } catch (Refusal _) {
            return; // the node does not know its cluster yet
        }
        names = new ByPrefix<>();
        Set<String> bounded = new TreeSet<>();
        for (KnownTables.Entry entry : tables) {
            Table table = entry.table();
            if (!table.name().equals(TableName.DEFAULT)) names.put(table.name(), table.name());
            if (!table.capacity().isBounded()) continue;
            Set<Integer> its = new TreeSet<>();
            partitions.siteOf(table.name()).ifPresent(site -> site.areas().forEach(area -> its.add(area.partition())));
            if (its.isEmpty()) continue; // the table comes or goes
            bounded.add(table.name());
            budgets.computeIfAbsent(table.name(), _ -> new Budget(table, shard.env(), shard.rules()))
                    .follow(table, its, partitions.spansIndex());
        }
        // Keys leave `default` with a table that adopts them.
        Set<String> all =
                new TreeSet<>(tables.stream().map(entry -> entry.table().name()).toList());
        if (!all.equals(known))
            Optional.ofNullable(budgets.get(TableName.DEFAULT)).ifPresent(budget -> {
                List.copyOf(budget.shares.keySet()).forEach(budget::leave);
                budget.sumUp();
            });
        known = all;
        evictedCounts.keySet().retainAll(all);
        budgets.forEach((name, budget) -> {
            if (!bounded.contains(name)) budget.shares.clear();
        });
        budgets.keySet().retainAll(bounded);
    }

    private void followReigns() {
        for (Meter meter : List.copyOf(meters.values())) {
            int number = meter.partition.number();
            boolean isCurrent = meter.spanVersion() == shard.partitions().spanVersion(number) && isNeeded(number);
            if (meter.isValid() && (isCurrent || meter.isInTransit() && !budgets.isEmpty())) continue;
            meter.end();
            meters.remove(number);
            for (Budget budget : budgets.values()) budget.leave(number);
        }
        for (Partition partition : shard.partitions().all()) {
            int number = partition.number();
            if (!isNeeded(number) || !isLed(partition)) continue;
            Meter meter = meterOf(partition);
            for (Budget budget : budgets.values()) {
                if (budget.liesIn(number) && !budget.shares.containsKey(number))
                    budget.lead(number, emptyShare(meter, budget));
            }
        }
        meters.forEach((number, meter) -> meter.follow(shard.partitions().spanVersion(number), budgets));
        int shareCount = budgets.values().stream()
                .filter(budget -> budget.table().capacity().evicts())
                .mapToInt(budget -> budget.shares.size())
                .sum();
        ranksOfShare = shard.rules()
                .limit(Math.clamp(rankCountMax / Math.max(1, shareCount), RANKS_MIN, Integer.MAX_VALUE / 4), 2);
    }

    /// Between two reigns, a follower takes requests, too.
    private static boolean isLed(Partition partition) {
        return partition.log().isServing() && partition.log().epoch() != 0;
    }

    private Meter meterOf(Partition partition) {
        return meters.computeIfAbsent(
                partition.number(),
                number -> new Meter(
                        shard.env(),
                        partition,
                        shard.partitions().spanVersion(number),
                        key -> {
                            Budget budget = budgetOf(key);
                            return budget == null ? null : budget.shares.get(number);
                        },
                        this::tick,
                        this::refreshIfDue));
    }

    private Share emptyShare(Meter meter, Budget budget) {
        Eviction eviction = budget.table().capacity().eviction();
        int sampleMax = Math.max(SAMPLE_KEYS_MIN, SAMPLE_KEYS / budget.partitionCount());
        return new Share(
                meter, eviction, new Ranks(eviction, budget.clock, () -> ranksOfShare), sampleMax, shard.rules());
    }

    private boolean isNeeded(int partition) {
        return budgets.values().stream().anyMatch(budget -> budget.liesIn(partition));
    }
}
