package io.quorate.core.command.expiry;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.store.Head;

/// Parses the times at which keys expire: in seconds or milliseconds, from now or since 1970.
public final class Deadlines {
    /// Unit and origin of a time in an argument.
    public enum Form {
        SECONDS_FROM_NOW(1000, true),
        MILLIS_FROM_NOW(1, true),
        SECONDS(1000, false),
        MILLIS(1, false);

        private final long unitMillis;
        private final boolean isFromNow;

        Form(long unitMillis, boolean isFromNow) {
            this.unitMillis = unitMillis;
            this.isFromNow = isFromNow;
        }
    }

    /// Latest time at which a key can expire, in the year 292 million: one less than the number that stands for never.
    private static final long LATEST = Head.NO_DEADLINE - 1;

    private Deadlines() {}

    /// Parses a deadline for a command of the `SET` family: it must be after 1970, and a time to live must be positive.
    ///
    /// @param name name of the command, for the error
    /// @return milliseconds since 1970, at least 1
    /// @throws Refusal if the argument is not a number or out of range
    public static long positive(Execution execution, int place, Form form, String name) {
        long amount = execution.integer(place);
        if (amount <= 0) throw new Refusal(Errors.invalidExpireTime(name));
        return any(execution, place, form, name);
    }

    /// Parses a deadline for a command of the `EXPIRE` family: it may be in the past.
    ///
    /// @param name name of the command, for the error
    /// @return milliseconds since 1970; may be negative
    /// @throws Refusal if the argument is not a number or out of range
    public static long any(Execution execution, int place, Form form, String name) {
        long amount = execution.integer(place);
        long base = form.isFromNow ? execution.nowMillis() : 0;
        if (amount > Long.MAX_VALUE / form.unitMillis
                || amount < Long.MIN_VALUE / form.unitMillis
                || amount * form.unitMillis > Long.MAX_VALUE - base) {
            throw new Refusal(Errors.invalidExpireTime(name));
        }
        return Math.min(amount * form.unitMillis + base, LATEST);
    }

    /// True if the deadline in a command has already passed, so that the key is deleted at once. The deadline of an
    /// existing key passes one millisecond later: see [io.quorate.core.store.Transaction#isPast(Head)].
    public static boolean hasCome(long deadlineMillis, Execution execution) {
        return deadlineMillis <= execution.nowMillis();
    }
}
