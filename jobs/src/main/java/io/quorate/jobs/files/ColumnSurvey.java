package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.spark.value.Day;
import io.quorate.spark.value.Numerals;
import io.quorate.spark.value.Texts;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/// Sees every value of a CSV column, and finds the type that holds them all.
final class ColumnSurvey {
    /// Whole numbers that are more often something else: telephone numbers, and addresses of IPv4.
    private static final Pattern DOUBTFUL = Pattern.compile("\\+.*|.* .*|\\d+(\\.\\d+){3}");
    /// Texts that a user may take for numbers or dates: 12 %, $5, (3.50), 01/02/2024.
    private static final Pattern ALMOST_TYPED = Pattern.compile("[-+(]?\\p{Sc}?\\h?\\d[\\d.,/:\\h-]*[%)\\p{Sc}]?");

    /// Fractions of two or more places, which are unlike the list 1,2 and the section 1.2.
    private static final Pattern FRACTION = Pattern.compile(".*[.,]\\d{2,}");

    /// Numbers that may also be lists, and those of them whose items would have equal lengths.
    private static final Pattern LIST = Pattern.compile("\\d+(,\\d+)*");

    private static final Pattern EVEN_LIST = Pattern.compile("\\d{3}(,\\d{3})+");

    /// A value that a message names.
    record Example(long line, String value) {}

    /// The type under each decimal mark.
    private final Map<DecimalMark, ColumnType> types = new EnumMap<>(DecimalMark.class);

    private @Nullable Example ambiguous;
    private @Nullable Example missing;
    private @Nullable Example doubtful;
    /// The value that left no type but text.
    private @Nullable Example obstacle;

    private @Nullable Example withComma;
    /// The numbers under each decimal mark.
    private final Numerals withPoints = new Numerals();

    private final Numerals withCommas = new Numerals();
    private final Texts texts = new Texts();

    private final boolean isMarkGiven;
    /// Whether the user has said that the values are numbers, also if they are quoted.
    private final boolean isNumbers;

    private boolean hasQuotedText;
    private boolean hasTypedValue;
    private boolean hasBothMarks;
    private boolean hasFraction;
    private boolean hasZeroAtEnd;
    private boolean hasBareInteger;
    private boolean hasNoList;
    private boolean hasUnevenList;

    /// @param given the only decimal mark to try, if the user named one
    ColumnSurvey(@Nullable DecimalMark given, boolean isNumbers) {
        this.isNumbers = isNumbers;
        isMarkGiven = given != null;
        for (DecimalMark mark : DecimalMark.values()) {
            types.put(mark, ColumnType.of(given == null || given == mark ? Kind.EMPTY : Kind.TEXT));
        }
    }

    static boolean isNumberOrTime(String cell) {
        String text = cell.strip();
        return DecimalMark.POINT.parse(text) != null
                || DecimalMark.COMMA.parse(text) != null
                || Day.parse(text) != null;
    }

    /// True for a cell that makes its column text.
    static boolean isPlainText(String cell) {
        String text = cell.strip();
        if (Texts.isMissing(text) || isBoolean(text) || ColumnType.isNotFinite(text)) return false;
        return Character.isLetter(text.charAt(0)) ? Day.parse(text) == null : !isNumberOrTime(text);
    }

    /// True for a text such as 01067, 12 % or 01/02/2024.
    static boolean isAlmostTyped(String cell) {
        return ALMOST_TYPED.matcher(cell.strip()).matches();
    }

    /// As [#see], for a cell of a marked export. Quotes make it text, unless the user has asked for numbers.
    void seeExported(String cell, boolean isQuoted, long line) {
        if (isQuoted && !isMarkGiven && !isNumbers) {
            hasQuotedText = true;
            types.replaceAll((mark, type) -> ColumnType.of(Kind.TEXT));
            texts.add(cell.strip(), DecimalMark.POINT.parse(cell) != null);
        } else if (ColumnType.isNotFinite(cell)) {
            types.replaceAll((mark, type) -> type.widen(ColumnType.of(Kind.FLOATING)));
            withPoints.add(cell, Numerals.IRREGULAR);
        } else {
            see(cell, line);
        }
    }

