package io.quorate.spark.value;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A date as people write it, perhaps with a time, and all the days that it may mean.
///
/// @param readings the day under each order that gives one; not empty
/// @param style the index of its separator in [#STYLES]. One separator says nothing about the order with
///     another.
/// @param needsOrder whether only the user can say that it is a date, and which: it has a short year, or is
///     like a version
/// @param time null for a date alone
public record Day(
        Map<Order, LocalDate> readings,
        int style,
        boolean needsOrder,
        @Nullable LocalTime time,
        ZoneId zone) {
    /// The order of day, month and year.
    public enum Order {
        DMY,
        MDY,
        YMD
    }

    /// The separators. The blank also stands for dates with the name of a month, and the zero for digits alone.
    static final String STYLES = "./- 0";
    /// In a text with the first letter of an order for each style: no order is known.
    static final char NO_ORDER = '?';

    private static final int CHARS_MIN = 6;
    private static final int CHARS_MAX = 90;
    /// The first year that two digits stand for, as in POSIX.
    private static final int SHORT_YEAR_MIN = 1969;

    /// The spellings of most large files, which need none of the slower patterns below.
    private static final Pattern USUAL = Pattern.compile("(\\d{4}|\\d\\d?)([-./])(\\d\\d?)\\2(\\d{4}|\\d\\d?)"
            + "(?:[T ]([01]\\d|2[0-3]):([0-5]\\d)(?::([0-5]\\d)(?:\\.(\\d{1,6}))?)?Z?)?");

    private static final Pattern BLANKS = Pattern.compile("\\h{2,}|[\\h&&[^ ]]");
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");
    private static final Pattern COMPACT = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)");
    /// Spark keeps no digits beyond microseconds, so a time with such digits is none.
    private static final Pattern TIME = Pattern.compile("(?i)(?:(?<=\\d)T|(?<=/\\d{4}):|,? (?:at |um |- )?)"
            + "(?<hour>\\d\\d?)(?=:\\d\\d| ?[ap]\\.?m\\b)(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)"
            + "(?:[.,](?<fraction>\\d{1,6})0{0,3})?)?)?(?: ?(?<half>[ap])\\.?m\\b\\.?| Uhr)?"
            + "(?: ?(?:UTC|GMT)?(?<sign>[-+])(?<hours>\\d\\d?)(?::?(?<minutes>\\d\\d))?"
            + "(?: ?\\[.+]| \\(.+\\)| [a-z]{3,4})?| ?(?<zone>[a-z]+(?:/[\\w/-]+)?)(?:\\[.+])?)?(?<year> \\d{4})?$");

    private static final String PART = "(\\d{4}|\\d\\d?)";
    private static final String ORDINAL = "(?:st|nd|rd|th|er)?";
    private static final Pattern NUMERIC = Pattern.compile(PART + "([-./ ]) ?(\\d\\d?)\\2 ?" + PART + "\\.?");
    private static final Pattern NAME_INSIDE =
            Pattern.compile(PART + ORDINAL + "[-./ ]{0,2}(?:of |de )?([a-z]{3,10})[-./, ]{0,3}(?:de )?" + PART);
    private static final Pattern NAME_FIRST =
            Pattern.compile("([a-z]{3,10})[-./ ]{1,2}(\\d\\d?)" + ORDINAL + "[-./, ]{1,2}(\\d{4}|\\d\\d)");
    private static final Pattern WEEKDAY = Pattern.compile("([a-z]{2,10})(?:-feira)?\\.?,? (?:den |the )?(.+)");
    private static final Pattern VERSION =
            Pattern.compile("(?:\\d\\.\\d\\d?|\\d\\d\\.\\d)\\.\\d\\d|\\d{4}\\.(?:\\d\\.\\d\\d?|[1-9]\\d\\.\\d)");

    /// English, German, French, Spanish, Italian, Portuguese and Dutch, without accents. A small Java runtime
    /// has only the English names.
    private static final Map<String, Integer> MONTHS = byPrefix(
            3,
            "january januar janner janvier enero gennaio janeiro januari",
            "february februar fevrier febrero febbraio fevereiro februari",
            "march marz maerz mrz mars marzo marco maart mrt",
            "april avril abril aprile",
            "may mai mayo maggio maio mei",
            "june juni juin junio giugno junho",
            "july juli juillet julio luglio julho",
            "august aout agosto augustus",
            "september septembre septiembre settembre setembro",
            "october oktober octobre octubre ottobre outubro",
            "november novembre noviembre novembro",
            "december dezember decembre diciembre dicembre dezembro");

    private static final Set<String> WEEKDAYS = byPrefix(
                    2,
                    "monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag"
                            + " freitag samstag sonntag lundi mardi mercredi jeudi vendredi samedi dimanche lunes"
                            + " martes miercoles jueves viernes sabado domingo lunedi martedi mercoledi giovedi"
                            + " venerdi sabato domenica segunda terca quarta quinta sexta maandag dinsdag woensdag"
                            + " donderdag vrijdag zaterdag zondag")
            .keySet();

    /// The abbreviations of zones, by their hours from UTC. CST, IST and BST are left out: each names several
    /// zones.
    private static final Map<Integer, List<String>> ZONES = Map.of(
            0, List.of("Z", "UT", "UTC", "GMT", "WET"),
            1, List.of("CET", "MEZ", "WEST"),
            2, List.of("CEST", "MESZ", "EET"),
            3, List.of("EEST", "MSK"),
            9, List.of("JST", "KST"),
            -4, List.of("EDT"),
            -5, List.of("EST", "CDT"),
            -6, List.of("MDT"),
            -7, List.of("MST", "PDT"),
            -8, List.of("PST"));

    /// The date in a text without blanks around it, or null if there is none. A time without a zone is in UTC.
    public static @Nullable Day parse(String written) {
        if (written.length() < CHARS_MIN || written.length() > CHARS_MAX) return null;
        Matcher usual = USUAL.matcher(written);
        if (usual.matches()) return usual(usual);
        if (written.chars().noneMatch(Character::isDigit)) return null;
        String text = BLANKS.matcher(written).replaceAll(" ");
        if (text.indexOf('T') == "yyyymmdd".length())
            text = COMPACT.matcher(text).replaceFirst("$1-$2-$3T$4:$5:$6");
        Matcher time = TIME.matcher(text);
        if (!time.find()) return date(text);
        Day day = date(text.substring(0, time.start()) + (time.group("year") == null ? "" : time.group("year")));
        if (day == null || isSpan(time)) return null;
        try {
            LocalTime clock = clock(time);
            ZoneId zone = zone(time);
            // When the clocks change, an hour is missing, or there twice.
            boolean isOneTime = day.readings.values().stream()
                    .allMatch(date ->
                            zone.getRules().getValidOffsets(date.atTime(clock)).size() == 1);
            return isOneTime ? new Day(day.readings, day.style, day.needsOrder, clock, zone) : null;
        } catch (DateTimeException impossible) {
            return null;
        }
    }

    /// The date in `20261203`, in `03122026`, or in the `3122026` that a spreadsheet makes of it; or null. The
    /// digits may as well be a number, so only the years 1900 to 2099 count.
    static @Nullable Day ofDigits(String text) {
        if (text.length() != 7 && text.length() != 8) return null;
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) < '0' || text.charAt(i) > '9') return null;
        int style = STYLES.indexOf('0');
        int yearAt = text.length() - 4;
        if (text.startsWith("19", yearAt) || text.startsWith("20", yearAt)) {
            String first = text.substring(0, yearAt - 2);
            String second = text.substring(yearAt - 2, yearAt);
            String year = text.substring(yearAt);
            LocalDate dayFirst = day(year, Integer.parseInt(second), first);
            return of(style, true, dayFirst, day(year, Integer.parseInt(first), second), null);
        }
        if (text.length() == 7 || !text.startsWith("19") && !text.startsWith("20")) return null;
        LocalDate date = day(text.substring(0, 4), Integer.parseInt(text.substring(4, 6)), text.substring(6));
        return of(style, false, date, date, date);
    }

    /// As [#parse], for a text that is known to be meant as a date, and so may be digits alone.
    public static @Nullable Day parseKnown(String written) {
        Day day = ofDigits(written);
        return day == null ? parse(written) : day;
    }

    /// The day that is meant; null if the orders leave that open, or do not fit.
    ///
    /// @param orders for each style the first letter of its order, or [#NO_ORDER]
    public @Nullable LocalDate date(CharSequence orders) {
        for (Order order : Order.values())
            if (order.name().charAt(0) == orders.charAt(style)) return readings.get(order);
        return isOpen() ? null : readings.values().iterator().next();
    }

    /// The time on one of the readings; the start of the day for a date alone.
    public Instant on(LocalDate date) {
        return date.atTime(time == null ? LocalTime.MIDNIGHT : time)
                .atZone(zone)
                .toInstant();
    }

    /// Whether the text alone does not say which day it means.
    boolean isOpen() {
        LocalDate dayFirst = readings.get(Order.DMY);
        LocalDate monthFirst = readings.get(Order.MDY);
        return needsOrder || dayFirst != null && monthFirst != null && !dayFirst.equals(monthFirst);
    }

    /// True for `1.2.10` and `2026.1.5`.
    static boolean isLikeVersion(String text) {
        return VERSION.matcher(text).matches();
    }

    static boolean isMonth(String word) {
        return MONTHS.getOrDefault(plain(word), 0) > 0;
    }

    private static @Nullable Day usual(Matcher parts) {
        Day day = numeric(parts);
        if (day == null || parts.group(5) == null) return day;
        int second = parts.group(7) == null ? 0 : Integer.parseInt(parts.group(7));
        var time = LocalTime.of(
                Integer.parseInt(parts.group(5)), Integer.parseInt(parts.group(6)), second, nanos(parts.group(8)));
        return new Day(day.readings, day.style, day.needsOrder, time, day.zone);
    }

    /// True for `10:00-11:30`, whose end is more likely a later time than an offset from UTC.
    private static boolean isSpan(Matcher time) {
        return "-".equals(time.group("sign"))
                && time.group("second") == null
                && !time.group().contains("T")
                && number(time, "hours") >= number(time, "hour");
    }

    /// @param parts its first four groups are a number, the separator, and two more numbers
    private static @Nullable Day numeric(Matcher parts) {
        String first = parts.group(1);
        String middle = parts.group(3);
        String last = parts.group(4);
        int style = STYLES.indexOf(parts.group(2));
        LocalDate yearFirst = day(first, Integer.parseInt(middle), last);
        if (first.length() == 4) {
            // 4711.10.10 and 1000/1/2 are more likely the numbers of accounts.
            boolean isCode = !parts.group(2).equals("-") && !isUsualYear(Integer.parseInt(first))
                    || style == 0 && isLikeVersion(first + "." + middle + "." + last);
            return of(style, isCode, yearFirst, yearFirst, yearFirst);
        }
        LocalDate dayFirst = day(last, Integer.parseInt(middle), first);
        LocalDate monthFirst = day(last, Integer.parseInt(first), middle);
        return last.length() == 1 ? null : of(style, last.length() == 2, dayFirst, monthFirst, yearFirst);
    }

    /// Programs use the years 1 and 9999 for "always" and "never".
    private static boolean isUsualYear(int year) {
        return 1700 <= year && year < 2200 || year == 1 || year == 9999;
    }

    private static @Nullable Day date(String written) {
        String text = plain(written);
        Matcher weekday = WEEKDAY.matcher(text);
        Day day = weekday.matches() && WEEKDAYS.contains(weekday.group(1)) ? dateAlone(weekday.group(2)) : null;
        return day == null ? dateAlone(text) : day;
    }

    private static @Nullable Day dateAlone(String text) {
        Matcher parts = NUMERIC.matcher(text);
        if (parts.matches()) return numeric(parts);
        int named = STYLES.indexOf(' ');
        if (parts.usePattern(NAME_FIRST).matches()) {
            LocalDate date = day(parts.group(3), MONTHS.getOrDefault(parts.group(1), 0), parts.group(2));
            return of(named, parts.group(3).length() == 2, date, date, date);
        }
        if (!parts.usePattern(NAME_INSIDE).matches()) return null;
        int month = MONTHS.getOrDefault(parts.group(2), 0);
        LocalDate dayFirst = day(parts.group(3), month, parts.group(1));
        LocalDate yearFirst = day(parts.group(1), month, parts.group(3));
        if (parts.group(1).length() == 4) return of(named, false, yearFirst, yearFirst, yearFirst);
        // Programs that put the month first in 12/3/26 write 3-Dec-26, too.
        boolean isShort = parts.group(3).length() < 4;
        return of(named, isShort, dayFirst, dayFirst, isShort ? yearFirst : dayFirst);
    }

    private static @Nullable Day of(int style, boolean needsOrder, @Nullable LocalDate... byOrder) {
        Map<Order, LocalDate> readings = new EnumMap<>(Order.class);
        int next = 0;
        for (Order order : Order.values()) {
            LocalDate date = byOrder[next++];
            if (date != null) readings.put(order, date);
        }
        return readings.isEmpty() ? null : new Day(readings, style, needsOrder, null, ZoneOffset.UTC);
    }

    private static @Nullable LocalDate day(String year, int month, String day) {
        if (year.length() == 1 || day.length() > 2 || month < 1 || month > 12) return null;
        int number = Integer.parseInt(year);
        if (year.length() == 2) number = SHORT_YEAR_MIN + Math.floorMod(number - SHORT_YEAR_MIN, 100);
        YearMonth its = YearMonth.of(number, month);
        return its.isValidDay(Integer.parseInt(day)) ? its.atDay(Integer.parseInt(day)) : null;
    }

    private static LocalTime clock(Matcher time) {
        int hour = number(time, "hour");
        if (time.group("half") != null) {
            if (hour > 12) throw new DateTimeException("no hour of half a day");
            hour = hour % 12 + (time.group("half").equalsIgnoreCase("p") ? 12 : 0);
        }
        return LocalTime.of(hour, number(time, "minute"), number(time, "second"), nanos(time.group("fraction")));
    }

    private static int nanos(@Nullable String fraction) {
        return fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
    }

    private static ZoneId zone(Matcher time) {
        String name = time.group("zone");
        if (name == null) {
            int sign = "-".equals(time.group("sign")) ? -1 : 1;
            return ZoneOffset.ofHoursMinutes(sign * number(time, "hours"), sign * number(time, "minutes"));
        }
        if (name.contains("/")) return ZoneId.of(name);
        for (var zones : ZONES.entrySet()) {
            if (zones.getValue().contains(name.toUpperCase(Locale.ROOT))) return ZoneOffset.ofHours(zones.getKey());
        }
        throw new DateTimeException("unknown zone");
    }

    private static int number(Matcher time, String group) {
        return time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
    }

    /// A text in lower case, without accents, and with hyphens for dashes and the signs of East Asian dates.
    private static String plain(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.chars().allMatch(c -> c < 128)) return lower;
        String hyphened = lower.replace('年', '-')
                .replace('月', '-')
                .replace("日", "")
                .replace('–', '-')
                .replace('년', '-')
                .replace('월', '-')
                .replace("일", "");
        return ACCENTS.matcher(Normalizer.normalize(hyphened, Normalizer.Form.NFD))
                .replaceAll("");
    }

    /// For each beginning of a word the number of its line, from 1; 0 if several lines have it.
    private static Map<String, Integer> byPrefix(int lettersMin, String... lines) {
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < lines.length; i++) {
            for (String word : lines[i].split(" ", -1)) {
                for (int end = lettersMin; end <= word.length(); end++) {
                    numbers.merge(word.substring(0, end), i + 1, (one, other) -> one.equals(other) ? one : 0);
                }
            }
        }
        return numbers;
    }
}
