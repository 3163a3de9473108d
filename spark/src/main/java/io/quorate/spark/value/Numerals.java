package io.quorate.spark.value;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The distinct numerals of a column: numbers with the places that they are written with. A column of Spark loses
/// these places, and they matter in versions and sections, where 1.1 and 1.10 differ.
public final class Numerals implements Serializable {
    /// Most numerals that are kept, beside the 2,700 sections below [#SECTION_MAX].
    private static final int COUNT_MAX = 1_000;

    private static final int SECTION_MAX = 100;
    private static final int YEAR_MAX = 10_000;

    /// A numeral is kept as its digits, followed by this many bits for its places.
    private static final int SCALE_BITS = 4;

    /// In ascending order.
    private long[] codes = {};

    private boolean isComplete = true;

    /// A bit for each number of places with which a numeral ends in a zero. The first of each is always kept.
    private int paddedScales;
    /// Whether a value is certainly no version: -2.5, 0.05, 100.00, 0.125, 250.50, or 1,5.
    private boolean hasAmount;

    /// Adds a value of the column.
    public void add(String text) {
        if (hasAmount && !isComplete && !text.endsWith("0")) return;
        if (!Numbers.isShortAndPlain(text)) {
            hasAmount = true;
            isComplete = false;
            return;
        }
        int point = text.indexOf('.');
        if (point < 0 && !isComplete) return;
        int scale = point < 0 ? 0 : text.length() - point - 1;
        long code = Long.parseLong(text.replace(".", "")) << SCALE_BITS | scale;
        boolean isLong = scale > 2 || scale == 2 && (point > 2 || text.charAt(point + 1) == '0');
        hasAmount |= scale > 0 && code < 0 || isLong && (point == 3 || !isSection(code, YEAR_MAX));
        add(code);
    }

    /// Adds the values of another part of the column.
    public void add(Numerals other) {
        hasAmount |= other.hasAmount;
        for (long code : other.codes) add(code);
        isComplete &= other.isComplete;
    }

    private void add(long code) {
        int place = -1 - Arrays.binarySearch(codes, code);
        if (place < 0) return;
        isComplete &= codes.length < COUNT_MAX;
        int before = paddedScales;
        if ((code >> SCALE_BITS) % 10 == 0) paddedScales |= 1 << (int) (code & (1 << SCALE_BITS) - 1);
        if (codes.length >= COUNT_MAX && paddedScales == before && !isSection(code, SECTION_MAX)) return;
        codes = Arrays.copyOf(codes, codes.length + 1);
        System.arraycopy(codes, place, codes, place + 1, codes.length - 1 - place);
        codes[place] = code;
    }

    /// Two values that may be different versions but are one number, as "1.1 and 1.10".
    public Optional<String> twins() {
        return sections()
                .mapToObj(Numerals::numberOf)
                .flatMap(number -> Stream.of(2, 3)
                        .filter(scale -> scale > number.scale() && has(number.setScale(scale)))
                        .map(scale -> number + " and " + number.setScale(scale)))
                .findFirst();
    }

    /// The most ways in which one of the kept numbers is written, as 250, 250.0 and 250.00.
    public List<String> forms() {
        Map<BigDecimal, List<String>> byNumber = new TreeMap<>();
        for (long code : codes) {
            BigDecimal number = numberOf(code);
            byNumber.computeIfAbsent(number, any -> new ArrayList<>()).add(number.toPlainString());
        }
        return byNumber.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /// The spellings of a number that has three or more, as codes do. Amounts seldom have more than two.
    public Optional<String> codes() {
        return Optional.of(forms()).filter(all -> all.size() > 2).map(all -> String.join(" and ", all));
    }

    /// Whether some numerals were not kept, and a kept one has zeros at its end that others lack.
    public boolean mayHideForms() {
        List<BigDecimal> all = LongStream.of(codes).mapToObj(Numerals::numberOf).toList();
        return !isComplete
                && all.stream().anyMatch(number -> number.scale() == 1)
                && all.stream()
                        .anyMatch(number -> number.scale()
                                > Math.max(1, number.stripTrailingZeros().scale()));
    }

    /// Two values that may be versions of one series, and that no format of numbers writes both, as "1.9 and 1.10".
    public Optional<String> versions() {
        List<BigDecimal> all = sections().mapToObj(Numerals::numberOf).toList();
        return all.stream()
                .filter(brief -> brief.scale() == 1)
                .flatMap(brief -> all.stream()
                        .filter(padded -> padded.scale() > 1 && padded.longValue() == brief.longValue())
                        .map(padded -> brief + " and " + padded))
                .findFirst();
    }

    /// The values whose fraction ends in a zero. All other numbers are written with their fewest places.
    ///
    /// @return empty if the values are too many or have equal places, or if a number is written in two ways
    public Optional<List<String>> padded() {
        if (!isComplete) return Optional.empty();
        List<BigDecimal> all = LongStream.of(codes).mapToObj(Numerals::numberOf).toList();
        if (all.stream().map(BigDecimal::scale).distinct().count() < 2
                || all.stream().map(BigDecimal::stripTrailingZeros).distinct().count() < all.size()) {
            return Optional.empty();
        }
        return Optional.of(all.stream()
                .map(BigDecimal::toPlainString)
                .filter(text -> text.contains(".") && text.endsWith("0"))
                .toList());
    }

    private LongStream sections() {
        return LongStream.of(codes).filter(code -> !hasAmount && isSection(code, YEAR_MAX));
    }

    private boolean has(BigDecimal number) {
        return Arrays.binarySearch(codes, number.unscaledValue().longValue() << SCALE_BITS | number.scale()) >= 0;
    }

    /// True for 1.1, 1.10 and 1.100, below a bound.
    private static boolean isSection(long code, int bound) {
        BigDecimal number = numberOf(code);
        return number.scale() <= 3
                && number.stripTrailingZeros().scale() == 1
                && code > 0
                && number.longValue() < bound;
    }

    private static BigDecimal numberOf(long code) {
        return BigDecimal.valueOf(code >> SCALE_BITS, (int) (code & (1 << SCALE_BITS) - 1));
    }
}
