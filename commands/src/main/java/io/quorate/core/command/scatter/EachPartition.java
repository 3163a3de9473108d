package io.quorate.core.command.scatter;

import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import java.util.List;

/// A command over all keys, in which each partition handles its own.
public record EachPartition(byte[][] arguments, List<Layout.Area> areas, boolean isWrite) implements Course {
    /// A command whose replies are numbers, which are added up.
    public static Course counted(byte[][] arguments, Layout layout, long seed) {
        return new EachPartition(arguments, layout.areas(), false);
    }

    /// A command that writes and replies `OK`.
    public static Course written(byte[][] arguments, Layout layout, long seed) {
        return new EachPartition(arguments, layout.areas(), true);
    }

    @Override
    public boolean needsOneMoment() {
        return !isWrite && areas.size() > 1;
    }

    @Override
    public Step next(List<Reply> replies) {
        if (replies.isEmpty() && !areas.isEmpty()) {
            return new Step.Ask(areas.stream()
                    .map(area -> new Part(area.partition(), arguments))
                    .toList());
        }
        List<Reply> errors = HalfWay.firstError(replies);
        if (errors.isEmpty()) return new Step.Answer(isWrite ? Reply.OK : Sums.of(replies));
        if (!isWrite) return new Step.Answer(errors.getFirst());
        List<List<String>> names =
                areas.stream().map(area -> List.of(area.name())).toList();
        return new Step.Answer(HalfWay.of(Errors.quoted(arguments[0]), names, replies));
    }
}
