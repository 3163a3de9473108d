package io.quorate.core.command;

import io.quorate.core.store.KeyEvents;
import java.util.function.Consumer;

/// The keyspace events that a command causes, with Redis's names and in Redis's order.
///
/// They follow from the command's reply and from what it has written. So few bodies announce anything
/// ([Execution#announce]), and nothing is done while no events are wanted. The [Announcer] adds the events of
/// keys that have expired, were missed, created or deleted.
///
/// @param newKeys when the event `new` is announced
/// @param own announces the command's own events, after a run that has not failed
public record Events(NewKeys newKeys, Consumer<Announcer> own) {
    /// No events of the command's own.
    public static final Events NONE = of(_ -> {});

    /// When the event `new` is announced for a key that the command has created.
    public enum NewKeys {
        /// Before the command's own events.
        FIRST,
        /// Right before the first event that the body has announced for that key, as in `MSET`.
        EACH_IN_TURN,
        /// Only where the command's own events have it: `RENAME` has it even for a key that replaces another.
        OWN
    }

    /// The events that a function announces.
    public static Events of(Consumer<Announcer> own) {
        return new Events(NewKeys.FIRST, own);
    }

    /// An event of the first key, if the reply is not zero, null or empty.
    public static Events ifResult(KeyEvents.Type type, String event) {
        return of(run -> {
            if (run.hasResult()) run.announce(type, event, 1);
        });
    }

    /// An event of the first key, if something was written.
    public static Events ifWritten(KeyEvents.Type type, String event) {
        return of(run -> {
            if (run.hasWritten()) run.announce(type, event, 1);
        });
    }

    /// An event of a destination: see [Announcer#announceStored(KeyEvents.Type, String, int)].
    public static Events ifStored(KeyEvents.Type type, String event, int place) {
        return of(run -> run.announceStored(type, event, place));
    }

    /// An event of the key with which the reply begins, if there is one.
    public static Events ifPopped(KeyEvents.Type type, String event) {
        return of(run -> run.announcePopped(type, event));
    }

    /// The same events, with another time for the event `new`.
    public Events with(NewKeys time) {
        return new Events(time, own);
    }
}
