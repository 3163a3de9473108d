package io.quorate.core.command.string;

import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.store.Head;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The options of `SET` and `GETEX`, in any order. If a time is given twice, the last one counts.
///
/// Invariant: at most one of `keepsDeadline`, `persists` and `form != null`; at most one of `ifAbsent`, `ifPresent` and
/// `expected != null`.
final class SetOptions {
    private static final Set<KeyRange.Use> READING = Collections.unmodifiableSet(EnumSet.of(RW, ACCESS, UPDATE));
    private static final Set<KeyRange.Use> OVERWRITING = Collections.unmodifiableSet(EnumSet.of(OW, UPDATE));

    private boolean ifAbsent;
    private boolean ifPresent;
    private boolean returnsFormer;
    private boolean keepsDeadline;
    private boolean persists;
    private @Nullable ValueCondition expected;

    private Deadlines.@Nullable Form form;
    /// Index of the time argument, if `form` is set.
    private int timePlace;

    private SetOptions() {}

    /// Parses the options of `SET key value ...`.
    ///
    /// @throws Refusal if an option is unknown, or excluded by another one
    static SetOptions ofSet(Execution execution) {
        return ofSet(execution, 3);
    }

    private static SetOptions ofSet(Execution execution, int from) {
        var options = new SetOptions();
        for (int place = from; place < execution.count(); place++) {
            if (execution.says(place, "NX") && !options.ifPresent && options.expected == null) {
                options.ifAbsent = true;
            } else if (execution.says(place, "XX") && !options.ifAbsent && options.expected == null) {
                options.ifPresent = true;
            } else if (execution.says(place, "GET")) {
                options.returnsFormer = true;
            } else if (execution.says(place, "KEEPTTL") && options.form == null) {
                options.keepsDeadline = true;
            } else {
                place = options.takeCondition(execution, place);
            }
        }
        return options;
    }

    /// Parses the options of `MSETEX`, which are some of those of `SET`.
    ///
    /// @throws Refusal if an option is unknown, or excluded by another one
    static SetOptions ofMsetex(Execution execution, int from) {
        SetOptions options = ofSet(execution, from);
        if (options.looksAtFormer()) throw new Refusal(Errors.SYNTAX);
        return options;
    }

    /// How a `SET` uses its key: with `GET` the command also reads the value.
    static Set<KeyRange.Use> usesOf(byte[][] arguments) {
        for (int place = 3; place < arguments.length; place++) {
            // The reply to a condition tells whether a guess of the value is right.
            if (Execution.says(arguments[place], "GET") || ValueCondition.Kind.of(arguments[place]) != null)
                return READING;
        }
        return OVERWRITING;
    }

    /// Parses the options of `GETEX key ...`.
    ///
    /// @throws Refusal if an option is unknown, or excluded by another one
    static SetOptions ofGetex(Execution execution) {
        var options = new SetOptions();
        for (int place = 2; place < execution.count(); place++) {
            if (execution.says(place, "PERSIST") && options.form == null) {
                options.persists = true;
            } else {
                place = options.takeTime(execution, place);
            }
        }
        return options;
    }

    /// Takes a condition on the value, or else a time.
    ///
    /// @return index of the option's argument
    private int takeCondition(Execution execution, int place) {
        ValueCondition.Kind kind = ValueCondition.Kind.of(execution.argument(place));
        if (kind == null) return takeTime(execution, place);
        boolean isFree = !ifAbsent && !ifPresent && expected == null;
        if (!isFree || place + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
        expected = new ValueCondition(kind, execution.argument(place + 1));
        return place + 1;
    }

    /// @return index of the time argument
    private int takeTime(Execution execution, int place) {
        Deadlines.Form wanted;
        if (execution.says(place, "EX")) wanted = Deadlines.Form.SECONDS_FROM_NOW;
        else if (execution.says(place, "PX")) wanted = Deadlines.Form.MILLIS_FROM_NOW;
        else if (execution.says(place, "EXAT")) wanted = Deadlines.Form.SECONDS;
        else if (execution.says(place, "PXAT")) wanted = Deadlines.Form.MILLIS;
        else throw new Refusal(Errors.SYNTAX);
        boolean isFree = !keepsDeadline && !persists && (form == null || form == wanted);
        if (!isFree || place + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
        form = wanted;
        timePlace = place + 1;
        return timePlace;
    }

    /// True if the reply is the old value.
    boolean returnsFormer() {
        return returnsFormer;
    }

    /// True if the command needs the old value.
    boolean looksAtFormer() {
        return returnsFormer || expected != null;
    }

    /// True if the key loses its deadline.
    boolean persists() {
        return persists;
    }

    /// True if a time was given.
    boolean hasTime() {
        return form != null;
    }

    /// True if the value may be set, given the current state of the key.
    ///
    /// @throws Refusal `WRONGTYPE` if the value must be compared and is not a string
    boolean admit(@Nullable Head former) {
        if (expected != null) return expected.holds(former);
        return former == null ? !ifPresent : !ifAbsent;
    }

    /// The new deadline.
    ///
    /// @param former current state of the key; null if it does not exist
    /// @param name name of the command, for the error
    /// @return milliseconds since 1970, or [Head#NO_DEADLINE]
    /// @throws Refusal if the time is not a number or out of range
    long deadlineMillis(Execution execution, @Nullable Head former, String name) {
        if (form != null) return Deadlines.positive(execution, timePlace, form, name);
        return keepsDeadline && former != null ? former.deadlineMillis() : Head.NO_DEADLINE;
    }
}
