package io.quorate.core.rule;

import org.jspecify.annotations.Nullable;

/// The rules in force: all of them, except in a simulation that drops one to see whether the damage is detected.
/// A simulation also injects faults and tiny limits through them.
public final class Rules {
    /// The simulator's side of [#strikes], [#limit], [#size] and [#rate].
    public interface Injector {
        boolean strikes(Fault fault);

        int limit(int usual, int least);

        default long size(long usual) {
            return usual;
        }

        default int rate(int usual) {
            return usual;
        }
    }

    /// All rules, as in production.
    public static final Rules ALL = new Rules(null, null);

    private final @Nullable Rule dropped;

    /// Null in production.
    private final @Nullable Injector injector;

    private Rules(@Nullable Rule dropped, @Nullable Injector injector) {
        this.dropped = dropped;
        this.injector = injector;
    }

    /// All rules but one.
    public static Rules without(Rule dropped) {
        return new Rules(dropped, null);
    }

    /// The same rules, with faults and tiny limits.
    public Rules with(Injector faults) {
        return new Rules(dropped, faults);
    }

    /// True if a rule is in force.
    public boolean hold(Rule rule) {
        return rule != dropped;
    }

    /// True if a fault is to happen now; never in production.
    public boolean strikes(Fault fault) {
        return injector != null && injector.strikes(fault);
    }

    /// A limit: `usual` in production. A simulation may draw a tiny one, anew at each call.
    ///
    /// @param least the smallest value with which the caller works, at least 1
    public int limit(int usual, int least) {
        return injector == null ? usual : injector.limit(usual, least);
    }

    /// A threshold in bytes: `usual` in production. A story may scale all of them down, and so needs few keys.
    public long size(long usual) {
        return injector == null ? usual : injector.size(usual);
    }

    /// As [#size], for a threshold in requests a second.
    public int rate(int usual) {
        return injector == null ? usual : injector.rate(usual);
    }
}
