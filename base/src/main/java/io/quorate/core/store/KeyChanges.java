package io.quorate.core.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The changes that a command has made to keys, for [KeyEvents].
public final class KeyChanges {
    /// A key that was written or deleted.
    ///
    /// @param existed whether the key existed before
    /// @param exists whether the key exists now
    public record Change(Key key, boolean existed, boolean exists) {}

    /// An event that the command itself has named.
    public record Event(KeyEvents.Type type, String name, Key key) {}

    private final Map<RowKey, Change> changes = new LinkedHashMap<>();
    private final List<Key> expired = new ArrayList<>();
    private final List<Key> withExpiredFields = new ArrayList<>();
    private final List<Key> missed = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    void put(Key key, boolean existed) {
        changes.merge(key.head(), new Change(key, existed, true), (first, _) -> new Change(key, first.existed(), true));
    }

    KeyChanges copy() {
        var copy = new KeyChanges();
        copy.changes.putAll(changes);
        copy.expired.addAll(expired);
        copy.withExpiredFields.addAll(withExpiredFields);
        copy.missed.addAll(missed);
        copy.events.addAll(events);
        return copy;
    }

    void removed(Key key) {
        changes.merge(key.head(), new Change(key, true, false), (first, _) -> new Change(key, first.existed(), false));
    }

    void expired(Key key) {
        expired.add(key);
    }

    void fieldsExpired(Key key) {
        withExpiredFields.add(key);
    }

    void missed(Key key) {
        missed.add(key);
    }

    void happened(Event event) {
        events.add(event);
    }

    /// The events that the command itself has named, in order.
    public List<Event> events() {
        return events;
    }

    /// The written and deleted keys, in order.
    public List<Change> changes() {
        return List.copyOf(changes.values());
    }

    /// Keys that were found past their deadlines, and deleted.
    public List<Key> expired() {
        return expired;
    }

    /// Hashes of which fields were found past their deadlines, and deleted.
    public List<Key> withExpiredFields() {
        return withExpiredFields;
    }

    /// Keys that a client has asked for, and that do not exist.
    public List<Key> missed() {
        return missed;
    }
}
