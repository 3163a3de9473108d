package io.quorate.spark.read;

import io.quorate.client.Split;
import java.util.List;
import org.apache.spark.sql.connector.read.InputPartition;

/// A partition of Spark: splits of one partition of the store. There are several only if single keys are looked up.
///
/// @param index its place among the pieces of its scan
record Piece(int index, List<Split> splits) implements InputPartition {
    @Override
    public String[] preferredLocations() {
        return splits.stream()
                .flatMap(split -> split.hosts().stream())
                .distinct()
                .toArray(String[]::new);
    }
}
