package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;
import java.util.Optional;

/// A replica in a partition that elects its own leader: stands for epochs, and changes the voters while it leads.
/// [Election] decides when.
record Candidate(ProcessId self, Replica replica, Electorate electorate, Replica.Listener listener) {
    /// The voters, as named by the log.
    List<NodeId> voters() {
        return electorate.voters();
    }

    /// Tries to win an epoch newer than all promised ones. Does nothing while a lease is in force.
    void stand(long epoch) {
        if (replica.mayPromiseItself()) replica.assign(electorate.assignment(epoch, self));
    }

    /// True if this node leads although the committed replica set excludes it. It is to resign once the other nodes
    /// know that the set is committed.
    boolean isLeadingOthers() {
        return replica.reign() != null && electorate.isCommitted() && !voters().contains(self.node());
    }

    /// Sets the nodes that follow besides the voters.
    void follow(List<NodeId> nodes) {
        electorate.follow(nodes);
        Reign reign = replica.reign();
        if (reign != null) reign.over(electorate.assignment(reign.epoch(), self));
    }

    /// Appends another replica set, which takes effect at once.
    ///
    /// @return the reason of a refusal; empty if the set was appended
    Optional<SetRefusal> change(List<NodeId> replicas) {
        Reign leading = replica.reign();
        if (leading == null) return Optional.of(SetRefusal.NOT_LEADING);
        Optional<SetRefusal> refusal = electorate.refusal(leading, replicas);
        if (refusal.isPresent()) return refusal;
        Entry set = leading.appendSet(replicas);
        leading.over(electorate.assignment(leading.epoch(), self));
        listener.appended(set);
        replica.reached();
        return Optional.empty();
    }
}
