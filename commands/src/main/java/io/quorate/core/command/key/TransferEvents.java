package io.quorate.core.command.key;

import io.quorate.core.command.Announcer;
import io.quorate.core.command.Events;
import io.quorate.core.store.KeyEvents;

/// The keyspace events of the commands that give a value another key. None of them announces a deletion.
final class TransferEvents {
    static final Events RENAME = Events.of(TransferEvents::announceRename).with(Events.NewKeys.OWN);
    static final Events COPY = Events.of(TransferEvents::announceCopy).with(Events.NewKeys.OWN);
    static final Events MOVE = Events.of(TransferEvents::announceMove);

    private TransferEvents() {}

    private static void announceRename(Announcer run) {
        run.forgetRemoved();
        if (!run.hasResult() || !run.hasWritten()) return;
        run.announce(KeyEvents.Type.NEW, "new", 2);
        run.announce(KeyEvents.Type.GENERIC, "rename_from", 1);
        run.announce(KeyEvents.Type.GENERIC, "rename_to", 2);
    }

    private static void announceCopy(Announcer run) {
        run.forgetRemoved();
        if (!run.hasResult()) return;
        run.announceStored(KeyEvents.Type.NEW, "new");
        run.announceStored(KeyEvents.Type.GENERIC, "copy_to");
    }

    private static void announceMove(Announcer run) {
        run.forgetRemoved();
        if (!run.hasResult()) return;
        run.announce(KeyEvents.Type.GENERIC, "move_from", 1);
        run.announceStored(KeyEvents.Type.GENERIC, "move_to");
    }
}
