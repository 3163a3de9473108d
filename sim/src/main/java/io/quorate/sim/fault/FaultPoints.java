package io.quorate.sim.fault;

import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Run;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/// Decides when the fault points of the code strike, and which limits are tiny.
///
/// Each run gets some of the faults only, each at a pace of its own: one fault often hides what another would show.
public final class FaultPoints implements Rules.Injector {
    private final Run run;
    private final Chance chance;
    private final boolean hasTinyLimits;

    /// The faults of this run, each with the longest pause between two strikes.
    private final Map<Fault, Long> pauseNanosMax = new EnumMap<>(Fault.class);

    private final Map<Fault, Long> dueNanos = new EnumMap<>(Fault.class);
    private final Set<Fault> forced = EnumSet.noneOf(Fault.class);

    private int rateDivisor = 1;

    public FaultPoints(Run run, Chance chance) {
        this.run = run;
        this.chance = chance;
        hasTinyLimits = chance.oneIn(2);
        for (Fault fault : Fault.values()) {
            if (chance.oneIn(2)) pauseNanosMax.put(fault, paceNanos(fault) << chance.below(3));
        }
    }

    /// Faults that stop a partition strike seldom, or clients would get nothing done.
    private static long paceNanos(Fault fault) {
        return fault == Fault.RESIGNATION || fault == Fault.NEEDLESS_FAILOVER ? 15_000_000_000L : 2_000_000_000L;
    }

    /// The rules for the nodes of the run.
    public Rules in(Rules rules) {
        return rules.with(this);
    }

    /// Ends all faults but forced ones.
    public void calm() {
        pauseNanosMax.clear();
    }

    /// Lets a fault strike every time, until [#release].
    public void force(Fault fault) {
        forced.add(fault);
    }

    public void release(Fault fault) {
        forced.remove(fault);
    }

    @Override
    public boolean strikes(Fault fault) {
        if (forced.contains(fault)) return true;
        Long pause = pauseNanosMax.get(fault);
        if (pause == null || run.nowNanos() < dueNanos.getOrDefault(fault, 0L) || !chance.oneIn(3)) return false;
        dueNanos.put(fault, run.nowNanos() + chance.between(0, pause));
        run.count("fault point " + fault);
        return true;
    }

    @Override
    public int limit(int usual, int least) {
        return hasTinyLimits && chance.oneIn(2) ? Math.min(usual, least << chance.below(3)) : usual;
    }

    /// Lowers the thresholds of rates, which the few clients of a storm would never reach.
    public void divideRates(int divisor) {
        rateDivisor = divisor;
    }

    @Override
    public int rate(int usual) {
        return usual / rateDivisor;
    }
}
