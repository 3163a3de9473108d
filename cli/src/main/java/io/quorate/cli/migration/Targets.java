package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The databases of a target, each with a connection from its first use on.
final class Targets implements AutoCloseable {
    private final Server server;
    private final Databases.Choice choice;
    private final Predicate<String> waitsOn;
    private final Map<Integer, Target> open = new TreeMap<>();

    /// @param waitsOn as of [Target]
    Targets(Server server, Databases.Choice choice, Predicate<String> waitsOn) {
        this.server = server;
        this.choice = choice;
        this.waitsOn = waitsOn;
    }

    /// True if a database of the source is copied.
    boolean takes(int database) {
        return choice.number().orElse(database) == database;
    }

    /// True if each database is copied to that of the same number.
    boolean takesAll() {
        return choice.number().isEmpty() && server.database().isEmpty();
    }

    /// The number of the database that takes the keys of one of the source.
    int numberFor(int database) {
        return server.database().orElse(database);
    }

    Target of(int database) {
        return open.computeIfAbsent(numberFor(database), this::another);
    }

    /// A connection that the caller closes.
    Target another(int number) {
        return new Target(server, number, waitsOn);
    }

    /// Checks that the target has room for databases of the source.
    void require(Set<Integer> databases) throws IOException {
        List<Integer> taken = databases.stream().filter(this::takes).toList();
        if (taken.size() > 1 && server.database().isPresent()) {
            throw new MigrationException(server + " is one database, but there are keys in " + taken
                    + ": choose one with --db, or name none in --to");
        }
        for (int database : taken) {
            try (Target probe = another(0)) {
                if (probe.ask("SELECT", "" + numberFor(database)) instanceof RespClient.Refused(String why))
                    throw new MigrationException(server + " has no database " + numberFor(database) + ": " + why
                            + "; choose one with --db, and another in --to");
            }
        }
    }

    @Override
    public void close() {
        open.values().forEach(Target::close);
    }
}
