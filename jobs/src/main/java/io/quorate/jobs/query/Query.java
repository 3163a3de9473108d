package io.quorate.jobs.query;

import io.quorate.jobs.run.Refusal;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.AnalysisException;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.catalyst.parser.ParseException;
import org.apache.spark.sql.catalyst.plans.logical.Command;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.plans.logical.ParsedStatement;
import scala.jdk.javaapi.CollectionConverters;

/// A query of Spark SQL whose table names are those of [Sources].
final class Query {
    private static final Pattern QUOTED_NAME = Pattern.compile("'([^']+)'");
    /// The parenthesis in front of a subquery, as group 1. The other matches skip quotes and comments.
    private static final Pattern SUBQUERY =
            Pattern.compile("(?is)'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*`"
                    + "|--[^\n]*|/\\*.*?\\*/|(\\()(?=\\s*(?:SELECT|WITH|FROM|TABLE)\\b)");
    /// Commands that change nothing. Other commands would create files in the working folder.
    private static final Pattern INQUIRY = Pattern.compile("(?i)\\s*(EXPLAIN|DESCRIBE|DESC)\\b");

    private Query() {}

    /// The rows of a query. Opens each input that the query names.
    static Dataset<Row> rows(String text, SparkSession spark, Sources sources) throws IOException {
        String sql = withNamesInBackticks(text, spark);
        Set<String> opened = new HashSet<>();
        while (true) {
            // Spark knows best which names are tables, and not aliases or names of WITH: it names each that it misses.
            try {
                if (INQUIRY.matcher(sql).lookingAt()) return inquire(sql, spark);
                return analyze(sql, spark);
            } catch (AnalysisException failure) {
                if (!"TABLE_OR_VIEW_NOT_FOUND".equals(failure.getCondition())) throw refusal(failure);
                String name = missingName(failure, spark);
                if (!opened.add(name)) throw refusal(failure);
                refuseOtherCase(name, sql);
                sources.open(name).createOrReplaceTempView(inBackticks(name));
            }
        }
    }

    private static Dataset<Row> inquire(String sql, SparkSession spark) throws AnalysisException {
        // EXPLAIN gives a missing table as its result, so the query is analyzed by itself first.
        Matcher explain = Pattern.compile("(?is)\\s*EXPLAIN\\s+(?:(?:EXTENDED|FORMATTED|COST|CODEGEN)\\s+)?(.*)")
                .matcher(sql);
        if (explain.matches()) analyze(explain.group(1), spark);
        return spark.sql(sql);
    }

    private static Dataset<Row> analyze(String sql, SparkSession spark) throws AnalysisException {
        LogicalPlan plan = spark.sessionState().sqlParser().parsePlan(sql);
        if (plan.exists(part -> part instanceof Command || part instanceof ParsedStatement)) {
            throw new Refusal("only queries can run: write a result with --output or --into");
        }
        return spark.sql(sql);
    }

    /// Turns `FROM 'a.csv'` into Spark's form, whose backticks a shell would run as a command.
    private static String withNamesInBackticks(String text, SparkSession spark) {
        String sql = text;
        while (true) {
            try {
                spark.sessionState().sqlParser().parsePlan(sql);
                return sql;
            } catch (ParseException failure) {
                String failed = sql;
                sql = withNameAt(failure, failed)
                        .or(() -> withNameInSubquery(failed, spark))
                        .orElseThrow(() -> refusal(failure));
            }
        }
    }

    /// The text with one more name in backticks; empty if the syntax error is not at a name in quotes.
    private static Optional<String> withNameAt(ParseException failure, String sql) {
        Matcher name = QUOTED_NAME.matcher(sql).region(offset(failure, sql), sql.length());
        if (!name.lookingAt()) return Optional.empty();
        return Optional.of(sql.substring(0, name.start()) + inBackticks(name.group(1)) + sql.substring(name.end()));
    }

    /// As above, for a name in a subquery. Spark may take `(SELECT * FROM 'a.csv')` for a product, and then reports
    /// another place. So the text is parsed again from the beginning of each subquery.
    private static Optional<String> withNameInSubquery(String sql, SparkSession spark) {
        Matcher subquery = SUBQUERY.matcher(sql);
        while (subquery.find()) {
            if (subquery.group(1) == null) continue;
            String rest = sql.substring(subquery.end());
            try {
                spark.sessionState().sqlParser().parsePlan(rest);
            } catch (ParseException failure) {
                Optional<String> mended = withNameAt(failure, rest);
                if (mended.isPresent()) return Optional.of(sql.substring(0, subquery.end()) + mended.get());
            }
        }
        return Optional.empty();
    }

    /// The place of a syntax error in the text.
    private static int offset(ParseException failure, String sql) {
        if (failure.line().isEmpty() || failure.startPosition().isEmpty()) return sql.length();
        int offset = 0;
        for (int line = (Integer) failure.line().get(); line > 1; line--) offset = sql.indexOf('\n', offset) + 1;
        int column = (Integer) failure.startPosition().get();
        return sql.offsetByCodePoints(offset, Math.min(column, sql.codePointCount(offset, sql.length())));
    }

    /// The name as the user wrote it: Spark takes `sales.csv` without quotes for two names.
    private static String missingName(AnalysisException failure, SparkSession spark) {
        try {
            String quoted = failure.getMessageParameters().getOrDefault("relationName", "");
            List<String> parts =
                    CollectionConverters.asJava(spark.sessionState().sqlParser().parseMultipartIdentifier(quoted));
            if (parts.size() == 1) return parts.get(0);
            throw new Refusal("put the name of a file in quotes: '" + String.join(".", parts) + "'");
        } catch (ParseException unexpected) {
            throw refusal(failure);
        }
    }

    /// Spark ignores the case of names, and would read one input for both.
    private static void refuseOtherCase(String name, String sql) {
        String quoted = inBackticks(name);
        Matcher same = Pattern.compile(Pattern.quote(quoted), Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .matcher(sql);
        if (same.results().anyMatch(found -> !found.group().equals(quoted))) {
            throw new Refusal("a query cannot read both '" + name + "' and a name that differs only in case");
        }
    }

    private static String inBackticks(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    private static Refusal refusal(AnalysisException failure) {
        return new Refusal(failure.getSimpleMessage(), failure);
    }
}
