package io.quorate.spark;

import io.quorate.spark.value.Uses;
import java.util.ArrayList;
import java.util.Arrays;
import org.apache.spark.sql.ExperimentalMethods;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.rules.Rule;
import scala.jdk.javaapi.CollectionConverters;

/// Applies [Uses] to each query of a session that has an inferred column with a doubt. A scan cannot do that for
/// all of them, because later queries read a cache or a checkpoint instead. The rule changes no plan.
final class UseCheck extends Rule<LogicalPlan> {
    private static final UseCheck RULE = new UseCheck();

    private UseCheck() {}

    /// Adds the rule to the optimizer of a session, once.
    static synchronized void addTo(SparkSession session) {
        ExperimentalMethods extras = session.sessionState().experimentalMethods();
        var rules = new ArrayList<>(CollectionConverters.asJava(extras.extraOptimizations()));
        if (rules.contains(RULE)) return;
        rules.add(RULE);
        extras.extraOptimizations_$eq(CollectionConverters.asScala(rules).toList());
    }

    @Override
    public LogicalPlan apply(LogicalPlan optimized) {
        if (!hasLimitedInput(optimized)) return optimized;
        // The analyzed plan shows best what the user wrote, but cache() and explain() run no query.
        LogicalPlan running = Lineage.ofRunningJob().query();
        Uses.check(running != null && hasLimitedInput(running) ? running : optimized);
        return optimized;
    }

    private static boolean hasLimitedInput(LogicalPlan plan) {
        return Lineage.parts(plan)
                .filter(part -> part.children().isEmpty())
                .flatMap(leaf -> Arrays.stream(leaf.schema().fields()))
                .anyMatch(Uses::isLimited);
    }
}
