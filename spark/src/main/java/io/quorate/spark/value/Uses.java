package io.quorate.spark.value;

import io.quorate.spark.value.Doubt.Use;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.spark.sql.catalyst.expressions.Alias;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Between;
import org.apache.spark.sql.catalyst.expressions.BinaryComparison;
import org.apache.spark.sql.catalyst.expressions.Cast;
import org.apache.spark.sql.catalyst.expressions.ExprId;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GetStructField;
import org.apache.spark.sql.catalyst.expressions.In;
import org.apache.spark.sql.catalyst.expressions.Literal;
import org.apache.spark.sql.catalyst.expressions.OuterReference;
import org.apache.spark.sql.catalyst.expressions.ScalarSubquery;
import org.apache.spark.sql.catalyst.expressions.WindowFrame;
import org.apache.spark.sql.catalyst.expressions.WindowSpecDefinition;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateExpression;
import org.apache.spark.sql.catalyst.plans.logical.Aggregate;
import org.apache.spark.sql.catalyst.plans.logical.CTERelationDef;
import org.apache.spark.sql.catalyst.plans.logical.CTERelationRef;
import org.apache.spark.sql.catalyst.plans.logical.Deduplicate;
import org.apache.spark.sql.catalyst.plans.logical.DeserializeToObject;
import org.apache.spark.sql.catalyst.plans.logical.Distinct;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.plans.logical.SetOperation;
import org.apache.spark.sql.catalyst.plans.logical.Union;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DatetimeType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StringType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.unsafe.types.UTF8String;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/// Follows the columns with a [Doubt] through an analyzed plan, and refuses a query whose result depends on
/// one. It also refuses to compare a [DateText] with dates in another form.
public final class Uses {
    /// Expressions that only pass their operands on, or ask whether they are null.
    private static final Set<String> COPYING = Set.of(
            "Alias", "Count", "CreateNamedStruct", "IsNotNull", "IsNull", "StructsToJson", "ToPrettyString", "TypeOf");

    private static final Set<String> ORDERING = Set.of(
            "ArrayMax",
            "ArrayMin",
            "ArraySort",
            "GreaterThan",
            "GreaterThanOrEqual",
            "Greatest",
            "Least",
            "LessThan",
            "LessThanOrEqual",
            "Max",
            "Min",
            "SortArray",
            "SortOrder");

    /// Aggregates that order by their second operand.
    private static final Set<String> ORDERING_BY = Set.of("MaxBy", "MinBy");

    /// The doubts of the columns that the query makes of doubtful ones.
    private final Map<ExprId, Doubt> derived = new HashMap<>();

    private final Map<Long, List<Attribute>> namedQueries = new HashMap<>();

    private Uses() {}

    /// @throws IllegalArgumentException with the options that settle the doubt
    public static void check(LogicalPlan query) {
        var uses = new Uses();
        uses.visit(query);
        uses.check(query.output(), Use.COPY);
        for (StructField column : query.schema().fields()) Doubt.in(column).forEach(doubt -> doubt.check(Use.COPY));
    }

    /// Whether [#check] may refuse a query because of this column.
    public static boolean isLimited(StructField column) {
        return Doubt.marks(column)
                .anyMatch(marks ->
                        Doubt.of(marks).isPresent() || DateText.of(marks).isPresent());
    }

    private void visit(LogicalPlan step) {
        List<LogicalPlan> inputs = list(step.children());
        inputs.forEach(this::visit);
        for (LogicalPlan subquery : list(step.subqueries())) {
            visit(subquery);
            check(subquery.output(), Use.MATCH);
        }
        if (step instanceof CTERelationDef named) namedQueries.put(named.id(), list(named.output()));
        if (step instanceof CTERelationRef use) derive(use, namedQueries.getOrDefault(use.cteId(), List.of()));
        if (step instanceof Union) inputs.forEach(input -> derive(step, list(input.output())));
        if (step instanceof Aggregate groups) check(groups.groupingExpressions(), Use.MATCH);
        if (step instanceof Deduplicate) check(step.expressions(), Use.MATCH);
        if (step instanceof Distinct || step instanceof SetOperation)
            inputs.forEach(input -> check(input.output(), Use.MATCH));
        // A function of the program sees that it gets strings.
        if (!(step instanceof DeserializeToObject)) list(step.expressions()).forEach(this::visit);
    }

