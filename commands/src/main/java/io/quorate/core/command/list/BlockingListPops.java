package io.quorate.core.command.list;

import static io.quorate.core.command.Command.Flag.BLOCKING;

import io.quorate.core.collection.Sequence;
import io.quorate.core.command.Command;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Blocking;
import io.quorate.core.command.element.BlockingPops;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.List;

/// Commands that remove elements from lists, and wait for some while there are none: see [Blocking].
final class BlockingListPops {
    private BlockingListPops() {}

    static List<Command> commands() {
        return List.of(
                BlockingPops.popAny(Lists.named("blpop"))
                        .since("2.0.0")
                        .summary("Removes the first element of the first list that is not empty, and returns it with"
                                + " its key; waits for an element if there is none.")
                        .examples("%list %timeout", "%list %list %timeout")
                        .announces(Events.ifPopped(KeyEvents.Type.LIST, "lpop"))
                        .does(run -> popList(run, true)),
                BlockingPops.popAny(Lists.named("brpop"))
                        .since("2.0.0")
                        .summary("Removes the last element of the first list that is not empty, and returns it with"
                                + " its key; waits for an element if there is none.")
                        .examples("%list %list %timeout")
                        .announces(Events.ifPopped(KeyEvents.Type.LIST, "rpop"))
                        .does(run -> popList(run, false)),
                Lists.moving("blmove", 6)
                        .flags(BLOCKING)
                        .since("6.2.0")
                        .summary("Removes an element from one end of a list, adds it to one end of another list, and"
                                + " returns it; waits for an element if there is none.")
                        .syntax("source destination <LEFT | RIGHT> <LEFT | RIGHT> timeout")
                        .examples("%list %list LEFT RIGHT %timeout")
                        .announces(Events.of(Lists::announceMove))
                        .does(run -> {
                            boolean fromFront = Lists.isLeft(run, 3);
                            boolean toFront = Lists.isLeft(run, 4);
                            return move(run, fromFront, toFront, Blocking.seconds(run, 5));
                        }),
                Lists.moving("brpoplpush", 4)
                        .flags(BLOCKING)
                        .since("2.2.0")
                        .deprecated("6.2.0", "`BLMOVE` with the `RIGHT` and `LEFT` arguments")
                        .summary("Removes the last element of a list, adds it to the front of another list, and returns"
                                + " it; waits for an element if there is none.")
                        .syntax("source destination timeout")
                        .examples("%list %list %timeout")
                        .announces(Events.of(run -> Lists.announceMove(run, false, true)))
                        .does(run -> move(run, false, true, Blocking.seconds(run, 3))),
                BlockingPops.popSome(Lists.named("blmpop"))
                        .complexity("O(N+M) where N is the number of keys and M the number of elements returned")
                        .summary("Removes elements from one end of the first list that is not empty, and returns them"
                                + " with its key; waits for an element if there is none.")
                        .syntax("timeout numkeys key [key ...] <LEFT | RIGHT> [COUNT count]")
                        .examples("%timeout 2 %list %list LEFT COUNT %count")
                        .announces(Events.of(Lists::announcePopFirst))
                        .does(run -> {
                            long millis = Blocking.seconds(run, 1);
                            return BlockingPops.orWait(run, Lists.popFirst(run, 2), Head.LIST, millis);
                        }));
    }

    private static Reply popList(Execution execution, boolean isFront) {
        int end = execution.count() - 1;
        long millis = Blocking.seconds(execution, end);
        for (int place = 1; place < end; place++) {
            Sequence sequence = Lists.toWrite(execution, execution.key(place));
            if (sequence.count() == 0) continue;
            byte[] element = Lists.take(sequence, isFront, 1).getFirst();
            sequence.save();
            return Reply.array(List.of(Reply.bulk(execution.argument(place)), Reply.bulk(element)));
        }
        return Blocking.reply(execution, Blocking.keys(execution, 1, end), Head.LIST, millis, Reply.NULL_ARRAY);
    }

    /// Only the source is waited for, so only a write to it wakes the request.
    private static Reply move(Execution execution, boolean fromFront, boolean toFront, long millis) {
        Reply moved = Lists.move(execution, fromFront, toFront);
        if (!moved.equals(Reply.NULL)) return moved;
        List<Key> source = Blocking.keys(execution, 1, 2);
        return Blocking.reply(execution, source, Head.LIST, millis, Reply.NULL);
    }
}
