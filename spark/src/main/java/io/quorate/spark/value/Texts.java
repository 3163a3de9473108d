package io.quorate.spark.value;

import io.quorate.spark.value.Doubt.Use;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;

/// The values of a column that is not numbers. They are dates if all of them are. Otherwise they are text, with
/// a [Doubt] if at least half of them look like numbers or dates. A few words that repeat, such as `pending`,
/// count once.
public final class Texts implements Serializable {
    /// Marks of a missing value. In a column of text they stay text: NA is also Namibia.
    private static final Set<String> MISSING =
            Set.of("", "NA", "N/A", "n/a", "#N/A", "NULL", "null", "None", "NaN", "nan", "\\N", "-");

    /// Texts whose order a user takes for that of numbers or times: 007, 12 %, $5, (3.50), 9,5 EUR, 9:30,
    /// 2026-02-30.
    private static final Pattern LIKE_NUMBER = Pattern.compile(
            "[-+−(]?(?:\\p{Sc}|[A-Z]{3}\\h)?\\h?-?[.,]?\\d[\\d.,'’/:\\h-]*+"
                    + "(?:[eE][-+]?\\d{1,3}|[%)\\p{Sc}]|(?<=\\h)\\p{L}{1,3}|[AaPp][Mm])?|\\d{4}-\\d\\d-\\d\\d[T ]\\d.*");
    /// Dec 2026, Thursday 3 Dec, and Dec032026.
    private static final Pattern PART_OF_DATE =
            Pattern.compile("(?:\\p{L}{2,10},? )?(?:\\d{1,4}(?:st|nd|rd|th)?\\W{0,2})?"
                    + "(\\p{L}{3,10})(?:\\W{1,2}\\d{1,4}(?:st|nd|rd|th)?|\\d{4,6})?");
    /// Dates that [Day] cannot read: 31.02.2026, or one in another language or with an unknown zone.
    private static final Pattern LIKE_DATE =
            Pattern.compile("(?:\\d\\d?:\\S+ |\\p{L}{3},? )?(?:\\d\\d?([-./])\\d\\d?\\1\\d{4}"
                    + "|\\d{4}([./])\\d\\d?\\2\\d\\d?|\\d\\d?\\W{1,2}\\p{L}{3,}\\W{1,2}\\d{4}|\\p{L}{3,}\\.? \\d\\d?,? \\d{4})"
                    + "(?:,? (?:at )?\\d.*| \\p{L}\\.?)?");
    /// A date of numbers among other words: `Thu 12/3/26 10:00 IST`, `2026/12/3 上午10:00`.
    private static final Pattern DATE_INSIDE =
            Pattern.compile("(?<![\\w./-])(?:\\d\\d?([-./_\\\\])\\d\\d?\\1(?:\\d\\d){1,2}"
                    + "|\\d{4}([./])\\d\\d?\\2\\d\\d?|\\d{4}[年년] ?\\d\\d?)(?!\\d|[./-]\\d)");
    /// A word that may be the month of a date: it stands between two numbers, or before them.
    private static final Pattern MONTH_INSIDE = Pattern.compile(
            "(?<!\\w)\\d\\d?(?:st|nd|rd|th)?[-./ ]{0,2}(?:of |de )?"
                    + "(\\p{L}{3,10})[-./,' ]{0,3}(?:de )?\\d\\d|(?<!\\p{L})(\\p{L}{3,10})\\.? {1,2}\\d\\d?(?:st|nd|rd|th)?,? '?\\d\\d");
    /// Values that sort rightly as text if all have their digits in the same places: 01067, 09:30, 2026-12.
    private static final Pattern SORTABLE = Pattern.compile("\\+?[\\d:]+|\\d{4}[-/].*");

    /// So many more values of plain text than others settle a column, and spare the patterns for the rest.
    private static final int SETTLING_COUNT = 10_000;
    /// More different words than these are no placeholders among numbers or dates.
    private static final int WORDS_MAX = 8;
    /// The length of `2026-12-03T10:00`. A sign behind it begins an offset from UTC.
    private static final int OFFSET_AT_MIN = 16;
    /// No number or date is longer.
    public static final int CHARS_MAX = 100;

    private final Dates dates = new Dates();
    /// The values that are digits alone and may be dates; their count, and that of those with the year last.
    private final Dates digits = new Dates();

    private long digitsCount;
    private long yearLastCount;
    private final SixDigits sixDigits = new SixDigits();
    /// The first different values that look like neither numbers nor dates, and the first that do.
    private final Set<String> words = new HashSet<>();

