package io.quorate.cli.migration;

import io.quorate.cli.rdb.CommandReader.Step;
import io.quorate.cli.rdb.RdbReader;
import io.quorate.cli.rdb.Value;
import java.io.IOException;
import java.util.Set;

/// The keys that the commands of an append-only file may read or write. Other keys of its snapshot need no replay.
final class LoggedKeys {
    /// Commands that use keys which they do not name.
    private static final Set<String> UNBOUNDED = Set.of("FLUSHALL", "FLUSHDB", "SORT", "EVAL", "EVALSHA");

    private final KeyFilter words = new KeyFilter();
    private boolean hasAll;

    void add(Step step) {
        hasAll |= UNBOUNDED.contains(step.name());
        step.words().forEach(words::add);
    }

    /// Gives these keys and the libraries of a snapshot to one loader, and the other keys to another.
    RdbReader.Listener divide(Loader logged, Loader others) {
        return new RdbReader.Listener() {
            @Override
            public boolean wants(int database) {
                return others.wants(database);
            }

            @Override
            public void key(int database, String key, long deadlineMillis, Value value) throws IOException {
                (hasAll || words.mayHave(key) ? logged : others).key(database, key, deadlineMillis, value);
            }

            @Override
            public void foreign(int database, String key, String type) {
                others.foreign(database, key, type);
            }

            @Override
            public void library(String code) throws IOException {
                logged.library(code);
            }
        };
    }
}
