package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// The partitions of a table without leaders. It shares them with no other table, so its data can be dropped as a
/// whole.
///
/// @param id number of the placement, never reused: see [PartitionId#isLeaderless()]
/// @param table name of the table
/// @param partitions replica sets of the partitions, by number
public record LeaderlessPlacement(int id, String table, List<Seating> partitions) {
    public LeaderlessPlacement {
        partitions = List.copyOf(partitions);
    }

    LeaderlessPlacement with(int number, Seating seating) {
        var changed = new ArrayList<>(partitions);
        changed.set(number, seating);
        return new LeaderlessPlacement(id, table, changed);
    }

    void encode(ByteSink sink) {
        sink.putVarint(id);
        sink.putText(table);
        Fields.put(sink, partitions, Seating::encode);
    }

    static LeaderlessPlacement decode(ByteSource source, boolean hasAbsent) {
        return new LeaderlessPlacement(
                Fields.smallNumber(source),
                source.getText(),
                Fields.list(source, Seating.BYTES_MIN, from -> Seating.decode(from, hasAbsent)));
    }
}
