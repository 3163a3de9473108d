package io.quorate.core.command;

import io.quorate.core.store.RowKey;

/// Bounds on the work and the memory of one command.
///
/// @param valueBytesMax longest value that a command may create, bytes: the limit of a bulk string
/// @param rowsPerTurnMax rows that a command of many turns reads in one turn, at least 1
/// @param listingBytesMax memory that the keys of one listing may take, bytes
/// @param databaseCount number of databases, at most [RowKey#DATABASES_MAX]
public record CommandLimits(long valueBytesMax, int rowsPerTurnMax, long listingBytesMax, int databaseCount) {
    /// Takes some hundred microseconds of the shard's time.
    private static final int ROWS_PER_TURN_MAX = 1_000;
    /// About a million short keys. Only one listing is built at a time, so this bounds all of them together.
    private static final long LISTING_BYTES_MAX = 128L << 20;

    /// A command that would write more than this many turns' rows builds a new collection instead of changing the old
    /// one.
    private static final int TURNS_IN_PLACE = 16;

    /// Limits with as many databases as there can be.
    public CommandLimits(long valueBytesMax, int rowsPerTurnMax, long listingBytesMax) {
        this(valueBytesMax, rowsPerTurnMax, listingBytesMax, RowKey.DATABASES_MAX);
    }

    public CommandLimits {
        if (databaseCount < 1 || databaseCount > RowKey.DATABASES_MAX) {
            throw new IllegalArgumentException("there can be 1 to " + RowKey.DATABASES_MAX + " databases");
        }
        if (valueBytesMax < 1 || rowsPerTurnMax < 1 || listingBytesMax < 1) {
            throw new IllegalArgumentException("limits must be positive");
        }
    }

    /// The limits of a node.
    ///
    /// @param valueBytesMax longest value that a command may create, bytes
    public static CommandLimits of(long valueBytesMax) {
        return new CommandLimits(valueBytesMax, ROWS_PER_TURN_MAX, LISTING_BYTES_MAX);
    }

    /// The same limits for a command that must do all of its work in one turn.
    public CommandLimits inOneTurn() {
        return new CommandLimits(valueBytesMax, Integer.MAX_VALUE, listingBytesMax, databaseCount);
    }

    /// The same limits with another number of databases.
    public CommandLimits withDatabases(int count) {
        return new CommandLimits(valueBytesMax, rowsPerTurnMax, listingBytesMax, count);
    }

    /// The same limits, with listings of at most so many bytes.
    public CommandLimits withListingsWithin(long bytes) {
        return new CommandLimits(valueBytesMax, rowsPerTurnMax, Math.min(listingBytesMax, bytes), databaseCount);
    }

    /// True if these are the limits of [#inOneTurn()].
    public boolean areForOneTurn() {
        return rowsPerTurnMax == Integer.MAX_VALUE;
    }

    /// True if a command builds a new collection instead of changing the old one, because the change is too large for
    /// one turn. A command that must finish in one turn does so only if building is less work.
    ///
    /// @param changed number of elements to remove or move
    /// @param left number of elements afterwards
    public boolean makesAnew(Execution execution, long changed, long left) {
        return changed > inPlaceMax() && (execution.mayContinue() || left < changed);
    }

    /// Most elements that a command changes one by one, if it has another way.
    public int inPlaceMax() {
        return (int) Math.min((long) TURNS_IN_PLACE * rowsPerTurnMax, Integer.MAX_VALUE);
    }
}
