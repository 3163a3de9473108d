package io.quorate.spark.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.cluster.SlotHash;
import io.quorate.client.KeyRange;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadPlan;
import io.quorate.client.Selection;
import io.quorate.client.Split;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.Lease;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.spark.TaskContext;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.connector.metric.CustomMetric;
import org.apache.spark.sql.connector.read.Batch;
import org.apache.spark.sql.connector.read.InputPartition;
import org.apache.spark.sql.connector.read.PartitionReader;
import org.apache.spark.sql.connector.read.PartitionReaderFactory;
import org.apache.spark.sql.connector.read.Statistics;
import org.apache.spark.sql.connector.read.SupportsReportStatistics;
import org.apache.spark.sql.execution.QueryExecution;
import org.apache.spark.sql.execution.SQLExecution;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.AdaptiveSparkPlanExec;
import org.apache.spark.sql.execution.columnar.InMemoryTableScanExec;
import org.apache.spark.sql.execution.exchange.Exchange;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Divides a query into pieces that follow the store's partitions, on the driver.
final class Scanning implements SupportsReportStatistics, Batch {
    /// Types whose values print as the keys that they come from.
    private static final List<DataType> PRINTED = List.of(
            DataTypes.StringType, DataTypes.LongType, DataTypes.IntegerType, DataTypes.ShortType, DataTypes.ByteType);

    private static final Set<Condition.Test> BOUNDS = EnumSet.range(Condition.Test.LESS, Condition.Test.STARTS_WITH);

    /// The splits of each piece in a further action on a frame.
    ///
    /// @param execution the id of that action
    private record Renewal(String execution, List<List<Split>> splits) implements Serializable {}

    /// Spark makes this factory once, and sends it to the executors anew for each action.
    private record Readers(Query query, AtomicReference<@Nullable Renewal> renewal) implements PartitionReaderFactory {
        @Override
        public PartitionReader<InternalRow> createReader(InputPartition partition) {
            var piece = (Piece) partition;
            Renewal newest = renewal.get();
            String execution = TaskContext.get().getLocalProperty(SQLExecution.EXECUTION_ID_KEY());
            return newest != null && newest.execution().equals(execution)
                    ? new PieceReader(query, newest.splits().get(piece.index()))
                    : new PieceReader(query, piece.splits());
        }
    }

    private final Query query;
    private final AtomicReference<@Nullable Renewal> renewal = new AtomicReference<>();
    private @Nullable Size size;
    /// The pieces, and the action that they were planned for. Spark asks again whenever it revises its plan.
    private InputPartition[] planned = {};

    private @Nullable String plannedFor;
    /// The id of the plan that this action has run; -1 for none.
    private long planId = -1;

    Scanning(Query query) {
        this.query = query;
        if (query.options().completeUpTo() == null) return;
        // Spark builds all scans of a query before it plans one, so their snapshot is complete for each of them.
        try (Lease lease = Lease.of(query.options())) {
            Source.await(lease.client(), query.options());
        }
    }

    /// No piece is columnar, but to learn that from the pieces Spark plans them at once. So an action plans all its
    /// scans together, while `cache()` and `explain()` take no snapshot that would be gone at its first use.
    @Override
    public ColumnarSupportMode columnarSupportMode() {
        return Snapshots.execution() == null ? ColumnarSupportMode.UNSUPPORTED : ColumnarSupportMode.PARTITION_DEFINED;
    }

    @Override
    public StructType readSchema() {
        StructType schema = query.columns();
        for (int i = 0; i < query.countColumns(); i++) schema = schema.add("count" + i, DataTypes.LongType, false);
        return schema;
    }

    /// Spark reuses the pieces when a frame is collected again. It tells a scan nothing of such an action, but
    /// describes the plan before each.
    @Override
    public String description() {
        renewForFurtherAction();
        String filters = query.conditions().stream()
                .map(each -> each.column() + " " + each.test() + (each.values().isEmpty() ? "" : " " + each.values()))
                .collect(Collectors.joining(", ", " PushedFilters: [", "]"));
        return "quorate" + filters + (query.limit() == Long.MAX_VALUE ? "" : " PushedLimit: " + query.limit())
                + (query.countColumns() == 0 ? "" : " PushedAggregates: [COUNT(*)]");
    }

    @Override
    public Batch toBatch() {
        return this;
    }

    @Override
    public CustomMetric[] supportedCustomMetrics() {
        return new CustomMetric[] {new BytesRead()};
    }

    @Override
    public PartitionReaderFactory createReaderFactory() {
        return new Readers(query, renewal);
    }

    @Override
    public synchronized Statistics estimateStatistics() {
        if (size == null) {
            try (Lease lease = Lease.of(query.options())) {
                List<Split> splits = pieces(lease.client(), Size.SPLITS, false).stream()
                        .flatMap(piece -> piece.splits().stream())
                        .toList();
                size = Size.of(lease.client(), query, splits);
            }
        }
        return size;
    }

    @Override
    public synchronized InputPartition[] planInputPartitions() {
        String execution = Snapshots.execution();
        if (execution != null && execution.equals(plannedFor)) return planned.clone();
        planned = piecesForTasks().toArray(InputPartition[]::new);
        plannedFor = execution;
        planId = Snapshots.running().map(QueryExecution::id).orElse(-1L);
        return planned.clone();
    }

