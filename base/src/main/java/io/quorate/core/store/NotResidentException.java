package io.quorate.core.store;

import java.util.List;

/// A command needs rows that are not in memory. The shard drops its transaction, fetches the rows, and runs the
/// command again from the start.
///
/// An exception, because a read can happen at any depth of a command, and a command that had to return the miss
/// by hand might forget to. It has no stack trace, so it costs about as much as a return.
public final class NotResidentException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The rows to fetch.
    private final transient List<RowKey> rows;

    /// The pages to fetch.
    private final transient List<Scan> scans;

    private final boolean isElsewhere;

    public NotResidentException(List<RowKey> rows, List<Scan> scans) {
        this(rows, scans, false);
    }

    /// A script has reached for a key of another partition: its request starts again as a transaction over several.
    public static NotResidentException elsewhere() {
        return new NotResidentException(List.of(), List.of(), true);
    }

    private NotResidentException(List<RowKey> rows, List<Scan> scans, boolean isElsewhere) {
        super("not resident", null, false, false);
        this.isElsewhere = isElsewhere;
        this.rows = rows;
        this.scans = scans;
    }

    /// See [#elsewhere()].
    public boolean isElsewhere() {
        return isElsewhere;
    }

    /// The rows to fetch.
    public List<RowKey> rows() {
        return rows;
    }

    /// The pages to fetch.
    public List<Scan> scans() {
        return scans;
    }
}
