package io.quorate.core.command;

import io.quorate.core.store.Key;
import io.quorate.core.store.KeyChanges;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Announces the keyspace events of one run of a command. The command's [Events] ask it what the run has done.
public final class Announcer {
    private final Execution execution;
    private final Reply reply;
    private final boolean hasWritten;
    private final KeyChanges changes;
    /// The keys whose deletion is announced after the command's own events.
    private final List<Key> removed = new ArrayList<>();
    /// The heads of the new keys that are announced right before their first events.
    private final Set<RowKey> created = new LinkedHashSet<>();

    private Announcer(Execution execution, Reply reply, long writeCount) {
        this.execution = execution;
        this.reply = reply;
        hasWritten = execution.transaction().writeCount() > writeCount;
        changes = execution.transaction().takeChanges();
    }

    /// Announces the events of a command once its run is known to count.
    ///
    /// @param writeCount number of the transaction's writes before the command
    static void announceAll(Events events, Execution execution, Reply reply, long writeCount) {
        if (reply instanceof Reply.Error) return;
        var run = new Announcer(execution, reply, writeCount);
        run.announceFound(events.newKeys());
        events.own().accept(run);
        for (KeyChanges.Event event : run.changes.events()) {
            if (run.created.remove(event.key().head())) run.announce(KeyEvents.Type.NEW, "new", event.key());
            run.announce(event.type(), event.name(), event.key());
        }
        run.announceRemoved();
    }

    /// Announces what the command has found out about keys, and the keys that it has created.
    private void announceFound(Events.NewKeys newKeys) {
        for (Key key : changes.expired()) announce(KeyEvents.Type.EXPIRED, "expired", key);
        for (Key key : changes.withExpiredFields()) announce(KeyEvents.Type.HASH, "hexpired", key);
        for (Key key : changes.missed()) announce(KeyEvents.Type.MISSED, "keymiss", key);
        for (KeyChanges.Change change : changes.changes()) {
            if (change.existed() && !change.exists()) removed.add(change.key());
            if (change.existed() || !change.exists()) continue;
            switch (newKeys) {
                case FIRST -> announce(KeyEvents.Type.NEW, "new", change.key());
                case EACH_IN_TURN -> created.add(change.key().head());
                case OWN -> {}
            }
        }
    }

    // ---- The run ----

    public Execution execution() {
        return execution;
    }

    public Reply reply() {
        return reply;
    }

    /// False if the reply is zero, null or empty.
    public boolean hasResult() {
        return switch (reply) {
            case Reply.Int(long value) -> value > 0;
            case Reply.Bool(boolean value) -> value;
            case Reply.Null _, Reply.NullArray _ -> false;
            case Reply.Array(List<Reply> elements) -> !elements.isEmpty();
            case Reply.Members(List<Reply> elements) -> !elements.isEmpty();
            case Reply.Couples(List<Reply> elements) -> !elements.isEmpty();
            default -> true;
        };
    }

    /// True if the command has written anything.
    public boolean hasWritten() {
        return hasWritten;
    }

    /// True if the command has deleted a key.
    public boolean hasRemoved() {
        return !removed.isEmpty();
    }

    /// The written and deleted keys, in order.
    public List<KeyChanges.Change> changes() {
        return changes.changes();
    }

    /// True if an argument, from an index on, is a word in any case.
    ///
    /// @param word upper case
    public boolean hasOption(String word, int from) {
        for (int i = from; i < execution.count(); i++) if (execution.says(i, word)) return true;
        return false;
    }

    // ---- Events ----

    /// Announces an event of the key at an index of the arguments.
    public void announce(KeyEvents.Type type, String event, int place) {
        announce(type, event, execution.key(place));
    }

    /// Announces an event of a key.
    public void announce(KeyEvents.Type type, String event, Key key) {
        KeyEvents events = execution.transaction().events();
        if (!events.want(type)) return;
        execution.effect(() -> {
            execution.caller().awaitReply();
            events.happened(type, event, key);
        });
    }

    /// Announces an event of the key at an index of the arguments, if it was written and still exists.
    public void announceStored(KeyEvents.Type type, String event, int place) {
        for (KeyChanges.Change change : changes()) {
            boolean isDestination =
                    change.key().head().equals(execution.key(place).head());
            if (isDestination && change.exists()) announce(type, event, change.key());
        }
    }

    /// Announces an event of each key that was written and still exists: for a destination that options name.
    public void announceStored(KeyEvents.Type type, String event) {
        for (KeyChanges.Change change : changes()) if (change.exists()) announce(type, event, change.key());
    }

    /// Announces an event of the key with which the reply begins, if there is one.
    public void announcePopped(KeyEvents.Type type, String event) {
        if (reply instanceof Reply.Array(List<Reply> elements)
                && !elements.isEmpty()
                && elements.getFirst() instanceof Reply.Bulk(byte[] bytes, int offset, int length)) {
            byte[] key = Arrays.copyOfRange(bytes, offset, offset + length);
            announce(type, event, Key.of(execution.database(), key));
        }
    }

    /// Announces the deleted keys now, and not after the command's own events.
    public void announceRemoved() {
        for (Key key : removed) announce(KeyEvents.Type.GENERIC, "del", key);
        removed.clear();
    }

    /// Leaves out the event `del` for the deleted keys.
    public void forgetRemoved() {
        removed.clear();
    }
}
