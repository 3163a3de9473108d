package io.quorate.spark.value;

import java.io.Serializable;
import java.util.BitSet;

/// Finds a column of dates such as `031226`. One in 14 numbers of that length is such a date, so all values must
/// fit one order, and differ in more than their last digits, which running numbers do not.
final class SixDigits implements Serializable {
    private static final int DIFFERENT_DAYS_MIN = 3;

    private boolean fitsDayFirst = true;
    private boolean fitsMonthFirst = true;
    /// A spreadsheet drops the zero in front, but not from all values.
    private boolean hasSix;
    /// The values without their years.
    private final BitSet days = new BitSet();

    void add(String text) {
        if (!fitsDayFirst && !fitsMonthFirst) return;
        boolean isDigits =
                (text.length() == 5 || text.length() == 6) && text.chars().allMatch(c -> '0' <= c && c <= '9');
        int day = isDigits ? Integer.parseInt(text) / 100 : 0;
        fitsDayFirst &= fits(day / 100, day % 100);
        fitsMonthFirst &= fits(day % 100, day / 100);
        hasSix |= text.length() == 6;
        days.set(day);
    }

    void add(SixDigits other) {
        fitsDayFirst &= other.fitsDayFirst;
        fitsMonthFirst &= other.fitsMonthFirst;
        hasSix |= other.hasSix;
        days.or(other.days);
    }

    boolean mayBeDates() {
        return (fitsDayFirst || fitsMonthFirst) && hasSix && days.cardinality() >= DIFFERENT_DAYS_MIN;
    }

    private static boolean fits(int day, int month) {
        return 1 <= day && day <= 31 && 1 <= month && month <= 12;
    }
}
