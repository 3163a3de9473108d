package io.quorate.bench.single;

import io.quorate.bench.peer.ServerCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The scope and the duration of a [SingleNodeBenchmark].
///
/// @param redis the server to compare with; empty to leave it out
/// @param quorate the server to judge; empty to leave it out. At least one of the two is present
/// @param repeats windows of each row for each server, the servers in turn, at least 1; odd numbers have a true median
/// @param window length of a window
/// @param warmUp load on each server before its first window: otherwise the JIT compiler of a new JVM is measured. The
///     generator is a JVM as well, so both servers are warmed up. Commands other than `GET` and `SET` get
///     half as long of their own
/// @param keys number of keys that are written first and drawn from later
/// @param valueBytes length of a value
/// @param residentKeys number of keys to write before memory is measured
/// @param only parts of row names, ignoring case; rows that match none are left out. A part that is the whole name of a
///     row selects only that row. Empty for all rows but those of [CostRow], which only `TLS...` and `ACL...` select
/// @param markdown whether to print the report as a Markdown table instead of columns for a terminal
/// @param pinned whether to pin the generator to the last core and the servers to the others: the figures are steadier,
///     but a server has one core less for its background work. Needs `taskset`
/// @param folder folder of the servers' data; decides which disk is measured
public record SingleNodeOptions(
        Optional<ServerCommand> redis,
        Optional<ServerCommand> quorate,
        int repeats,
        Duration window,
        Duration warmUp,
        long keys,
        int valueBytes,
        long residentKeys,
        List<String> only,
        boolean markdown,
        boolean pinned,
        Path folder) {

    public SingleNodeOptions {
        only = List.copyOf(only);
        if (redis.isEmpty() && quorate.isEmpty()) throw new IllegalArgumentException("no server to measure");
        if (repeats < 1) throw new IllegalArgumentException("repeats: " + repeats + " (must be at least 1)");
        if (!window.isPositive()) throw new IllegalArgumentException("window: " + window + " (must be positive)");
        if (warmUp.isNegative()) throw new IllegalArgumentException("warm-up: " + warmUp + " (must not be negative)");
    }

    /// The settings for which the targets are meant: 100,000 keys, values of 100 bytes, 3 windows of 5 s, 20 s of
    /// warm-up.
    ///
    /// @param quorate see [ServerCommand#quorate]
    public static SingleNodeOptions standard(ServerCommand quorate) {
        return new SingleNodeOptions(
                Optional.of(ServerCommand.REDIS),
                Optional.of(quorate),
                3,
                Duration.ofSeconds(5),
                Duration.ofSeconds(20),
                100_000,
                100,
                1_000_000,
                List.of(),
                false,
                false,
                Path.of(System.getProperty("java.io.tmpdir")));
    }
}
