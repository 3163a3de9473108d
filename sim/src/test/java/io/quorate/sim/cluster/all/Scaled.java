package io.quorate.sim.cluster.all;

import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rules;

/// Divides the thresholds of sizes and of rates, and injects no faults.
record Scaled(int sizeDivisor, int rateDivisor) implements Rules.Injector {
    @Override
    public boolean strikes(Fault fault) {
        return false;
    }

    @Override
    public int limit(int usual, int least) {
        return usual;
    }

    @Override
    public long size(long usual) {
        return usual / sizeDivisor;
    }

    @Override
    public int rate(int usual) {
        return usual / rateDivisor;
    }
}
