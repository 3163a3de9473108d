package io.quorate.spark.value;

import io.quorate.spark.value.Day.Order;
import io.quorate.spark.value.Doubt.Use;
import java.io.Serializable;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;

/// The dates of a column, and the order of day and month that they show.
final class Dates implements Serializable {
    /// The dates with one separator.
    private static final class Style implements Serializable {
        /// The orders that fit all of them.
        private final EnumSet<Order> orders = EnumSet.allOf(Order.class);
        /// One that alone does not say which day it means.
        private @Nullable String open;

        private boolean needsOrder;
    }

    private final List<Style> styles =
            Stream.generate(Style::new).limit(Day.STYLES.length()).toList();
    /// The [DateText#layout] of all dates; null before the first.
    private @Nullable String layout;
    /// The last date whose layout was looked up.
    private String last = "";

    private boolean hasTime;
    /// Whether each date has the text that the connector writes for a date, and for a timestamp.
    private boolean printsAsDate = true;

    private boolean printsAsTimestamp = true;

    void add(Day day, String text) {
        Style style = styles.get(day.style());
        if (day.readings().size() < Order.values().length)
            style.orders.retainAll(day.readings().keySet());
        style.needsOrder |= day.needsOrder();
        if (style.open == null && day.isOpen()) style.open = text;
        hasTime |= day.time() != null;
        LocalDate date = day.readings().values().iterator().next();
        printsAsDate = printsAsDate && date.toString().equals(text);
        printsAsTimestamp = printsAsTimestamp && day.on(date).toString().equals(text);
        if (!isOrderedAsText() || Texts.haveOneShape(last, text)) return;
        last = text;
        addLayout(DateText.layout(text));
    }

    void add(Dates other) {
        for (int i = 0; i < styles.size(); i++) {
            Style style = styles.get(i);
            Style its = other.styles.get(i);
            style.orders.retainAll(its.orders);
            style.needsOrder |= its.needsOrder;
            if (style.open == null) style.open = its.open;
        }
        hasTime |= other.hasTime;
        printsAsDate &= other.printsAsDate;
        printsAsTimestamp &= other.printsAsTimestamp;
        if (other.layout != null) addLayout(other.layout);
    }

    /// Whether all dates are in one form of ISO 8601, so that their texts have the order of their times.
    boolean isOrderedAsText() {
        return !DateText.UNORDERED.equals(layout);
    }

    /// The column as dates or timestamps, or as text with a [Doubt] if the day of a value is not certain.
    ///
    /// @param hasGaps whether some values stand for null
    /// @param refused the uses of such a text that are refused
    StructField column(String name, Choices choices, boolean hasGaps, Use refused) {
        var orders = new StringBuilder();
        Order given = choices.dateOrder();
        for (Style style : styles) {
            boolean isShown = !style.needsOrder && style.orders.size() == 1;
            if (style.open == null) {
                orders.append(Day.NO_ORDER);
            } else if (given == null ? isShown : style.orders.contains(given)) {
                orders.append((given == null ? style.orders.iterator().next() : given)
                        .name()
                        .charAt(0));
            } else {
                String cause = style.orders.isEmpty()
                        ? "', and no order of day and month fits all its dates: correct them, or " + choices.text(name)
                        : (given == null
                                        ? "', which may mean several days"
                                        : "', and dates in another order than the given one")
                                + choices.orderOrText(name);
                return new Doubt(refused, "column '" + name + "' has '" + style.open + cause).column(name);
            }
        }
        boolean isKept = !hasGaps && (hasTime ? printsAsTimestamp : printsAsDate);
        String rewrite = isKept || given != null
                ? null
                : "column '" + name + "' has dates that this write would replace by their ISO form"
                        + choices.orderOrText(name);
        return new StructField(
                name,
                hasTime ? DataTypes.TimestampType : DataTypes.DateType,
                true,
                Form.ofDates(orders.toString(), rewrite));
    }

    private void addLayout(String its) {
        layout = layout == null || layout.equals(its) ? its : DateText.UNORDERED;
    }
}
