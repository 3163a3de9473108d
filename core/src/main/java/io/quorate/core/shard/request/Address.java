package io.quorate.core.shard.request;

import java.util.List;

/// The partition for which another node has sent a request, and the state in which that node knows it. The request is
/// carried out only if the partition is in that state.
///
/// @param partition negative if the sender names none
/// @param epoch 0 for any
/// @param spanVersion see `SlotMap#spanVersion`
/// @param scripts see [Request#scripts]
public record Address(int partition, long epoch, long spanVersion, List<ScriptSource> scripts) {
    /// The address of a client's request.
    public static final Address ANY = new Address(-1, 0, 0);

    /// The address of a request without scripts.
    public Address(int partition, long epoch, long spanVersion) {
        this(partition, epoch, spanVersion, List.of());
    }
}
