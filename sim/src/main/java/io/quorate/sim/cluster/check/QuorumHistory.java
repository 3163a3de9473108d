package io.quorate.sim.cluster.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The writes and reads of one register without a leader, and whether each read can be explained.
///
/// A read must not return a value if another write was acknowledged before the read began, and began itself after the
/// returned one was acknowledged.
public final class QuorumHistory {
    private static final long NEVER = Long.MAX_VALUE;

    /// A write. The first one of a history stands for the time before all others.
    public static final class Write {
        /// The value; empty for a delete.
        final Optional<String> value;

        final long beganNanos;
        long acknowledgedNanos = NEVER;
        /// Time of the acknowledgement, or of the end of the first read that returned the value.
        long knownNanos = NEVER;

        private Write(Optional<String> value, long beganNanos) {
            this.value = value;
            this.beganNanos = beganNanos;
        }
    }

    private final List<Write> writes = new ArrayList<>();

    public QuorumHistory() {
        acknowledged(write(Optional.empty(), -1), 0);
    }

    public Write write(Optional<String> value, long nowNanos) {
        var write = new Write(value, nowNanos);
        writes.add(write);
        return write;
    }

    public static void acknowledged(Write write, long nowNanos) {
        write.acknowledgedNanos = nowNanos;
        write.knownNanos = Math.min(write.knownNanos, nowNanos);
    }

    /// Checks a read.
    ///
    /// @param isNew true if no later read may return an older value
    /// @return the reason why the read is wrong; empty if it can be explained
    public Optional<String> read(Optional<String> value, long beganNanos, long nowNanos, boolean isNew) {
        Optional<Write> newer = Optional.empty();
        for (Write write : writes) {
            if (!write.value.equals(value)) continue;
            newer = overwriting(write, beganNanos);
            if (newer.isPresent()) continue;
            if (isNew && value.isPresent()) write.knownNanos = Math.min(write.knownNanos, nowNanos);
            return Optional.empty();
        }
        return Optional.of("a read returned " + value.orElse("nothing")
                + newer.map(write -> ", although " + write.value.orElse("a delete") + " came after it and was known")
                        .orElse(", which nobody has written"));
    }

    /// A write that began after another one was acknowledged, and was known itself before a moment.
    private Optional<Write> overwriting(Write older, long beforeNanos) {
        return writes.stream()
                .filter(write -> write.knownNanos < beforeNanos && write.beganNanos > older.acknowledgedNanos)
                .findFirst();
    }
}
