package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The leases that this shard has granted, timed by its own clock. While a lease lasts, the shard promises a newer
/// epoch to its holder only, in the partitions whose promised epoch that node leads.
final class Grants {
    private final LeaseTerms terms;
    private final LongSupplier monotonicNanos;
    private final Rules rules;
    private final SortedMap<NodeId, Long> endNanos = new TreeMap<>();
    /// True if leases granted by an earlier run of the process may still be in force.
    private boolean hasFormer;

    private final long formerEndNanos;

    Grants(long start, LeaseTerms terms, LongSupplier monotonicNanos, Rules rules) {
        this.terms = terms;
        this.monotonicNanos = monotonicNanos;
        this.rules = rules;
        hasFormer = start > 1 && terms.lengthNanos() > 0 && rules.hold(Rule.RESTARTED_SITS_OUT_LEASE);
        formerEndNanos = hasFormer ? monotonicNanos.getAsLong() + terms.lengthNanos() : 0;
    }

    /// Grants a lease that begins now.
    ///
    /// @param askedNanos requested length; 0 if no lease is wanted
    /// @return granted length
    long grant(NodeId holder, long askedNanos) {
        long granted = Math.min(askedNanos, terms.lengthNanos());
        if (granted > 0) {
            long end = monotonicNanos.getAsLong() + granted;
            endNanos.merge(holder, end, (before, now) -> now - before > 0 ? now : before);
        }
        return granted;
    }

    /// True if a newer epoch may be promised now.
    ///
    /// @param promised leader of the epoch promised so far; null if it is unknown
    /// @param to the node that asks for the newer promise
    boolean isFree(@Nullable NodeId promised, NodeId to) {
        if (hasFormer) {
            if (formerEndNanos - monotonicNanos.getAsLong() > 0) return false;
            hasFormer = false;
        }
        if (promised == null || promised.equals(to) || !rules.hold(Rule.GRANT_IS_SAT_OUT)) return true;
        Long end = endNanos.get(promised);
        return end == null || end - monotonicNanos.getAsLong() <= 0;
    }

    @Override
    public String toString() {
        return "granted " + endNanos + (hasFormer ? " sits out to " + formerEndNanos : "");
    }
}
