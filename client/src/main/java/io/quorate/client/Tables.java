package io.quorate.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Defines and describes tables. Options are written as for `TABLE CREATE`: `n=3`, `ack=majority`.
public final class Tables {
    private final QuorateClient client;

    Tables(QuorateClient client) {
        this.client = client;
    }

    /// Creates a table: the keys that begin with its name and a colon.
    public Outcome create(String name, String... options) {
        return define("CREATE", name, options);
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
