package io.quorate.spark.value;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.StructField;

/// The mark of a column of dates that stay text, because all are in one form of ISO 8601. Their texts have the
/// order of their times, but only among dates in that same form.
///
/// @param example one of the dates
public record DateText(String example) {
    /// The layout of dates whose texts have another order than their times.
    static final String UNORDERED = "unordered";

    private static final String EXAMPLE = "quorate.date-text";
    private static final String DAY_ALONE = "day";
    private static final Pattern ISO = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d(?:([T ])\\d\\d:\\d\\d(:\\d\\d)?(?:\\.\\d+)?( ?(?:Z|UTC|[-+][\\d:]+))?)?");

    /// The mark in the metadata of a column.
    public static Optional<DateText> of(Metadata marks) {
        return marks.contains(EXAMPLE) ? Optional.of(new DateText(marks.getString(EXAMPLE))) : Optional.empty();
    }

    /// Checks a text of the query that the column is compared with. A day alone is the beginning of the times
    /// on that day.
    ///
    /// @throws IllegalArgumentException if the text is a date in another form
    public void checkLiteral(String text) {
        boolean isDayOfTimes = layout(text).equals(DAY_ALONE) && Day.ofDigits(example) == null;
        if (!isDayOfTimes) checkComparable(text);
    }

    /// @throws IllegalArgumentException if the text is a date in another form
    void checkComparable(String text) {
        if (!isInOtherForm(text)) return;
        throw new IllegalArgumentException("the query compares dates as text, but '" + example + "' and '" + text
                + "' are written in different ways: write them alike, or convert both with to_timestamp");
    }

    /// Whether a text is a date whose text does not compare with these as its time does.
    boolean isInOtherForm(String text) {
        if (Texts.haveOneShape(example, text)) return false;
        String its = layout(text);
        return (its.equals(UNORDERED) || !its.equals(layout(example))) && Day.parseKnown(text.strip()) != null;
    }

    /// A column of text with this mark.
    StructField column(String name) {
        Metadata marks = new MetadataBuilder().putString(EXAMPLE, example).build();
        return new StructField(name, DataTypes.StringType, true, marks);
    }

    /// The same text for all dates in one form of ISO 8601, and [#UNORDERED] for any other text.
    static String layout(String date) {
        Matcher iso = ISO.matcher(date);
        if (!iso.matches()) return UNORDERED;
        if (iso.group(1) == null) return DAY_ALONE;
        // A Z sorts behind the point of a fraction, and other ends sort before it.
        return iso.group(1) + (iso.group(2) != null) + iso.group(3) + (date.endsWith("Z") ? date.length() : 0);
    }
}
