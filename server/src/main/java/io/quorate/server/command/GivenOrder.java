package io.quorate.server.command;

import io.quorate.core.control.Rearrangement;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.server.config.Keys;
import io.quorate.server.log.NodeLog;

/// The `pipeline-order` with which a node was started.
public record GivenOrder(Host host) {
    private static final long RETRY_NANOS = 10_000_000_000L;

    /// Sets it for the whole cluster, as soon as that is possible.
    public void configure() {
        Membership cluster = host.membership().orElse(null);
        if (cluster == null || !host.configuration().has(Keys.PIPELINE_ORDER)) return;
        cluster.rearrange(new Rearrangement.OrderPipelines(host.configuration().get(Keys.PIPELINE_ORDER)), outcome -> {
            if (outcome instanceof MemberRequests.Outcome.Begun) return;
            NodeLog.warn("pipeline-order.not-set", "why", outcome);
            host.schedule(RETRY_NANOS, this::configure);
        });
    }
}
