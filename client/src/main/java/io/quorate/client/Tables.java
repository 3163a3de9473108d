package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Defines and describes tables. Options are written as for `TABLE CREATE`: `n=3`, `ack=majority`.
public final class Tables {
    /// Refusals of a definition that collides with another one. They pass, although their code is `ERR`.
    private static final Pattern COLLISION = Pattern.compile("ERR .*: (try again( later)?|send it again)");

    private static final Outcome EXISTS = new Outcome.Applied(Reply.of("OK".getBytes(UTF_8)));

    private final QuorateClient client;

    Tables(QuorateClient client) {
        this.client = client;
    }

    /// Creates a table: the keys that begin with its name and a colon.
    public Outcome create(String name, String... options) {
        return define("CREATE", name, options);
    }

    /// Creates a table unless it exists, and [repeats][QuorateClient#repeat] that through a failover. A table that
    /// exists keeps its options.
    ///
    /// @return *applied* if the table exists
    /// @throws QuorateException if the tables cannot be listed
    public Outcome createIfMissing(String name, String... options) {
        return client.repeat(() -> {
            if (list().contains(name)) return EXISTS;
            Outcome outcome = create(name, options);
            if (!(outcome instanceof Outcome.NotApplied refused) || refused.isTransient()) return outcome;
            if (list().contains(name)) return EXISTS; // another client was faster, or an uncertain attempt has arrived
            return new Outcome.NotApplied(
                    refused.reason(), COLLISION.matcher(refused.reason()).matches());
        });
    }

    public Outcome alter(String name, String... options) {
        return define("ALTER", name, options);
    }

    /// Drops a table that has no keys.
    public Outcome drop(String name) {
        return define("DROP", name);
    }

    /// Drops a table, and deletes its keys.
    public Outcome dropWithKeys(String name) {
        return define("DROP", name, "FORCE");
    }

    /// The names of all tables, `default` among them.
    public List<String> list() {
        return client.read("TABLE", "LIST").texts().stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    /// The names of the tables with `partition=range`.
    public List<String> ranged() {
        return client.read("TABLE", "LIST").texts().stream()
                .filter(line -> line.contains(" partition=range"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    /// The state and the options of a table, by name.
    public Map<String, String> describe(String name) {
        Map<String, String> options = new LinkedHashMap<>();
        client.read("TABLE", "DESCRIBE", name).map().forEach((option, value) -> options.put(option, value.text()));
        return options;
    }

    /// The guarantees of a table and what the nodes have measured, as lines of text.
    public List<String> explain(String name) {
        return client.read("TABLE", "EXPLAIN", name).texts();
    }

    private Outcome define(String subcommand, String name, String... options) {
        List<String> arguments = new ArrayList<>(List.of(subcommand, name));
        arguments.addAll(List.of(options));
        return client.write(Request.of("TABLE", arguments));
    }
}
