package io.quorate.core.command.zset;

import static io.quorate.core.command.Command.Flag.FAST;

import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.Command;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Blocking;
import io.quorate.core.command.element.BlockingPops;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeyEvents;
import java.util.List;

/// Commands that remove members from sorted sets, and wait for some while there are none: see [Blocking].
final class BlockingSortedSetPops {
    private BlockingSortedSetPops() {}

    static List<Command> commands() {
        return List.of(
                pop("bzpopmin", "lowest").examples("%zset %zset %timeout").does(run -> popSortedSet(run, true)),
                pop("bzpopmax", "highest").examples("%zset %timeout").does(run -> popSortedSet(run, false)),
                BlockingPops.popSome(SortedSets.named("bzmpop"))
                        .complexity("O(K)+O(M*log(N)) where K is the number of keys, N the size of the sorted set and M"
                                + " that of what is taken")
                        .summary("Removes members from one end of the first sorted set that is not empty, and returns"
                                + " them with its key; waits for a member if there is none.")
                        .syntax("timeout numkeys key [key ...] <MIN | MAX> [COUNT count]")
                        .examples("%timeout 2 %zset %zset MAX COUNT %count")
                        .announces(Events.of(SortedSets::announcePopFirst))
                        .needsLeader(Reason.NEWEST)
                        .does(run -> {
                            long millis = Blocking.seconds(run, 1);
                            return BlockingPops.orWait(run, SortedSets.popFirst(run, 2), Head.SORTED_SET, millis);
                        }));
    }

    private static Command.Declaration pop(String name, String end) {
        return BlockingPops.popAny(SortedSets.named(name))
                .flags(FAST)
                .since("5.0.0")
                .complexity("O(log(N)) with N being the number of members of the sorted set")
                .summary("Removes the member with the " + end + " score of the first sorted set that is not empty,"
                        + " and returns it with its key; waits for a member if there is none.")
                .announces(Events.ifPopped(KeyEvents.Type.SORTED_SET, name.substring(1))) // as if it had not waited
                .needsLeader(Reason.NEWEST);
    }

    private static Reply popSortedSet(Execution execution, boolean isLowest) {
        int end = execution.count() - 1;
        long millis = Blocking.seconds(execution, end);
        for (int place = 1; place < end; place++) {
            Ranking ranking = SortedSets.toWrite(execution, execution.key(place));
            if (ranking.count() == 0) continue;
            Scored popped = SortedSets.take(ranking, isLowest, 1).getFirst();
            return Reply.array(List.of(
                    Reply.bulk(execution.argument(place)),
                    Reply.bulk(popped.member()),
                    new Reply.Real(popped.score())));
        }
        return Blocking.reply(execution, Blocking.keys(execution, 1, end), Head.SORTED_SET, millis, Reply.NULL_ARRAY);
    }
}