    private void visit(Expression expression) {
        List<Expression> operands = list(expression.children());
        operands.forEach(this::visit);
        String kind = expression.getClass().getSimpleName();
        boolean isConversion = expression instanceof Cast cast
                && !(cast.dataType() instanceof StringType)
                && cast.getTagValue(Cast.USER_SPECIFIED_CAST()).isEmpty();
        if (isConversion && expression.dataType() instanceof DatetimeType) refuseSpelling(operands.get(0));
        boolean isCopy = COPYING.contains(kind) || expression instanceof Cast && isText(expression);
        check(
                expression.children(),
                isConversion || ORDERING.contains(kind) ? Use.ORDER : isCopy ? Use.COPY : Use.MATCH);
        if (expression instanceof BinaryComparison || expression instanceof In) compare(operands);
        if (expression instanceof Between range) {
            doubt(range.input()).ifPresent(doubt -> doubt.check(Use.ORDER));
            compare(List.of(range.input(), range.lower(), range.upper()));
        }
        if (ORDERING_BY.contains(kind)) doubt(operands.get(1)).ifPresent(doubt -> doubt.check(Use.ORDER));
        if (expression instanceof AggregateExpression aggregate && aggregate.isDistinct())
            check(aggregate.aggregateFunction().children(), Use.MATCH);
        if (expression instanceof Alias alias) doubt(alias).ifPresent(doubt -> derived.put(alias.exprId(), doubt));
    }

    /// Spark refuses such a literal too, but advises `try_cast`, with which the query would select no row.
    private static void refuseSpelling(Expression value) {
        if (!(value instanceof Literal literal && literal.value() instanceof UTF8String written)) return;
        String text = written.toString();
        if (text.matches("\\d{4}-.*") || Day.parse(text) == null) return;
        throw new IllegalArgumentException(
                "the query has the date '" + text + "': write it in ISO 8601, as '2026-12-14' or '2026-12-14 15:30'");
    }

    /// Checks the comparison of the first operand with each of the others.
    private void compare(List<Expression> operands) {
        for (Expression other : operands.subList(1, operands.size())) {
            compare(operands.get(0), other);
            compare(other, operands.get(0));
        }
    }

    private void compare(Expression value, Expression other) {
        Optional<String> literal = other instanceof Literal its && its.value() instanceof UTF8String text
                ? Optional.of(text.toString())
                : Optional.empty();
        Optional<DateText> others = DateText.of(marks(other));
        DateText.of(marks(value)).ifPresent(dates -> {
            literal.ifPresent(dates::checkLiteral);
            others.ifPresent(those -> dates.checkComparable(those.example()));
        });
        // A doubtful text that is compared with dates is meant as dates.
        if (others.isPresent()
                || literal.map(Day::parse).filter(day -> !day.needsOrder()).isPresent())
            doubt(value).ifPresent(doubt -> doubt.check(Use.ORDER));
    }

    /// The metadata of a column or a member that an expression only names.
    private static Metadata marks(Expression value) {
        if (value instanceof OuterReference outer) return outer.e().metadata();
        if (value instanceof GetStructField member)
            return member.childSchema().fields()[member.ordinal()].metadata();
        return value instanceof Attribute column ? column.metadata() : Metadata.empty();
    }

    /// Gives the columns of a step the doubts of the columns in the same places.
    private void derive(LogicalPlan step, List<Attribute> sources) {
        List<Attribute> columns = list(step.output());
        for (int i = 0; i < Math.min(columns.size(), sources.size()); i++) {
            ExprId id = columns.get(i).exprId();
            doubt(sources.get(i)).ifPresent(doubt -> derived.put(id, doubt));
        }
    }

    private void check(Seq<? extends Expression> values, Use use) {
        for (Expression value : list(values)) doubt(value).ifPresent(doubt -> doubt.check(use));
    }

    /// The doubt about a value. A text that is made of a doubtful one, as by `trim`, is doubtful too.
    private Optional<Doubt> doubt(Expression value) {
        if (value instanceof OuterReference outer) return doubt(outer.e().toAttribute());
        if (value instanceof Attribute column)
            return Optional.ofNullable(derived.get(column.exprId())).or(() -> Doubt.of(column.metadata()));
        if (value instanceof GetStructField) return Doubt.of(marks(value));
        if (value instanceof ScalarSubquery query)
            return doubt(query.plan().output().head());
        if (!value.resolved() || !isText(value)) return Optional.empty();
        return list(value.children()).stream()
                .flatMap(operand -> doubt(operand).stream())
                .findFirst();
    }

    private static boolean isText(Expression value) {
        // Some parts of a window have no type.
        if (value instanceof WindowSpecDefinition || value instanceof WindowFrame) return false;
        DataType type = value.dataType();
        return (type instanceof ArrayType array ? array.elementType() : type) instanceof StringType;
    }

    private static <T> List<T> list(Seq<T> items) {
        return CollectionConverters.asJava(items);
    }
}
