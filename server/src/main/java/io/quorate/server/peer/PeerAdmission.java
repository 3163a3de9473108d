package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.identity.NodeId;
import java.util.Optional;

/// The rules by which a node accepts or refuses another one, from what the other says about itself.
final class PeerAdmission {
    private PeerAdmission() {}

    /// Checks two nodes against each other, regardless of other nodes.
    static Optional<PeerRefusal> objection(Hello self, Hello other) {
        if (other.instance() == self.instance()) {
            return refuse(PeerRefusal.Reason.SELF, other.name() + " connected to itself");
        }
        // With tickets only the proofs tell: a member may have gained or lost its password.
        Optional<PeerRefusal> missing = missingPassword(self, other);
        if (missing.isPresent() && !(self.knowsTickets() && other.knowsTickets())) return missing;
        // A node of a cluster that has ended is refused after the proofs: only then it believes that, and stops.
        Optional<PeerRefusal> foreign = otherCluster(self, other);
        if (foreign.isPresent()) return self.supersedes(other) || other.supersedes(self) ? Optional.empty() : foreign;
        if (other.node().equals(self.node())) {
            return refuse(
                    PeerRefusal.Reason.SAME_IDENTITY,
                    self + " and " + other + " claim to be the same node: one has a copy of the other's folder;"
                            + " stop it, and start it with an empty folder");
        }
        if (other.name().equals(self.name())) return Optional.of(sameName(self, other));
        return Optional.empty();
    }

    /// The refusal if one node requires a secret, and the other has none.
    static Optional<PeerRefusal> missingPassword(Hello self, Hello other) {
        boolean isMissing = self.hasPassword() && !other.hasSecret() || other.hasPassword() && !self.hasSecret();
        if (!isMissing) return Optional.empty();
        Hello with = self.hasPassword() ? self : other;
        Hello without = self.hasPassword() ? other : self;
        return refuse(
                PeerRefusal.Reason.PASSWORD,
                with.name() + " has a password and " + without.name()
                        + " has none: all nodes of a cluster need the same password"
                        + " (cluster-secret, or else requirepass)");
    }

    /// The refusal if two nodes belong to different clusters.
    static Optional<PeerRefusal> otherCluster(Hello self, Hello other) {
        Optional<Long> ours = clusterId(self.introduction());
        Optional<Long> theirs = clusterId(other.introduction());
        if (ours.isEmpty() || theirs.isEmpty() || ours.equals(theirs)) return Optional.empty();
        return refuse(
                PeerRefusal.Reason.OTHER_CLUSTER,
                self.name() + " belongs to cluster " + Long.toHexString(ours.get()) + " and " + other.name()
                        + " to cluster " + Long.toHexString(theirs.get())
                        + ": to let one join the other's cluster, start it with an empty folder");
    }

    /// Checks a process against the newest known process of the same node.
    static Optional<PeerRefusal> succession(Hello before, Hello other) {
        if (before.instance() == other.instance()
                || other.process().start() > before.process().start()) {
            return Optional.empty();
        }
        if (other.process().start() < before.process().start()) return Optional.of(olderProcess(before));
        return refuse(
                PeerRefusal.Reason.SAME_IDENTITY,
                before + " and " + other + " claim to be the same process: one has a copy of the other's folder;"
                        + " stop it, and start it with an empty folder");
    }

    static PeerRefusal olderProcess(Hello newer) {
        return new PeerRefusal(
                PeerRefusal.Reason.OLDER_PROCESS,
                "a newer process of the same node is running, " + newer
                        + ": stop the older one; if its folder was put back to an older state, start it with an empty one");
    }

    static PeerRefusal olderFolder(Hello other) {
        return new PeerRefusal(
                PeerRefusal.Reason.OLDER_FOLDER,
                other + " runs on an older copy of its folder, which may lack acknowledged writes: start it on its"
                        + " newest folder, or with an empty one");
    }

    static PeerRefusal sameName(Hello one, Hello other) {
        return new PeerRefusal(
                PeerRefusal.Reason.SAME_NAME,
                one + " and " + other + " have the same name: start one of them with another name");
    }

    static PeerRefusal removed(Hello other) {
        return new PeerRefusal(
                PeerRefusal.Reason.REMOVED,
                other + " was removed from the cluster: to let it join as a new node, start it with an empty folder");
    }

    static PeerRefusal outdated(Hello other, int levelNeeded) {
        return new PeerRefusal(
                PeerRefusal.Reason.VERSION,
                other + " supports feature level " + other.level()
                        + ", but this cluster requires feature level " + levelNeeded
                        + ": start it with the version of the others");
    }

    static PeerRefusal otherNode(NodeId expected, Hello other) {
        return new PeerRefusal(
                PeerRefusal.Reason.OTHER_NODE,
                "expected node " + expected + ", but found " + other
                        + ": the expected node has another address now, or lost its folder");
    }

    static Optional<Long> clusterId(Introduction introduction) {
        return introduction.state() instanceof Introduction.State.Settled settled
                ? Optional.of(settled.clusterId())
                : Optional.empty();
    }

    private static Optional<PeerRefusal> refuse(PeerRefusal.Reason reason, String text) {
        return Optional.of(new PeerRefusal(reason, text));
    }
}
