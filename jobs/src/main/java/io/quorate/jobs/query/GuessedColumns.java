package io.quorate.jobs.query;

import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.store.Names;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.catalyst.expressions.Alias;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.CreateNamedStruct;
import org.apache.spark.sql.catalyst.expressions.EqualTo;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GreaterThan;
import org.apache.spark.sql.catalyst.expressions.GreaterThanOrEqual;
import org.apache.spark.sql.catalyst.expressions.Greatest;
import org.apache.spark.sql.catalyst.expressions.In;
import org.apache.spark.sql.catalyst.expressions.IsNotNull;
import org.apache.spark.sql.catalyst.expressions.IsNull;
import org.apache.spark.sql.catalyst.expressions.Least;
import org.apache.spark.sql.catalyst.expressions.LessThan;
import org.apache.spark.sql.catalyst.expressions.LessThanOrEqual;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.TypeOf;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.catalyst.expressions.aggregate.Count;
import org.apache.spark.sql.catalyst.expressions.aggregate.Max;
import org.apache.spark.sql.catalyst.expressions.aggregate.MaxBy;
import org.apache.spark.sql.catalyst.expressions.aggregate.Min;
import org.apache.spark.sql.catalyst.expressions.aggregate.MinBy;
import org.apache.spark.sql.catalyst.plans.logical.Aggregate;
import org.apache.spark.sql.catalyst.plans.logical.Distinct;
import org.apache.spark.sql.catalyst.plans.logical.Filter;
import org.apache.spark.sql.catalyst.plans.logical.GlobalLimit;
import org.apache.spark.sql.catalyst.plans.logical.Join;
import org.apache.spark.sql.catalyst.plans.logical.LocalLimit;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.plans.logical.Project;
import org.apache.spark.sql.catalyst.plans.logical.Sort;
import org.apache.spark.sql.catalyst.plans.logical.SubqueryAlias;
import org.apache.spark.sql.catalyst.plans.logical.View;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.StructField;
import scala.jdk.javaapi.CollectionConverters;

/// The columns of tables whose inferred type may surprise, and the use that a query makes of them. The connector marks
/// them in their metadata.
final class GuessedColumns {
    /// Steps of a plan that look at no column but those in their expressions. Others, such as `DISTINCT`, may look at
    /// all.
    private static final List<Class<?>> SIMPLE_STEPS = List.of(
            Project.class,
            Aggregate.class,
            Filter.class,
            Sort.class,
            Join.class,
            GlobalLimit.class,
            LocalLimit.class,
            SubqueryAlias.class,
            View.class);

    /// Expressions that neither order their operands nor compute with them.
    private static final List<Class<?>> NEUTRAL = List.of(
            Alias.class,
            Count.class,
            CreateNamedStruct.class,
            EqualTo.class,
            In.class,
            IsNotNull.class,
            IsNull.class,
            TypeOf.class);

    /// Expressions whose result differs between numbers and their texts.
    private static final List<Class<?>> ORDERING = List.of(
            Max.class,
            Min.class,
            MaxBy.class,
            MinBy.class,
            Greatest.class,
            Least.class,
            SortOrder.class,
            GreaterThan.class,
            GreaterThanOrEqual.class,
            LessThan.class,
            LessThanOrEqual.class);

    private final List<StructField> result;
    private final List<Attribute> ordered = new ArrayList<>();

    /// The columns whose equal values the query joins, groups or counts once.
    private final List<Attribute> matched = new ArrayList<>();

    /// The operands of all other expressions.
    private final List<Attribute> operands = new ArrayList<>();
    /// The columns that the query compares or computes with.
    private final List<Attribute> used = new ArrayList<>();

    GuessedColumns(Dataset<Row> rows) {
        result = List.of(rows.schema().fields());
        visit(rows.queryExecution().analyzed());
    }

