package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.control.metadata.Tables;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog.Outcome;
import java.util.Optional;

/// Decides what became of a definition that had begun.
///
/// A snapshot may bring many changes of the metadata at once. The table found under the name may then belong to a later
/// definition, which does not always show how the earlier one ended.
final class Fate {
    private Fate() {}

    /// @param version version under which the definition was begun
    /// @param now the newest tables that this node knows
    /// @param hasMissed whether this node may have missed other versions since then
    /// @return empty while the definition is under way
    static Optional<Outcome> of(Definition definition, long version, Tables now, boolean hasMissed) {
        Optional<TableEntry> entry = now.find(definition.name());
        if (entry.isPresent() && entry.get().version() == version) {
            return entry.get().phase() == Phase.OPEN ? Optional.of(new Outcome.Done()) : Optional.empty();
        }
        boolean isErased =
                !hasMissed && entry.filter(its -> its.phase() == Phase.ERASING).isPresent();
        if (isErased && definition instanceof Definition.Altered)
            return Optional.of(new Outcome.Refused(givenUp(definition, true)));
        boolean isDropped = entry.isEmpty() && definition instanceof Definition.Dropped;
        if (isDropped || entry.isPresent() && isDone(definition, entry.get(), now.lastGone() < version)) {
            return Optional.of(new Outcome.Done());
        }
        if (hasMissed && entry.isPresent()) return Optional.of(unknown(definition));
        return Optional.of(new Outcome.Refused(givenUp(definition, entry.isEmpty())));
    }

    /// The reply to dropping a table that was not open yet. `OK` would promise that its keys are gone, but keys
    /// with its prefix belong to `default`.
    static String creationEnded(String name) {
        return "table " + name + " was not open yet: its creation has ended, and it had no keys to drop";
    }

    /// The outcome when this node cannot tell what became of the definition.
    static Outcome unknown(Definition definition) {
        return new Outcome.Uncertain("another definition of table " + definition.name()
                + " began before this node saw how this one ended (TABLE LIST shows the tables)");
    }

    /// True if the definition must have been carried out before the current one was begun.
    ///
    /// @param hasNoneGone whether no table was dropped, or failed to open, since the definition was begun
    private static boolean isDone(Definition definition, TableEntry there, boolean hasNoneGone) {
        return switch (definition) {
            case Definition.Created _ -> hasNoneGone;
            case Definition.Adopted _ -> true; // keys do not prevent it
            case Definition.Altered(Table table) ->
                there.former().orElse(there.table()).equals(table);
            // A forced drop is always carried out: keys do not prevent it.
            case Definition.Dropped(String _, boolean isForced) -> isForced;
        };
    }

    static String givenUp(Definition definition, boolean hasGone) {
        String name = definition.name();
        return switch (definition) {
            case Definition.Created _ ->
                "table " + name + " was not created: table default has keys that begin with '" + name
                        + ":' (ADOPT takes them over; or delete them, or choose another name), or it has been dropped since";
            case Definition.Adopted _ -> "table " + name + " was created, and has been dropped since";
            case Definition.Altered _ ->
                hasGone
                        ? "table " + name + " was dropped while it was being altered"
                        : "table " + name
                                + " was not altered: it has keys, and so keeps its replication and salt (create a table with the options that you want, and copy them)";
            case Definition.Dropped _ ->
                "table " + name + " was not dropped: it has keys (TABLE DROP " + name + " FORCE deletes them)";
        };
    }
}
