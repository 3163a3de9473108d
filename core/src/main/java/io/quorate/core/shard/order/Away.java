package io.quorate.core.shard.order;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;

/// The requests of a connection that other shards have not answered yet, and that may not have taken effect.
///
/// A request that has run on this shard is not among them: its write is the leader's newest state at once, so every
/// later linearizable read sees it. The requests to one partition keep their order on their way.
final class Away {
    private static final int NONE = Integer.MIN_VALUE;
    private static final int SEVERAL = -1;

    // Each field is the partition of some of the requests, NONE or SEVERAL.
    private int all = NONE;
    private int ordered = NONE;
    private int writes = NONE;
    private int scripts = NONE;
    private int messages = NONE;

    void clear() {
        all = NONE;
        ordered = NONE;
        writes = NONE;
        scripts = NONE;
        messages = NONE;
    }

    boolean isEmpty() {
        return all == NONE;
    }

    void add(Step step) {
        all = with(all, step);
        if (step.isOrdered()) ordered = with(ordered, step);
        if (step.mayWrite()) writes = with(writes, step);
        if (step.kind() == Step.Kind.SCRIPT) scripts = with(scripts, step);
        if (step.kind() == Step.Kind.MESSAGE) messages = with(messages, step);
    }

    private static int with(int known, Step step) {
        return isElsewhere(known, step) || step.partition() < 0 ? SEVERAL : step.partition();
    }

    private static boolean isElsewhere(int known, Step step) {
        return known != NONE && (known == SEVERAL || known != step.partition());
    }

    /// True if a later request has to wait until these are answered.
    ///
    /// @param keepsOrder whether the connection has the order `connection`
    boolean holdsUp(Step later, boolean keepsOrder, Rules rules) {
        if (keepsOrder && later.isOrdered() && isElsewhere(ordered, later) && rules.hold(Rule.CONNECTION_KEEPS_ORDER))
            return true;
        boolean isScript = later.kind() == Step.Kind.SCRIPT;
        if (isElsewhere(isScript ? all : scripts, later) && rules.hold(Rule.SCRIPT_KEEPS_ORDER)) return true;
        return later.kind() == Step.Kind.MESSAGE
                && (isElsewhere(writes, later) || isElsewhere(messages, later))
                && rules.hold(Rule.MESSAGE_FOLLOWS_WRITES);
    }
}