    void see(String cell, long line) {
        String text = cell.strip();
        if (obstacle != null && (hasTypedValue || line > obstacle.line() + 100)) {
            texts.add(text, false);
            return;
        }
        BigDecimal point = DecimalMark.POINT.parse(text);
        BigDecimal comma = DecimalMark.COMMA.parse(text);
        Day day = texts.add(text, point != null || comma != null);
        if (Texts.isMissing(text)) {
            if (missing == null && !text.isEmpty()) missing = new Example(line, text);
            return;
        }
        ColumnType other = ColumnType.of(kindOfWord(text, day));
        types.merge(DecimalMark.POINT, point == null ? other : typeOf(point, text, withPoints), ColumnType::widen);
        types.merge(DecimalMark.COMMA, comma == null ? other : typeOf(comma, text, withCommas), ColumnType::widen);
        if (point != null || comma != null) {
            hasTypedValue = true;
            if (ambiguous == null && point != null && comma != null && point.compareTo(comma) != 0) {
                ambiguous = new Example(line, text);
            }
            seeSpelling(text, line);
            if (doubtful == null
                    && (point == null || !StringUtils.isNumeric(text))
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
        hasFraction = hasFraction
                || (hasPoint || hasComma) && FRACTION.matcher(number).matches();
        hasBareInteger |= !hasPoint && !hasComma && !number.equals("0");
        hasZeroAtEnd |= (hasPoint || hasComma) && number.endsWith("0");
    }

    /// The type of the column if its numbers have this mark.
    ColumnType type(DecimalMark mark) {
        ColumnType type = types.getOrDefault(mark, ColumnType.of(Kind.TEXT));
        boolean isWhole = type.kind() == Kind.EXACT && type.scale() == 0;
        // A very long whole number is an identifier.
        boolean isText = isWhole && (doubtful != null && !isNumbers || type.digits() > ColumnType.LONG_DIGITS);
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

    /// True for 1.250 beside 800. A program that writes fractions gives 1.25, or 800.000.
    boolean looksGrouped() {
        return hasZeroAtEnd && hasBareInteger;
    }

    /// True if the column's mark is certain, and a value is unlike the list 1,2 and the section 1.2.
    boolean showsFractions() {
        return hasFraction && onlyMark().isPresent();
    }

    /// A value such as 101,102, if all values may also be such lists, and the user has said nothing. Amounts
    /// also begin with one or two digits.
    Optional<Example> possibleList() {
        return Optional.ofNullable(isMarkGiven || isNumbers || hasNoList || hasUnevenList ? null : withComma);
    }

    Numerals numerals(DecimalMark mark) {
        return mark == DecimalMark.POINT ? withPoints : withCommas;
    }

    Texts texts() {
        return texts;
    }

    /// True if the quotes of a marked export have made the column text.
    boolean hasQuotedText() {
        return hasQuotedText;
    }

    /// A remark, if the column's type may surprise the user.
    Optional<String> remark(ColumnType type) {
        if (type.kind() != Kind.TEXT || texts.hasOnlyDigitDates()) {
            return Optional.ofNullable(type.kind() == Kind.EMPTY ? null : missing)
                    .map(mark -> "has NULL for " + InputFile.quote(mark.value()) + ", first in line " + mark.line());
        }
        return Optional.ofNullable(obstacle == null ? doubtful : obstacle)
                .filter(cause -> hasTypedValue || isAlmostTyped(cause.value()))
                .map(cause -> "is text, because of " + InputFile.quote(cause.value()) + " in line " + cause.line());
    }

    private static boolean isBoolean(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    private static Kind kindOfWord(String text, @Nullable Day day) {
        if (day != null) return day.time() == null ? Kind.DATE : Kind.TIMESTAMP;
        return isBoolean(text) ? Kind.BOOLEAN : Kind.TEXT;
    }

    /// The type of a number, which is added to the numerals of its decimal mark.
    private static ColumnType typeOf(BigDecimal number, String text, Numerals numerals) {
        boolean hasExponent = text.contains("e") || text.contains("E");
        numerals.add(text, hasExponent ? Numerals.IRREGULAR : number.scale());
        return ColumnType.of(hasExponent ? Kind.FLOATING : Kind.EXACT, number);
    }
}
