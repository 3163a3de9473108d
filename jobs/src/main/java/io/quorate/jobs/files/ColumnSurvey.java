package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.spark.value.Numerals;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Sees every value of a CSV column, and finds the type that holds them all.
final class ColumnSurvey {
    /// Marks of a missing value. In a column of text they stay text: NA is also Namibia.
    private static final Set<String> MISSING =
            Set.of("", "NA", "N/A", "n/a", "#N/A", "NULL", "null", "None", "NaN", "nan", "\\N", "-");
    /// Whole numbers that are more often something else: telephone numbers, and addresses of IPv4.
    private static final Pattern DOUBTFUL = Pattern.compile("\\+.*|.* .*|\\d+(\\.\\d+){3}");
    /// Texts that a user may take for numbers or dates: 12 %, $5, (3.50), 01/02/2024.
    private static final Pattern ALMOST_TYPED = Pattern.compile("[-+(]?\\p{Sc}?\\h?\\d[\\d.,/:\\h-]*[%)\\p{Sc}]?");

    /// The form in which a spreadsheet saves a whole number of 12 digits or more, such as an identifier.
    private static final Pattern SHORTENED = Pattern.compile("\\d[.,]\\d{1,5}E\\+1[1-9]");

    /// Fractions that are too long for a section or a version: 0.125 and 250.00.
    private static final Pattern MEASURE = Pattern.compile("-?(\\d+[.,]\\d{3,}|\\d{3,}[.,]\\d\\d)");

    /// Fractions with two places, as prices have them.
    private static final Pattern PRICE = Pattern.compile(".*[.,]\\d\\d");

    /// Numbers that may also be lists, and those of them whose items would have equal lengths.
    private static final Pattern LIST = Pattern.compile("\\d+(,\\d+)*");

    private static final Pattern EVEN_LIST = Pattern.compile("\\d{3}(,\\d{3})+");

    private static final int DATE_CHARS = 10;

    /// A value that a message names.
    record Example(long line, String value) {}

    /// The type under each decimal mark.
    private final Map<DecimalMark, ColumnType> types = new EnumMap<>(DecimalMark.class);

    private @Nullable Example ambiguous;
    private @Nullable Example missing;
    private @Nullable Example doubtful;
    /// The value that left no type but text.
    private @Nullable Example obstacle;

    private @Nullable Example shortened;
    private @Nullable Example withComma;
    private final Numerals numerals = new Numerals();

    /// The line of the first fraction that ends in a zero; 0 if there is none.
    private long zeroAtEndLine;

    private final boolean isMarkGiven;
    private boolean hasTypedValue;
    private boolean hasBothMarks;
    private boolean hasMeasure;
    private boolean hasPrice;
    private boolean hasBareInteger;
    private boolean hasNoList;
    private boolean hasUnevenList;

    /// @param given the only decimal mark to try, if the user named one
    ColumnSurvey(@Nullable DecimalMark given) {
        isMarkGiven = given != null;
        for (DecimalMark mark : DecimalMark.values()) {
            types.put(mark, ColumnType.of(given == null || given == mark ? Kind.EMPTY : Kind.TEXT));
        }
    }

    static boolean isMissing(String text) {
        return MISSING.contains(text);
    }

    static boolean isNumberOrTime(String cell) {
        String text = cell.strip();
        return DecimalMark.POINT.parse(text) != null
                || DecimalMark.COMMA.parse(text) != null
                || ColumnType.time(text) != null;
    }

    /// True for a cell that makes its column text.
    static boolean isPlainText(String cell) {
        String text = cell.strip();
        if (isMissing(text) || isBoolean(text) || ColumnType.isNotFinite(text)) return false;
        return Character.isLetter(text.charAt(0)) || !isNumberOrTime(text);
    }

    /// True for a text such as 01067, 12 % or 01/02/2024.
    static boolean isAlmostTyped(String cell) {
        return ALMOST_TYPED.matcher(cell.strip()).matches();
    }

    /// As [#see], for a cell of a marked export. Quotes make it text, unless the user has asked for numbers.
    void seeExported(String cell, boolean isQuoted, long line) {
        if (isQuoted && !isMarkGiven) types.replaceAll((mark, type) -> ColumnType.of(Kind.TEXT));
        else if (ColumnType.isNotFinite(cell))
            types.replaceAll((mark, type) -> type.widen(ColumnType.of(Kind.FLOATING)));
        else see(cell, line);
    }

    void see(String cell, long line) {
        if (obstacle != null && (hasTypedValue || line > obstacle.line() + 100)) return;
        String text = cell.strip();
        if (isMissing(text)) {
            if (missing == null && !text.isEmpty()) missing = new Example(line, text);
            return;
        }
        BigDecimal point = DecimalMark.POINT.parse(text);
        BigDecimal comma = DecimalMark.COMMA.parse(text);
        ColumnType other = ColumnType.of(point != null || comma != null ? Kind.TEXT : kindOfWord(text));
        types.merge(DecimalMark.POINT, point == null ? other : typeOf(point, text), ColumnType::widen);
        types.merge(DecimalMark.COMMA, comma == null ? other : typeOf(comma, text), ColumnType::widen);
        if (point != null || comma != null) {
            hasTypedValue = true;
            if (ambiguous == null && point != null && comma != null && point.compareTo(comma) != 0) {
                ambiguous = new Example(line, text);
            }
            seeSpelling(text, line);
            if (doubtful == null
                    && (point == null || !isDigits(text))
                    && DOUBTFUL.matcher(text).matches()) {
                doubtful = new Example(line, text);
            }
        } else if (other.kind() != Kind.TEXT) {
            hasTypedValue = true;
        }
        if (obstacle == null && types.values().stream().allMatch(type -> type.kind() == Kind.TEXT)) {
            obstacle = new Example(line, text);
        }
    }

