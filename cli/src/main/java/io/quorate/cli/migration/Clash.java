package io.quorate.cli.migration;

import io.quorate.cli.rdb.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds out, before anything is written, whether clients use keys of the source at the target.
///
/// A key that is here, and that the ledger does not know, was written by a client, or by an import with another
/// ledger. Then the keys that are missing here may be some that clients have deleted, and a copy would bring
/// them back.
final class Clash {
    private static final int KEYS_AT_ONCE = 1_000;
    private static final int SHOWN = 3;

    private final Targets targets;
    private final Ledger ledger;
    private final List<String> waiting = new ArrayList<>();

    /// The first keys that are here, as of [Dropped#name].
    private final Set<String> present = new LinkedHashSet<>();

    private int database;
    private boolean hasMore;
    private boolean hasMissing;

    private Clash(Targets targets, Ledger ledger) {
        this.targets = targets;
        this.ledger = ledger;
    }

    /// The failure of an import that cannot go on without replacing a key of a client.
    static MigrationException at(String name) {
        return new MigrationException("a client has written or deleted " + name + " here, so the import has kept that"
                + " and stops. To replace such keys by those of the source, run again with --overwrite");
    }

    /// @throws MigrationException if a copy could undo the deletions of clients
    static void refuse(Source source, Targets targets, Ledger ledger) throws IOException {
        if (!ledger.isOverwriting() && !ledger.wasEmpty()) new Clash(targets, ledger).refuse(source);
    }

    private void refuse(Source source) throws IOException {
        source.read(new Source.Reader() {
            @Override
            public boolean takes(int number, String key) throws IOException {
                if (number != database || waiting.size() == KEYS_AT_ONCE) look();
                database = number;
                if (!ledger.hasValue(number, key)) waiting.add(key);
                return false;
            }
        });
        look();
        if (!hasMissing || present.isEmpty()) return;
        if (!hasMore) forgetUnfit(source);
        if (present.isEmpty()) return;
        throw new MigrationException("keys of the source are here already, and no import with this --state has written"
                + " them (" + present.stream().limit(SHOWN).collect(Collectors.joining(", "))
                + (present.size() > SHOWN ? ", ..." : "") + "). Clients may use them, so nothing was changed. To"
                + " replace them, and to add the keys that are missing here, run again with --overwrite");
    }

    private void look() throws IOException {
        List<@Nullable Object> counts = targets.of(database).askEach(waiting, "EXISTS");
        for (int i = 0; i < counts.size(); i++) {
            if (!Long.valueOf(1).equals(counts.get(i))) hasMissing = true;
            else if (present.size() < KEYS_AT_ONCE) present.add(Dropped.name(database, waiting.get(i)));
            else hasMore = true;
        }
        waiting.clear();
    }

    /// A key that cannot be copied replaces nothing, and no import has written it.
    private void forgetUnfit(Source source) throws IOException {
        source.read(new Source.Reader() {
            @Override
            public boolean takes(int number, String key) {
                return present.contains(Dropped.name(number, key));
            }

            @Override
            public void key(int number, String key, long deadlineMillis, Value value) throws IOException {
                if (Loader.refusalBySize(targets.of(number), key, value::forEachPiece) != null)
                    foreign(number, key, "");
            }

            @Override
            public void foreign(int number, String key, String type) {
                present.remove(Dropped.name(number, key));
            }
        });
    }
}
