package io.quorate.core.table;

import java.util.Optional;

/// A write that last write wins has thrown away: the one that replaced it did not know of it.
///
/// @param lost the write that was thrown away
/// @param kept the write that replaced it
public record DiscardedWrite(byte[] key, Side lost, Side kept) {
    /// A write, as users see it.
    ///
    /// @param value empty for a delete
    /// @param writer name of the node that carried it out
    /// @param timeMillis milliseconds since 1970 at which it was first stamped, by its writer's clock
    public record Side(Optional<byte[]> value, String writer, long timeMillis) {}
}
