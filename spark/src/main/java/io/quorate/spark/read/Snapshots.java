package io.quorate.spark.read;

import io.quorate.client.QuorateClient;
import io.quorate.client.ReadPlan;
import io.quorate.client.Selection;
import io.quorate.client.Split;
import io.quorate.spark.store.Options;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.execution.SQLExecution;

/// Gives all scans of one query the same snapshot, so that a join of two tables sees one moment. On the driver.
final class Snapshots {
    /// Most queries that are remembered. Each plans all its scans at its start.
    private static final int QUERIES_MAX = 256;

    private record Query(String application, String execution, List<String> addresses) {}

    /// A split of each query's snapshot, oldest first.
    private static final Map<Query, Split> TAKEN = new LinkedHashMap<>();

    private Snapshots() {}

    static synchronized ReadPlan plan(QuorateClient client, Options options, Selection selection, int splitCountMin) {
        SparkContext spark = SparkSession.active().sparkContext();
        String execution = spark.getLocalProperty(SQLExecution.EXECUTION_ROOT_ID_KEY());
        if (execution == null) return client.planSnapshot(selection, splitCountMin);
        var query = new Query(spark.applicationId(), execution, options.client().addresses());
        Split earlier = TAKEN.get(query);
        if (earlier != null) return client.planSnapshot(selection, splitCountMin, earlier);
        ReadPlan plan = client.planSnapshot(selection, splitCountMin);
        plan.splits().stream().findFirst().ifPresent(split -> TAKEN.put(query, split));
        if (TAKEN.size() > QUERIES_MAX) TAKEN.remove(TAKEN.keySet().iterator().next());
        return plan;
    }
}
