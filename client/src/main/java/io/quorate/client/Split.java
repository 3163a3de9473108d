package io.quorate.client;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A piece of a bulk read: a run of hash slots in one partition. Any client of the same cluster can read it.
///
/// @param selection that of the plan, or the same with a narrower pattern
/// @param token names the partition, its tables and the position that a copy must have applied; opaque
/// @param keyCountEstimate about the number of keys in these slots, selected or not; -1 if unknown
/// @param copies the nodes that have the partition, the leader first; empty if the client's addresses are used
/// @param level the level at which large values are read; null if only their leader may answer
public record Split(
        Selection selection,
        int partition,
        int firstSlot,
        int lastSlot,
        String token,
        long keyCountEstimate,
        List<Copy> copies,
        @Nullable Level level)
        implements Serializable {
    /// A node that has a copy.
    ///
    /// @param address `host:port` of its plain port, or of its TLS port if it has no other
    /// @param tlsAddress `host:port` of its TLS port; null if it has none
    public record Copy(
            String address, String zone, @Nullable String tlsAddress) implements Serializable {
        /// A copy on a node without a TLS port.
        public Copy(String address, String zone) {
            this(address, zone, null);
        }

        /// The address for a client with or without TLS; empty if the node has no such port.
        Optional<String> addressFor(boolean usesTls) {
            if (usesTls) return Optional.ofNullable(tlsAddress);
            return address.equals(tlsAddress) ? Optional.empty() : Optional.of(address);
        }

        public String host() {
            return Address.of(address).host();
        }
    }

    public Split {
        copies = List.copyOf(copies);
    }

    /// The hosts of the copies, for a scheduler that moves work to the data.
    public List<String> hosts() {
        return copies.stream().map(Copy::host).distinct().toList();
    }
}
