package io.quorate.core.shard.hold;

import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The locks of one transaction in one partition. All of them have the same mode.
public final class Hold {
    /// The purpose of a hold.
    public enum Kind {
        /// Its rows are only read.
        READ,
        /// Its rows may be written.
        WRITE,
        /// It has no rows, and keeps all writes away from the partition.
        PAUSE,

        /// It has no rows, and keeps all requests away from the partition: a move is being decided.
        FREEZE
    }

    final long number;
    final List<Claim> claims = new ArrayList<>(1);
    final Set<RowKey> rows = new LinkedHashSet<>();
    private final Kind kind;
    private long time = Long.MAX_VALUE;
    private boolean isPrepared;

    Hold(long number, Kind kind) {
        this.number = number;
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /// The rows that are held, or waited for.
    public Set<RowKey> rows() {
        return Collections.unmodifiableSet(rows);
    }

    /// True if the hold is on all keys, those that do not exist included. It then has no other rows.
    public boolean isWhole() {
        return rows.contains(RowGate.ALL_KEYS);
    }

    /// True while the last claim is not granted.
    public boolean isWaiting() {
        return !claims.isEmpty() && !claims.getLast().isComplete;
    }

    /// The partition's hybrid time when the first claim was granted; [Long#MAX_VALUE] before.
    public long time() {
        return time;
    }

    /// Takes a time of the partition. The first one stays.
    public void at(long now) {
        time = Math.min(time, now);
    }

    /// True if the transaction takes no more locks, here or elsewhere. Waiting for it cannot end in a deadlock.
    public boolean isPrepared() {
        return isPrepared;
    }

    public void prepare() {
        isPrepared = true;
    }
}
