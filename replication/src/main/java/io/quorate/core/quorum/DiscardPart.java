package io.quorate.core.quorum;

import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Optional;

/// Some of the discards that a copy has noted, the oldest first.
///
/// @param droppedCount number of discards that there was no room for any more
/// @param next where the next part begins; empty at the end
public record DiscardPart(List<Discard> discards, long droppedCount, Optional<RowKey> next) {
    public DiscardPart {
        discards = List.copyOf(discards);
    }
}
