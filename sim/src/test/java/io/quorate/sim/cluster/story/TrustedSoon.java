package io.quorate.sim.cluster.story;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.node.metadata.NodeConfig;
import java.time.Duration;

/// The configuration for stories of planned changes.
final class TrustedSoon {
    /// The default configuration, except that the controller trusts a node again after 5 s, not after 10 minutes.
    static final NodeConfig CONFIG = new NodeConfig(
            NodeConfig.DEFAULT.membership(),
            new ControllerConfig(
                    ControllerConfig.DEFAULT.failAfterNanos(),
                    ControllerConfig.DEFAULT.takeOverNanos(),
                    Duration.ofSeconds(5).toNanos(),
                    ControllerConfig.DEFAULT.setChangesMax(),
                    ControllerConfig.DEFAULT.handOversMax()),
            NodeConfig.DEFAULT.election(),
            NodeConfig.DEFAULT.controlInterval(),
            NodeConfig.DEFAULT.stuckAfter(),
            NodeConfig.DEFAULT.leaseTerms());

    private TrustedSoon() {}
}
