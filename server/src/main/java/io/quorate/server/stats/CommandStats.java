package io.quorate.server.stats;

import io.quorate.core.command.Command;
import io.quorate.core.time.LatencyBuckets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Statistics for each command: number of runs, number of errors, run times.
public final class CommandStats {
    /// The runs of one command.
    public static final class Runs {
        private final Command command;
        private final LatencyBuckets latency = new LatencyBuckets();
        private long failures;

        private Runs(Command command) {
            this.command = command;
        }

        public Command command() {
            return command;
        }

        /// Time on the shard's thread.
        public LatencyBuckets latency() {
            return latency;
        }

        /// Number of runs with an error reply.
        public long failures() {
            return failures;
        }
    }

    /// By identity: each command is one declaration, and hashing the record would cost more than many runs.
    private final IdentityHashMap<Command, Runs> byCommand = new IdentityHashMap<>();

    /// The command that has run last. A pipeline mostly repeats it, which then needs no lookup.
    private @Nullable Runs last;

    private long total;

    /// Counts a run, also one within a transaction or a script.
    @SuppressWarnings("ReferenceEquality") // as in #byCommand
    public void ran(Command command, long nanos, boolean hasFailed) {
        Runs runs = last;
        if (runs == null || runs.command != command) {
            runs = byCommand.computeIfAbsent(command, Runs::new);
            last = runs;
        }
        runs.latency.record(nanos);
        if (hasFailed) runs.failures++;
        total++;
    }

    /// Number of runs of all commands.
    public long total() {
        return total;
    }

    /// The commands that have run, ordered by name.
    public List<Runs> all() {
        return byCommand.values().stream()
                .sorted(Comparator.comparing(runs -> runs.command.name()))
                .toList();
    }

    /// Adds the runs on another shard, which has commands of its own with the same names.
    public void add(CommandStats other) {
        Map<String, Runs> byName = new HashMap<>();
        for (Runs runs : byCommand.values()) byName.put(runs.command.name(), runs);
        for (Runs more : other.byCommand.values()) {
            Runs runs = byName.get(more.command.name());
            if (runs == null) runs = byCommand.computeIfAbsent(more.command, Runs::new);
            runs.latency.add(more.latency);
            runs.failures += more.failures;
        }
        total += other.total;
    }

    /// Resets all statistics to zero.
    public void reset() {
        byCommand.clear();
        last = null;
        total = 0;
    }
}
