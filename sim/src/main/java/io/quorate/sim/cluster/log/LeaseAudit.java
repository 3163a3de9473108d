package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.sim.cluster.harness.SimNodeEnv;

/// The bounds that leases put on one process.
///
/// @param beganNanos start of the process, by its own monotonic clock
record LeaseAudit(SimNodeEnv env, LeaseTerms terms, long beganNanos) {
    /// True if a node's newest grant to this one lasts, even if its clock runs as fast as it may.
    boolean isGrantedBy(NodeId node) {
        long lastsNanos = (long) (terms.lengthNanos() / (1 + terms.driftPpmMax() / 1e6));
        return env.around().hasGranted(node, env.self().node(), env.around().nowNanos() - lastsNanos);
    }

    /// True if all grants of this node's former processes have ended.
    boolean hasSatOut() {
        return env.self().start() == 1 || env.monotonicNanos() - beganNanos >= terms.lengthNanos();
    }
}
