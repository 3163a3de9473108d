package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.Optional;

/// Messages of the failure detector.
public sealed interface MembershipMessage {
    /// Shows that the sender is alive. Each node sends one to every other node in each heartbeat interval.
    ///
    /// @param own the sender's own row, with its current incarnation; in a large cluster mostly [Row#brief]
    /// @param relayed rows of other nodes, at most [Gossip#RELAYED_MAX]
    record Heartbeat(Stamps stamps, Row own, List<Row> relayed) implements MembershipMessage {
        public Heartbeat {
            if (relayed.size() > Gossip.RELAYED_MAX) {
                throw new IllegalArgumentException(
                        relayed.size() + " relayed rows (must be at most " + Gossip.RELAYED_MAX + ")");
            }
            relayed = List.copyOf(relayed);
        }
    }

    /// Asks whether the receiver hears `subject`, which the sender does not.
    ///
    /// @param round number of the sender's round of questions
    record Probe(long round, NodeId subject) implements MembershipMessage {}

    /// Answers a [Probe].
    ///
    /// @param round number of the round, as in the question
    /// @param agoNanos how long ago the answering node itself heard the subject, at least 0; empty if it suspects
    ///     the subject or does not know it
    record Hearing(long round, NodeId subject, Optional<Long> agoNanos) implements MembershipMessage {}

    /// Times by which two nodes measure the offset of their wall clocks: the four timestamps of NTP, of which the
    /// receiver adds the last. Durations are taken from monotonic clocks, so that a jump of a wall clock spoils no
    /// measurement.
    ///
    /// @param sentNanos the sender's monotonic clock when it sent the message; also orders its heartbeats
    /// @param wallMicros the sender's wall clock at the same moment, microseconds since 1970
    /// @param echo the last heartbeat that the sender has received from the receiver; empty if there was none
    /// @see <a href="https://www.rfc-editor.org/rfc/rfc5905#section-8">RFC 5905, section 8</a>
    record Stamps(long sentNanos, long wallMicros, Optional<Echo> echo) {}

    /// Refers to a heartbeat of the receiver.
    ///
    /// @param start start number of the process that sent it, since monotonic clocks of different processes cannot
    ///     be compared
    /// @param sentNanos the time in that heartbeat
    /// @param heldNanos time from its arrival until this message was sent, on the sender's monotonic clock; at
    ///     least 0
    record Echo(long start, long sentNanos, long heldNanos) {}
}
