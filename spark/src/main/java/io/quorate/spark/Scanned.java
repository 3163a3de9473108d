package io.quorate.spark;

import io.quorate.spark.store.Keys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.classic.SparkSession;
import org.apache.spark.sql.execution.SQLExecution;
import org.apache.spark.sql.execution.datasources.v2.DataSourceV2Relation;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.slf4j.LoggerFactory;
import scala.Option;

/// The tables that this driver has planned a scan of. Spark takes two `load()`s of the same keys for two tables, so a
/// write finds the cached frames of its keys here. The list is static, because a data source has no object that
/// outlives a `load()`.
final class Scanned {
    /// The options of the scans of each table that a plan still refers to.
    private static final Map<QuorateTable, Set<CaseInsensitiveStringMap>> TABLES = new WeakHashMap<>();
    /// The starts of all keys that were scanned. An RDD outlives the table that it reads.
    private static final Set<String> STARTS = new HashSet<>();

    private Scanned() {}

    static synchronized void add(QuorateTable table, CaseInsensitiveStringMap options) {
        TABLES.computeIfAbsent(table, absent -> new HashSet<>()).add(options);
        STARTS.add(table.keys().start());
    }

    static synchronized boolean mayHave(Keys keys) {
        return STARTS.stream().anyMatch(keys::mayBeginWith);
    }

    /// Empties the cached frames that read some keys. Spark fills them again at their next use.
    static void refreshCaches(Keys keys) {
        SparkSession spark = SparkSession.active();
        SparkContext context = spark.sparkContext();
        String running = context.getLocalProperty(SQLExecution.EXECUTION_ID_KEY());
        context.setLocalProperty(SQLExecution.EXECUTION_ID_KEY(), null); // the new scans belong to no write
        try {
            for (LogicalPlan relation : relations(keys)) refresh(spark, relation);
        } finally {
            context.setLocalProperty(SQLExecution.EXECUTION_ID_KEY(), running);
        }
    }

    private static void refresh(SparkSession spark, LogicalPlan relation) {
        try {
            spark.sharedState().cacheManager().recacheByPlan(spark, relation);
        } catch (RuntimeException unplanned) {
            // The write is applied, and must not be reported as failed. Spark has dropped the frame from its cache.
            LoggerFactory.getLogger(Scanned.class).warn("a frame is no longer cached: {}", unplanned.getMessage());
        }
    }

    private static synchronized Iterable<LogicalPlan> relations(Keys keys) {
        var relations = new ArrayList<LogicalPlan>();
        TABLES.forEach((table, scans) -> {
            if (!table.keys().mayBeginWith(keys.start())) return;
            for (CaseInsensitiveStringMap options : scans) {
                relations.add(
                        DataSourceV2Relation.create(table, Option.empty(), Option.empty(), options, Option.empty()));
            }
        });
        return relations;
    }
}
