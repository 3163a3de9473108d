package io.quorate.spark.read;

import io.quorate.client.KeyRange;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadPlan;
import io.quorate.client.Selection;
import io.quorate.client.Split;
import io.quorate.spark.store.Options;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.execution.QueryExecution;
import org.apache.spark.sql.execution.SQLExecution;
import org.jspecify.annotations.Nullable;

/// Gives all scans of one query the same snapshot, so that a join of two tables sees one moment. On the driver.
public final class Snapshots {
    /// Most queries that are remembered. Each plans all its scans at its start.
    private static final int QUERIES_MAX = 256;

    private record Query(String application, String execution, Set<String> addresses) {}

    /// A split of each query's snapshot, oldest first.
    private static final Map<Query, Split> TAKEN = new LinkedHashMap<>();

    private Snapshots() {}

    /// The id of the action that this thread runs; null if there is none. An action within another, as in
    /// `foreachBatch`, has its own, and so sees the writes of the actions before it.
    static @Nullable String execution() {
        return SparkSession.active().sparkContext().getLocalProperty(SQLExecution.EXECUTION_ID_KEY());
    }

    /// The plans of the action that this thread runs.
    public static Optional<QueryExecution> running() {
        return Optional.ofNullable(execution()).map(id -> SQLExecution.getQueryExecution(Long.parseLong(id)));
    }

    /// Plans a scan of the query's snapshot, which is taken now if this is its first scan.
    ///
    /// @param bounds null for all keys
    /// @return empty if the options want no snapshot, or leave it open and a table has none
    static synchronized Optional<ReadPlan> plan(
            QuorateClient client, Options options, Selection selection, @Nullable KeyRange bounds, int splitCountMin) {
        if (Boolean.FALSE.equals(options.snapshot())) return Optional.empty();
        Query query = queryOf(options);
        ReadPlan plan;
        try {
            plan = client.planSnapshot(selection, bounds, splitCountMin, query == null ? null : TAKEN.get(query));
        } catch (QuorateException refused) {
            String reason = String.valueOf(refused.getMessage());
            if (options.snapshot() == null && reason.contains("and so no snapshot")) return Optional.empty();
            if (!refused.isTransient() || reason.startsWith("cannot connect")) throw refused;
            throw new IllegalStateException(
                    "no snapshot of " + options.keys() + ": " + reason + " (a snapshot needs a leader in every"
                            + " partition of the cluster; the option snapshot=false reads without one)",
                    refused);
        }
        if (query != null) plan.splits().stream().findFirst().ifPresent(split -> TAKEN.putIfAbsent(query, split));
        if (TAKEN.size() > QUERIES_MAX) TAKEN.remove(TAKEN.keySet().iterator().next());
        return Optional.of(plan);
    }

    /// Plans a scan of some keys as the running query reads them: in its snapshot, if it has taken one.
    public static synchronized ReadPlan asRead(QuorateClient client, Options options) {
        Selection selection = options.keys().selection(client.tables().list());
        Query query = queryOf(options);
        Optional<ReadPlan> plan = query != null && TAKEN.containsKey(query)
                ? plan(client, options, selection, null, 1)
                : Optional.empty();
        return plan.orElseGet(() -> client.plan(selection, 1));
    }

    private static @Nullable Query queryOf(Options options) {
        String execution = execution();
        String application = SparkSession.active().sparkContext().applicationId();
        return execution == null
                ? null
                : new Query(application, execution, Set.copyOf(options.client().addresses()));
    }
}