    private final Set<String> figures = new HashSet<>();
    /// Values that are not missing, and those of them that are dates, are like versions, and look like either
    /// kind.
    private long count;

    private long dateCount;
    private long versionCount;
    private long likeDateCount;
    private long likeNumberCount;
    private @Nullable String first;
    /// The first value that is neither a number nor a date, and the first that is missing.
    private @Nullable String odd;

    private @Nullable String gap;
    private boolean hasWordForGap;
    private boolean hasOneShape = true;

    /// Whether a text without blanks around it stands for a missing value among numbers or dates.
    public static boolean isMissing(String text) {
        return MISSING.contains(text);
    }

    /// Adds a value without blanks around it.
    ///
    /// @param isNumber whether the reader takes the value for a number
    /// @return the date that the value is, if any
    public @Nullable Day add(String text, boolean isNumber) {
        if (isMissing(text)) {
            if (gap == null) gap = text;
            hasWordForGap |= !text.isEmpty();
            return null;
        }
        boolean isSettled = words.size() > WORDS_MAX
                ? count - 2 * (dateCount + likeDateCount + likeNumberCount) > SETTLING_COUNT
                : words.contains(text);
        count++;
        if (first == null) first = text;
        hasOneShape = hasOneShape && haveOneShape(first, text);
        addDigits(text);
        Day day = isNumber || isSettled ? null : Day.parse(text);
        if (day != null) {
            dates.add(day, text);
            dateCount++;
            if (day.needsOrder() && Day.isLikeVersion(text)) versionCount++;
        } else if (isNumber) {
            likeNumberCount++;
        } else {
            if (odd == null) odd = text;
            if (isSettled) return null;
            boolean isShort = text.length() <= CHARS_MAX;
            if (isShort && LIKE_DATE.matcher(text).matches()) {
                likeDateCount++;
            } else if (isShort && (LIKE_NUMBER.matcher(text).matches() || hasPartOfDate(text))) {
                likeNumberCount++;
            } else {
                keep(words, isShort ? text : text.substring(0, CHARS_MAX + 1));
                return null;
            }
        }
        keep(figures, text);
        return day;
    }

    /// Adds the values of another part of the column.
    public void add(Texts other) {
        dates.add(other.dates);
        digits.add(other.digits);
        digitsCount += other.digitsCount;
        yearLastCount += other.yearLastCount;
        sixDigits.add(other.sixDigits);
        other.words.forEach(word -> keep(words, word));
        other.figures.forEach(figure -> keep(figures, figure));
        count += other.count;
        dateCount += other.dateCount;
        versionCount += other.versionCount;
        likeDateCount += other.likeDateCount;
        likeNumberCount += other.likeNumberCount;
        hasOneShape &= other.hasOneShape && (first == null || other.first == null || haveOneShape(first, other.first));
        hasWordForGap |= other.hasWordForGap;
        if (first == null) first = other.first;
        if (odd == null) odd = other.odd;
        if (gap == null) gap = other.gap;
    }

    /// The column as dates, or as text.
    ///
    /// @param keepsIso whether dates stay text if they are all in one form of ISO 8601
    public StructField column(String name, Choices choices, boolean keepsIso) {
        boolean staysIso = keepsIso && dates.isOrderedAsText() && !hasWordForGap;
        if (count == 0 || dateCount < count || staysIso || choices.isText(name))
            return orDates(text(name, choices, false), choices);
        return dates.column(name, choices, gap != null, versionCount * 2 > count ? Use.MATCH : Use.COPY);
    }

    /// Settles whether a column of numbers or text has dates in digits alone. They are dates if the user has
    /// named their order. Otherwise `20261203` stays as it is, because it sorts by time, and `03122026` gets a
    /// [Doubt].
    public StructField orDates(StructField column, Choices choices) {
        String name = column.name();
        if (choices.isText(name) || choices.isNumber(name)) return column;
        boolean isNumbers = column.dataType() instanceof NumericType;
        if (isNumbers && sixDigits.mayBeDates()) {
            String refusal = "column '" + name + "' has digits that may be dates, such as '" + first + "'"
                    + choices.numberOrText(name) + "; to_date can then convert it";
            return new Doubt(Use.ORDER, refusal).column(name, column.dataType());
        }
        Day.Order order = choices.dateOrder();
        boolean isAllDates = hasOnlyDigitDates();
        if (isAllDates && (order == Day.Order.YMD || order != null && yearLastCount > 0))
            return digits.column(name, choices, gap != null, Use.COPY);
        if (!hasYearsLast() || Doubt.in(column).anyMatch(doubt -> doubt.refused() == Use.COPY)) return column;
        String refusal = "column '" + name + "' has digits that may be dates, "
                + (isAllDates ? "such as '" + first + "': " + choices.order() : "and other values: correct them")
                + (isNumbers ? ", " + choices.number(name) : "") + ", or "
                + choices.text(name);
        return new Doubt(Use.MATCH, refusal).column(name, column.dataType());
    }