    private void seeSpelling(String number, long line) {
        boolean hasPoint = number.contains(".");
        boolean hasComma = number.contains(",");
        if (hasComma && withComma == null) withComma = new Example(line, number);
        hasNoList = hasNoList || (hasPoint || hasComma) && !LIST.matcher(number).matches();
        hasUnevenList = hasUnevenList || hasComma && !EVEN_LIST.matcher(number).matches();
        hasBothMarks |= hasPoint && hasComma;
        hasMeasure =
                hasMeasure || (hasPoint || hasComma) && MEASURE.matcher(number).matches();
        hasPrice = hasPrice || (hasPoint || hasComma) && PRICE.matcher(number).matches();
        hasBareInteger |= !hasPoint && !hasComma && !number.equals("0");
        if (zeroAtEndLine == 0 && hasPoint && number.endsWith("0")) zeroAtEndLine = line;
        if (shortened == null
                && number.contains("E+")
                && SHORTENED.matcher(number).matches()) {
            shortened = new Example(line, number);
        }
        numerals.add(number);
    }

    /// The type of the column if its numbers have this mark.
    ColumnType type(DecimalMark mark) {
        ColumnType type = types.getOrDefault(mark, ColumnType.of(Kind.TEXT));
        boolean isWhole = type.kind() == Kind.EXACT && type.scale() == 0;
        // A very long whole number is an identifier.
        boolean isText = isWhole && (doubtful != null || type.digits() > ColumnType.LONG_DIGITS);
        return isText ? ColumnType.of(Kind.TEXT) : type;
    }

    /// The decimal mark, if only one fits the values.
    Optional<DecimalMark> onlyMark() {
        boolean fitsPoint = type(DecimalMark.POINT).kind() != Kind.TEXT;
        if (fitsPoint == (type(DecimalMark.COMMA).kind() != Kind.TEXT)) return Optional.empty();
        return Optional.of(fitsPoint ? DecimalMark.POINT : DecimalMark.COMMA);
    }

    /// A value such as 1.234, if both marks fit all values and give different numbers.
    Optional<Example> ambiguity() {
        boolean fitBoth =
                type(DecimalMark.POINT).isNumber() && type(DecimalMark.COMMA).isNumber();
        return Optional.ofNullable(fitBoth ? ambiguous : null);
    }

    /// True if a number such as 1.234,5 leaves no doubt about the column's mark.
    boolean showsBothMarks() {
        return hasBothMarks && onlyMark().isPresent();
    }

    /// True if the column's mark is certain, and its values are no sections or versions.
    boolean showsMeasures() {
        return hasMeasure && onlyMark().isPresent();
    }

    /// True for 1.250 beside 800. A program that writes fractions gives 1.25, or 800.000.
    boolean looksGrouped() {
        return zeroAtEndLine > 0 && hasBareInteger;
    }

    /// True for 1.250, and for 1.255 beside 800.
    boolean mayBeGrouped() {
        return zeroAtEndLine > 0 || hasBareInteger;
    }

    /// True if the column's mark is certain, and a value is unlike the list 1,2 and the section 1.2.
    boolean showsFractions() {
        return (hasMeasure || hasPrice) && onlyMark().isPresent();
    }

    /// A value such as 1,250, if all values may also be lists of numbers, and the user has named no mark.
    Optional<Example> possibleList() {
        return Optional.ofNullable(isMarkGiven || hasNoList ? null : withComma);
    }

    /// True if all values with commas are like 101,102. Amounts also begin with one or two digits.
    boolean hasEvenLists() {
        return !hasUnevenList;
    }

    Numerals numerals() {
        return numerals;
    }

    long zeroAtEndLine() {
        return zeroAtEndLine;
    }

    /// A remark, if the column's type may surprise the user.
    Optional<String> remark(ColumnType type) {
        if (type.isNumber() && shortened != null) {
            return Optional.of("has " + InputFile.quote(shortened.value()) + " in line " + shortened.line()
                    + ", which a spreadsheet may have rounded: keep identifiers with --text");
        }
        if (type.kind() != Kind.TEXT) {
            return Optional.ofNullable(type.kind() == Kind.EMPTY ? null : missing)
                    .map(mark -> "has NULL for " + InputFile.quote(mark.value()) + ", first in line " + mark.line());
        }
        return Optional.ofNullable(obstacle == null ? doubtful : obstacle)
                .filter(cause -> hasTypedValue || isAlmostTyped(cause.value()))
                .map(cause -> "is text, because of " + InputFile.quote(cause.value()) + " in line " + cause.line());
    }

    private static boolean isDigits(String text) {
        return text.chars().allMatch(Character::isDigit);
    }

    private static boolean isBoolean(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    private static Kind kindOfWord(String text) {
        if (isBoolean(text)) return Kind.BOOLEAN;
        if (ColumnType.time(text) == null) return Kind.TEXT;
        return text.length() == DATE_CHARS ? Kind.DATE : Kind.TIMESTAMP;
    }

    private static ColumnType typeOf(BigDecimal number, String text) {
        return ColumnType.of(text.contains("e") || text.contains("E") ? Kind.FLOATING : Kind.EXACT, number);
    }
}
