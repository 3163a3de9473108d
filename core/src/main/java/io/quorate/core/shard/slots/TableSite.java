package io.quorate.core.shard.slots;

import io.quorate.core.command.Layout;
import java.util.List;
import java.util.Optional;

/// The partitions of a table, as a node knows them.
///
/// @param areas empty while the table is closed
/// @param whyClosed the reason why the table serves no requests now; empty if it does
/// @param lastGone a number that changes whenever a table is dropped: a name may then stand for another table
public record TableSite(List<Layout.Area> areas, Optional<String> whyClosed, long lastGone) {
    public TableSite {
        areas = List.copyOf(areas);
    }

    public boolean has(int partition) {
        return areas.stream().anyMatch(area -> area.partition() == partition);
    }
}