    /// The doubt about an array of these values. Its elements stay text.
    public Metadata marksOfArray(String name, Choices choices) {
        Metadata marks = text(name, choices, false).metadata();
        return Doubt.of(marks).filter(doubt -> doubt.refused() == Use.MATCH).isPresent() ? marks : Metadata.empty();
    }

    /// The column as text, whatever its values are.
    ///
    /// @param isQuoted whether only quotes keep numbers among the values from being read as numbers
    public StructField text(String name, Choices choices, boolean isQuoted) {
        if (first == null || choices.isText(name)) return plain(name);
        boolean isAllDates = dateCount == count;
        boolean isSortable = isAllDates
                ? dates.isOrderedAsText()
                : hasOneShape && SORTABLE.matcher(first).matches() && !hasYearsLast() && !sixDigits.mayBeDates();
        if (isSortable && !hasWordForGap)
            return isAllDates || hasOnlyDigitDates() ? new DateText(first).column(name) : plain(name);
        boolean hasFewWords = words.size() <= WORDS_MAX && figures.size() >= Math.max(2, words.size());
        if (!hasFewWords && (dateCount + likeDateCount + likeNumberCount) * 2 < count) return plain(name);
        // Such dates would not even match their ISO form.
        boolean isRespelled = hasYearsLast()
                || (likeDateCount > 0 || !dates.isOrderedAsText())
                        && (likeDateCount + dateCount - versionCount) * 2 >= count;
        String start = "column '" + name + "' is text, ";
        String refusal;
        if (isQuoted && odd == null && dateCount == 0) {
            refusal = start + "but has quoted numbers such as '" + first + "'" + choices.numberOrText(name);
        } else {
            String value = odd == null ? first : odd;
            refusal = start + (odd == null ? "with values such as '" : "because of the value '")
                    + value.substring(0, Math.min(value.length(), CHARS_MAX)) + "': " + choices.text(name)
                    + "; try_cast and to_date can then convert it";
        }
        return new Doubt(isRespelled ? Use.MATCH : Use.ORDER, refusal).column(name);
    }

    /// Whether all values are digits alone that may be dates.
    public boolean hasOnlyDigitDates() {
        return count > 0 && digitsCount == count;
    }

    /// Whether all values are dates, and some are not in one form of ISO 8601.
    public boolean hasOnlyOtherDates() {
        return dateCount == count && !dates.isOrderedAsText();
    }

    private static StructField plain(String name) {
        return DataTypes.createStructField(name, DataTypes.StringType, true);
    }

    private void addDigits(String text) {
        sixDigits.add(text);
        Day day = Day.ofDigits(text);
        if (day == null) return;
        digits.add(day, text);
        digitsCount++;
        // Round amounts would otherwise pass for days of the year 2000.
        if (day.needsOrder() && !text.endsWith("000")) yearLastCount++;
    }

    /// Whether most values are like `03122026`.
    private boolean hasYearsLast() {
        return yearLastCount * 2 > count;
    }

    private static void keep(Set<String> values, String value) {
        if (values.size() <= WORDS_MAX) values.add(value);
    }

    private static boolean hasPartOfDate(String text) {
        if (text.chars().noneMatch(Character::isDigit)) return false;
        Matcher parts = PART_OF_DATE.matcher(text);
        return parts.matches() && Day.isMonth(parts.group(1))
                || DATE_INSIDE.matcher(text).find()
                || MONTH_INSIDE
                        .matcher(text)
                        .results()
                        .anyMatch(date -> Day.isMonth(date.group(date.group(1) == null ? 2 : 1)));
    }

    /// Whether two texts differ only in digits, and not in those of an offset from UTC.
    static boolean haveOneShape(String one, String other) {
        if (one.length() != other.length()) return false;
        for (int i = 0; i < one.length(); i++) {
            char c = one.charAt(i);
            if (i >= OFFSET_AT_MIN && (c == '+' || c == '-') && one.lastIndexOf(':', i) >= 0)
                return one.regionMatches(i, other, i, one.length() - i);
            if (c != other.charAt(i) && !(Character.isDigit(c) && Character.isDigit(other.charAt(i)))) return false;
        }
        return true;
    }
}
