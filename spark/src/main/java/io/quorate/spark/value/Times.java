package io.quorate.spark.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Times as text, and as Spark keeps them: microseconds since 1970.
public final class Times {
    /// As seconds this is the year 5138, as milliseconds 1973. Smaller numbers count as seconds.
    private static final BigDecimal MILLIS_MIN = BigDecimal.TEN.pow(11);
    /// As milliseconds this is the year 5138. Larger numbers have a finer unit, and are refused.
    private static final BigDecimal MILLIS_MAX = BigDecimal.TEN.pow(14);

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}(\\.\\d{1,20})?([eE]\\+?\\d{1,2})?");
    /// Digits that spell a date and a time, as for `LATENESS`.
    private static final Pattern SPELLED = Pattern.compile(
            "((?:19|20)\\d\\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\\d|3[01]))((?:[01]\\d|2[0-3])(?:[0-5]\\d){1,2})");
    /// A spreadsheet's count of days. As seconds, it would be a time on the first day of 1970.
    private static final Pattern SERIAL = Pattern.compile("[1-6]\\d{4}(\\.\\d+)?");
    /// The forms that `LATENESS` reads, and years with a sign.
    private static final Pattern ISO = Pattern.compile("([-+]\\d{4,6}(?=-)|\\d{4})-?(\\d\\d)-?(\\d\\d)"
            + "(?:[Tt ](\\d\\d)(?::?(\\d\\d)(?::?(\\d\\d)(?:[.,](\\d{1,6})\\d*)?)?)?"
            + "(?: ?(?:[Zz]|UTC|([-+]\\d\\d(?::?\\d\\d)?))(?:\\[[^]]+])?)?)?");

    private Times() {}

    /// Reads an ISO time, or seconds or milliseconds since 1970. Digits beyond microseconds are cut off.
    ///
    /// @throws DateTimeException if the text is none of these
    public static long parse(String text) {
        if (!NUMBER.matcher(text).matches()) return micros(iso(text));
        Matcher spelled = SPELLED.matcher(text);
        if (spelled.matches()) return micros(iso(spelled.group(1) + "T" + spelled.group(2)));
        if (SERIAL.matcher(text).matches()) throw new DateTimeException("may be a number of days");
        var number = new BigDecimal(text);
        if (number.abs().compareTo(MILLIS_MAX) >= 0) throw new DateTimeException("too large for milliseconds");
        int digits = number.abs().compareTo(MILLIS_MIN) < 0 ? 6 : 3;
        return number.movePointRight(digits).setScale(0, RoundingMode.FLOOR).longValueExact();
    }

    /// Reads an ISO date or time. A space may stand for the `T`, and a text without an offset is in UTC.
    ///
    /// @throws DateTimeException if the text is neither
    public static Instant iso(String text) {
        Matcher parts = ISO.matcher(text);
        if (!parts.matches()) throw new DateTimeException("no ISO time");
        int second = number(parts, 6);
        int micros = parts.group(7) == null ? 0 : Integer.parseInt((parts.group(7) + "00000").substring(0, 6));
        return LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3))
                // A leap second stays in its day.
                .atTime(number(parts, 4), number(parts, 5), second == 60 ? 59 : second, micros * 1000)
                .toInstant(parts.group(8) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(8)));
    }

    static boolean isIso(String text) {
        return ISO.matcher(text).matches();
    }

    /// @throws ArithmeticException if the time is beyond Spark's range
    public static long micros(Instant time) {
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000L), time.getNano() / 1000);
    }

    static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static int number(Matcher parts, int group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }
}