    /// Plans the scan again if its frame is in another action, and spreads the splits over the known pieces.
    private synchronized void renewForFurtherAction() {
        if (planId < 0) return;
        String execution = Snapshots.execution();
        Renewal last = renewal.get();
        if (execution == null || execution.equals(last == null ? plannedFor : last.execution())) return;
        if (Snapshots.running()
                .filter(action -> action.id() == planId && !keepsResults(action.executedPlan()))
                .isEmpty()) return;
        var splits = new ArrayList<List<Split>>();
        for (int i = 0; i < planned.length; i++) splits.add(new ArrayList<>());
        for (Piece piece : piecesForTasks())
            splits.get(piece.index() % planned.length).addAll(piece.splits());
        renewal.set(new Renewal(execution, splits));
    }

    /// Whether Spark reuses results of a plan's first action. The rest must then come from the same snapshot.
    private static boolean keepsResults(SparkPlan plan) {
        return plan instanceof Exchange
                || plan instanceof AdaptiveSparkPlanExec
                || plan instanceof InMemoryTableScanExec
                || plan.subqueries().nonEmpty()
                || CollectionConverters.asJava(plan.children()).stream().anyMatch(Scanning::keepsResults);
    }

    private List<Piece> piecesForTasks() {
        try (Lease lease = Lease.of(query.options())) {
            return pieces(lease.client(), SparkSession.active().sparkContext().defaultParallelism(), true);
        }
    }

    private List<Piece> pieces(QuorateClient client, int splitCountMin, boolean isForTasks) {
        Selection selection = Source.await(client, query.options());
        Keys keys = query.options().keys();
        Optional<Condition> start = onKey(Condition.Test.STARTS_WITH).filter(any -> keys.isPrefix());
        if (start.isPresent()) {
            selection = selection.matching(
                    Selection.literal(keys.prefix() + start.get().values().get(0)) + "*");
        }
        Optional<Condition> lookup = onKey(Condition.Test.IN);
        var pieces = new ArrayList<Piece>();
        for (Split split : plan(client, selection, splitCountMin, isForTasks).splits()) {
            List<Split> parts = lookup.isPresent() ? narrow(split, lookup.get()) : List.of(split);
            if (!parts.isEmpty()) pieces.add(new Piece(pieces.size(), parts));
        }
        // Spark adds up the counts of the pieces, and the sum of none would be null.
        if (pieces.isEmpty()) pieces.add(new Piece(0, List.of()));
        return pieces;
    }

    /// @param isForTasks false for an estimate, which needs no snapshot
    private ReadPlan plan(QuorateClient client, Selection selection, int splitCountMin, boolean isForTasks) {
        KeyRange range = range(client);
        Optional<ReadPlan> snapshot = isForTasks
                ? Snapshots.plan(client, query.options(), selection, range, splitCountMin)
                : Optional.empty();
        return snapshot.orElseGet(() ->
                range == null ? client.plan(selection, splitCountMin) : client.plan(selection, range, splitCountMin));
    }

    /// In a range table, comparisons of a key that is a string choose the partitions and the keys to read.
    private @Nullable KeyRange range(QuorateClient client) {
        Keys keys = query.options().keys();
        List<Condition> bounds = query.conditions().stream()
                .filter(each -> BOUNDS.contains(each.test())
                        && each.column().equals(query.keyColumn())
                        && query.schema().apply(each.column()).dataType().equals(DataTypes.StringType)
                        && ((UTF8String) each.values().get(0)).isValid())
                .toList();
        String table = keys.start().split(":", -1)[0];
        if (bounds.isEmpty()
                || !keys.start().contains(":")
                || !client.tables().ranged().contains(table)) return null;
        KeyRange range = KeyRange.of(table);
        for (Condition bound : bounds) {
            String key = keys.prefix() + bound.values().get(0);
            range = switch (bound.test()) {
                case LESS -> range.before(key);
                case AT_MOST -> range.through(key);
                case GREATER -> range.after(key);
                case AT_LEAST -> range.from(key);
                default -> range.startingWith(key);
            };
        }
        return range;
    }

    private Optional<Condition> onKey(Condition.Test test) {
        return query.conditions().stream()
                .filter(each -> each.test() == test && each.column().equals(query.keyColumn()))
                .filter(each ->
                        PRINTED.contains(query.schema().apply(each.column()).dataType()))
                .findFirst();
    }

    /// The parts of a split that have the wanted keys: a hash slot for each.
    private List<Split> narrow(Split split, Condition wanted) {
        Keys keys = query.options().keys();
        var parts = new ArrayList<Split>();
        for (Object value : wanted.values()) {
            String key = keys.prefix() + value;
            int slot = SlotHash.getSlot(key.getBytes(UTF_8));
            if (slot < split.firstSlot() || split.lastSlot() < slot) continue;
            Selection selection =
                    keys.isPrefix() ? split.selection().matching(Selection.literal(key)) : split.selection();
            parts.add(new Split(
                    selection, split.partition(), slot, slot, split.token(), -1, split.copies(), split.level()));
        }
        return parts.stream().distinct().toList();
    }
}