    /// The fields that the query only passes on, and whose numbers would get another form on the way.
    Set<String> onlyCopied() {
        var names = new HashSet<String>();
        changingForms().forEach(column -> names.add(column.metadata().getString(Names.CHANGES_FORMS)));
        for (Attribute column : used) {
            if (column.metadata().contains(Names.CHANGES_FORMS))
                names.remove(column.metadata().getString(Names.CHANGES_FORMS));
        }
        return names;
    }

    /// Refuses a query whose result depends on a guess between text and numbers.
    void refuseDoubtfulUse() {
        refuseAny(operands, DataFiles.QUOTED_NUMBERS);
        refuseAny(ordered, Names.GAPS);
        refuseAny(matched, Names.CODES);
    }

    private static void refuseAny(List<Attribute> columns, String mark) {
        for (Attribute column : columns)
            if (column.metadata().contains(mark))
                throw new Refusal(column.metadata().getString(mark));
    }

    /// @param isStored whether the result goes to a table, where `1.0` in place of `1` is a change, too
    List<String> notes(boolean isStored) {
        Stream<String> texts = used.stream()
                .filter(column -> column.metadata().contains(Names.ODD_VALUE))
                .map(column -> "column '" + column.name() + "' is text, because of the value "
                        + column.metadata().getString(Names.ODD_VALUE) + ": try_cast makes numbers of it");
        // A comparison takes 1.1 and 1.10 for one value, also if the result lacks the column.
        Stream<StructField> compared = used.stream()
                .filter(column ->
                        column.metadata().contains(Names.CHANGES_FORMS) && column.dataType() instanceof DecimalType)
                .map(column -> new StructField(column.name(), column.dataType(), true, column.metadata()));
        Stream<String> forms = Stream.concat(changingForms(), compared)
                .filter(column -> !column.metadata().contains(Names.TWINS)) // the scan refuses these
                .filter(column -> isStored || column.dataType() instanceof DecimalType)
                .map(column -> "column '" + column.name() + "' has numbers in several forms, and is read as "
                        + column.dataType().simpleString() + ": --option text-columns="
                        + column.metadata().getString(Names.CHANGES_FORMS) + " keeps the text");
        return Stream.concat(texts, forms).distinct().toList();
    }

    private Stream<StructField> changingForms() {
        return result.stream().filter(column -> column.metadata().contains(Names.CHANGES_FORMS));
    }

    private void addOperands(Expression expression) {
        if (expression instanceof EqualTo
                || expression instanceof In
                || expression instanceof AggregateExpression aggregate && aggregate.isDistinct())
            addMatched(expression);
        for (Expression child : CollectionConverters.asJava(expression.children())) {
            if (child instanceof Attribute column && !NEUTRAL.contains(expression.getClass())) operands.add(column);
            if (child instanceof Attribute column && ORDERING.contains(expression.getClass())) ordered.add(column);
            addOperands(child);
        }
    }

    private void addMatched(Expression expression) {
        matched.addAll(CollectionConverters.asJava(expression.references().toSeq()));
    }

    private void visit(LogicalPlan step) {
        List<LogicalPlan> inputs = CollectionConverters.asJava(step.children());
        if (!inputs.isEmpty()) {
            for (Expression expression : CollectionConverters.asJava(step.expressions())) {
                addOperands(expression);
                Expression value = expression instanceof Alias alias ? alias.child() : expression;
                if (step instanceof Project && value instanceof Attribute) continue;
                used.addAll(CollectionConverters.asJava(value.references().toSeq()));
            }
        }
        if (step instanceof Aggregate groups)
            CollectionConverters.asJava(groups.groupingExpressions()).forEach(this::addMatched);
        if (step instanceof Distinct) matched.addAll(CollectionConverters.asJava(step.output()));
        boolean isSimple = SIMPLE_STEPS.contains(step.getClass());
        for (LogicalPlan input : inputs) {
            if (!isSimple) used.addAll(CollectionConverters.asJava(input.output()));
            visit(input);
        }
        for (LogicalPlan subquery : CollectionConverters.asJava(step.subqueries())) {
            used.addAll(CollectionConverters.asJava(subquery.output()));
            visit(subquery);
        }
    }
}
