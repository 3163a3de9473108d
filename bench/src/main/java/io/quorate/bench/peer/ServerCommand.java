package io.quorate.bench.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        try {
            Process version = new ProcessBuilder(program, "--version")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return version.waitFor() == 0;
        } catch (IOException missing) {
            return false;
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

    /// A node of a Quorate cluster, in a zone of its own.
    ///
    /// @param join the addresses of all nodes' peer ports, with commas between them
    public static ServerCommand member(
            String launcher, String name, String join, int directPort, int adminPort, int peerPort) {
        return new ServerCommand("quorate", List.of(launcher, "start", "--port", "{port}", "--data", "{data}"))
                .with(List.of("--name", name, "--zone", name, "--join", join))
                .with(List.of("--direct-port", Integer.toString(directPort)))
                .with(List.of("--admin-port", Integer.toString(adminPort)))
                .with(List.of("--peer-port", Integer.toString(peerPort)));
    }

    /// Splits a command line at spaces; quotes of both kinds group words. No other character is special.
    ///
    /// @throws IllegalArgumentException if a quote is not closed or a placeholder is missing
    public static ServerCommand parse(String name, String line) {
        List<String> words = new ArrayList<>();
        var word = new StringBuilder();
        boolean inWord = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (quote != 0) {
                if (next == quote) {
                    quote = 0;
                } else {
                    word.append(next);
                }
            } else if (next == '\'' || next == '"') {
                quote = next;
                inWord = true;
            } else if (next == ' ') {
                if (inWord) words.add(word.toString());
                word.setLength(0);
                inWord = false;
            } else {
                word.append(next);
                inWord = true;
            }
        }
        if (quote != 0) throw new IllegalArgumentException("a quote is not closed: " + line);
        if (inWord) words.add(word.toString());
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
