package io.quorate.bench.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The command line that starts a server, with placeholders for the parts that differ between starts.
///
/// | placeholder | becomes |
/// | --- | --- |
/// | `{port}` | a free port of the loopback address |
/// | `{data}` | an empty folder |
/// | `{durability}` | `fsync` or `buffered` |
/// | `{appendfsync}` | the same in the words of Redis: `always` or `everysec` |
///
/// The started process must be the server itself (a script uses `exec`), because its CPU time and memory are read.
///
/// @param name name in tables
/// @param words the program and its arguments, with the placeholders `{port}` and `{data}`
public record ServerCommand(String name, List<String> words) {
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final Pattern WORD = Pattern.compile("(?:[^ '\"]+|" + QUOTED + ")+");

    /// Redis with its append-only file, without snapshots.
    public static final ServerCommand REDIS = parse(
            "redis",
            "redis-server --bind 127.0.0.1 --port {port} --dir {data} --save '' --appendonly yes"
                    + " --appendfsync {appendfsync} --maxclients 16000");

    /// Valkey with the settings of Redis.
    public static final ServerCommand VALKEY =
            parse("valkey", REDIS.toString().replace("redis-server", "valkey-server"));

    /// Apache Kvrocks with its defaults: it logs each write, and does not sync.
    public static final ServerCommand KVROCKS = parse("kvrocks", "kvrocks --bind 127.0.0.1 --port {port} --dir {data}");

    /// The argument with which the tables of a new cluster begin with 64 partitions.
    public static final String SPREAD = "--set=initial-partitions=64";

    public ServerCommand {
        words = List.copyOf(words);
        for (String place : List.of("{port}", "{data}")) {
            if (words.stream().noneMatch(word -> word.contains(place))) {
                throw new IllegalArgumentException("the command of " + name + " has no " + place + ": " + words);
            }
        }
    }

    /// True if a program is on the path, and tells its version.
    public static boolean isInstalled(String program) throws InterruptedException {
        return succeeds(new ProcessBuilder(program, "--version"));
    }

    /// Runs a program and discards its output. False if the program is missing, or fails.
    public static boolean succeeds(ProcessBuilder command) throws InterruptedException {
        Process process;
        try {
            process = command.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException missing) {
            return false;
        }
        try {
            return process.waitFor() == 0;
        } finally {
            process.destroy();
        }
    }

    /// Quorate, started by its launcher.
    ///
    /// @param launcher path of the script `quorate`
    public static ServerCommand quorate(String launcher) {
        return new ServerCommand(
                "quorate",
                List.of(
                        launcher,
                        "start",
                        "--port",
                        "{port}",
                        "--data",
                        "{data}",
                        "--set",
                        "durability={durability}",
                        "--set",
                        "maxclients=16000"));
    }

    /// Splits a command line at spaces; quotes of both kinds group words. No other character is special.
    ///
    /// @throws IllegalArgumentException if a quote is not closed or a placeholder is missing
    public static ServerCommand parse(String name, String line) {
        if (QUOTED.matcher(line).replaceAll("").matches("(?s).*['\"].*"))
            throw new IllegalArgumentException("a quote is not closed: " + line);
        List<String> words = WORD.matcher(line)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
        return new ServerCommand(name, words);
    }

    /// The same server, restricted to some cores.
    ///
    /// @param cores list in the syntax of `taskset -c`: `0`, `0-2`
    public ServerCommand on(String cores) {
        return new ServerCommand(
                name,
                Stream.concat(Stream.of("taskset", "-c", cores), words.stream()).toList());
    }

    /// The same Quorate node with so much memory.
    public ServerCommand withMemory(long bytes) {
        Stream<String> setting = Stream.of("env", "QUORATE_MEMORY=" + (bytes >> 20) + "m");
        return new ServerCommand(name, Stream.concat(setting, words.stream()).toList());
    }

    /// The same server with further arguments.
    public ServerCommand with(List<String> arguments) {
        return new ServerCommand(
                name, Stream.concat(words.stream(), arguments.stream()).toList());
    }

    List<String> words(int port, Path data, Durability durability) {
        return words.stream()
                .map(word -> word.replace("{port}", Integer.toString(port))
                        .replace("{data}", data.toString())
                        .replace("{durability}", durability.quorateWord())
                        .replace("{appendfsync}", durability.redisWord()))
                .toList();
    }

    /// The command line as a user would type it.
    @Override
    public String toString() {
        return String.join(
                " ", words.stream().map(word -> word.isEmpty() ? "''" : word).toList());
    }
}
