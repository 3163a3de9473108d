package io.quorate.sim.twophase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The leader of a partition in one epoch. The partition has one key, which holds a list.
///
/// A deposed leader goes on for ever: it appends and answers, but commits nothing and is never confirmed. A crash is a
/// deposed leader that takes no further step.
///
/// @param committed number of entries that this leader knows to be committed
/// @param released the holds of finished reads, which wait for their confirmation
record Leader(
        int partition,
        boolean isDeposed,
        List<Entry> log,
        int committed,
        Optional<Hold> hold,
        int grantCount,
        List<Hold> released) {
    enum Kind {
        /// A write within the partition.
        WRITE,
        INTENT,
        /// The home's own write, and the decision to commit.
        DECISION,
        /// Applies an intent and deletes it.
        FINISH,
        /// Deletes an intent.
        ABORT,
        /// Deletes a decision.
        FORGET
    }

    /// @param value the key's new list: logs carry effects, not commands
    record Entry(Kind kind, int attempt, List<Long> value) {}

    /// @param grant names the hold among those of all leaders
    /// @param seen length of the log when the hold began
    record Hold(int attempt, int grant, int seen) {}

    static Leader first(int partition) {
        return new Leader(partition, false, List.of(), 0, Optional.empty(), 0, List.of());
    }

    /// The newest value of the key.
    List<Long> value() {
        return valueAt(log.size());
    }

    List<Long> valueAt(int length) {
        for (Entry entry : log.subList(0, length).reversed()) {
            Kind kind = entry.kind();
            if (kind == Kind.WRITE || kind == Kind.DECISION || kind == Kind.FINISH) return entry.value();
        }
        return List.of();
    }

    /// The intents or decisions that the first entries of the log leave.
    List<Entry> rows(Kind kind, int length) {
        List<Entry> rows = new ArrayList<>();
        for (Entry entry : log.subList(0, length)) {
            boolean deletes = kind == Kind.INTENT
                    ? entry.kind() == Kind.FINISH || entry.kind() == Kind.ABORT
                    : entry.kind() == Kind.FORGET;
            if (entry.kind() == kind) rows.add(entry);
            else if (deletes) rows.removeIf(row -> row.attempt() == entry.attempt());
        }
        return rows;
    }

    List<Entry> rows(Kind kind) {
        return rows(kind, log.size());
    }

    boolean has(Kind kind, int attempt, int length) {
        return rows(kind, length).stream().anyMatch(row -> row.attempt() == attempt);
    }

    boolean has(Kind kind, int attempt) {
        return has(kind, attempt, log.size());
    }

    Leader append(Kind kind, int attempt, List<Long> value) {
        List<Entry> longer = World.plus(log, new Entry(kind, attempt, value));
        return new Leader(partition, isDeposed, longer, committed, hold, grantCount, released);
    }

    Leader commitOne() {
        return new Leader(partition, isDeposed, log, committed + 1, hold, grantCount, released);
    }

    Leader hold(int attempt, int grant) {
        var taken = Optional.of(new Hold(attempt, grant, log.size()));
        return new Leader(partition, isDeposed, log, committed, taken, grantCount, released);
    }

    Leader countGrant() {
        return new Leader(partition, isDeposed, log, committed, hold, grantCount + 1, released);
    }

    /// Ends the hold of an attempt, if it has one.
    Leader release(int attempt) {
        var left = hold.filter(it -> it.attempt() != attempt);
        return new Leader(partition, isDeposed, log, committed, left, grantCount, released);
    }

    Leader confirmLater(Hold ended) {
        return new Leader(partition, isDeposed, log, committed, hold, grantCount, World.plus(released, ended));
    }

    Leader depose() {
        return new Leader(partition, true, log, committed, hold, grantCount, released);
    }

    /// The next leader, which has found the first entries and commits them before it serves.
    Leader successor(int length) {
        return new Leader(
                partition, false, List.copyOf(log.subList(0, length)), length, Optional.empty(), 0, List.of());
    }
}
