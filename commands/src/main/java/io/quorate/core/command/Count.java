package io.quorate.core.command;

import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import java.util.Locale;
import java.util.Optional;

/// The number of replicas that one operation on a table without leaders waits for, in the words of clients: `r` for a
/// read, `w` for a write.
public enum Count {
    ONE,
    QUORUM,
    ALL,
    LOCAL_QUORUM;

    /// The count for a word in lower case; empty if it is none.
    public static Optional<Count> of(String word) {
        for (Count each : values()) if (each.word().equals(word)) return Optional.of(each);
        return Optional.empty();
    }

    /// The word for a count.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The number for a table.
    public int in(Table table) {
        return switch (this) {
            case ONE -> 1;
            case QUORUM -> table.replicas(Replication.Quorum.MAJORITY);
            case ALL -> table.placement().n();
            case LOCAL_QUORUM -> Replication.Quorum.LOCAL;
        };
    }
}
