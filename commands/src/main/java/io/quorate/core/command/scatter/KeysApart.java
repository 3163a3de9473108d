package io.quorate.core.command.scatter;

import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A command that does the same to each of its keys: each partition handles its own.
///
/// The layout puts all keys that need one moment into the part [Part#SEVERAL]. A write asks that part first, so that
/// nothing is done if it is refused.
public final class KeysApart implements Course {
    private final byte[][] arguments;
    private final boolean isWrite;
    private final boolean isCount;
    /// Indices of the keys among the arguments, by partition.
    private final SortedMap<Integer, List<Integer>> places = new TreeMap<>();

    /// The replies so far, in the order of [#places].
    private final List<Reply> answered = new ArrayList<>();

    private KeysApart(byte[][] arguments, Layout layout, boolean isWrite, boolean isCount) {
        this.arguments = arguments;
        this.isWrite = isWrite;
        this.isCount = isCount;
        for (int place = 1; place < arguments.length; place++) {
            places.computeIfAbsent(layout.partitionOf(arguments[place]), _ -> new ArrayList<>())
                    .add(place);
        }
    }

    /// A command that returns for how many keys a condition holds.
    public static Course counted(byte[][] arguments, Layout layout, long seed) {
        return new KeysApart(arguments, layout, false, true);
    }

    /// A command that deletes keys and returns how many existed.
    public static Course deleted(byte[][] arguments, Layout layout, long seed) {
        return new KeysApart(arguments, layout, true, true);
    }

    /// A command that returns a value for each key.
    public static Course listed(byte[][] arguments, Layout layout, long seed) {
        return new KeysApart(arguments, layout, false, false);
    }

    @Override
    public Pace pace() {
        return places.containsKey(Part.SEVERAL) ? Pace.ROUNDS : Pace.ONE_ROUND;
    }

    @Override
    public Step next(List<Reply> replies) {
        answered.addAll(replies);
        if (answered.size() == places.size()) return new Step.Answer(together(answered));
        if (!replies.isEmpty() && replies.getFirst() instanceof Reply.Error error) return new Step.Answer(error);
        List<Part> parts = new ArrayList<>(places.size());
        places.forEach((partition, its) -> {
            byte[][] request = new byte[1 + its.size()][];
            request[0] = arguments[0];
            for (int i = 0; i < its.size(); i++) request[1 + i] = arguments[its.get(i)];
            parts.add(new Part(partition, request));
        });
        boolean goesFirst = isWrite && answered.isEmpty() && places.firstKey() == Part.SEVERAL;
        return new Step.Ask(parts.subList(answered.size(), goesFirst ? 1 : parts.size()));
    }

    private Reply together(List<Reply> replies) {
        List<Reply> errors = HalfWay.firstError(replies);
        if (!errors.isEmpty()) return isWrite ? halfWay(replies) : errors.getFirst();
        return isCount ? Sums.of(replies) : inOrder(replies);
    }

    private Reply inOrder(List<Reply> replies) {
        Reply[] all = new Reply[arguments.length - 1];
        int part = 0;
        for (List<Integer> its : places.values()) {
            List<Reply> values = ((Reply.Array) replies.get(part++)).elements();
            for (int i = 0; i < its.size(); i++) all[its.get(i) - 1] = values.get(i);
        }
        return Reply.array(Arrays.asList(all));
    }

    private Reply halfWay(List<Reply> replies) {
        List<List<String>> names = places.values().stream()
                .map(its -> its.stream()
                        .map(place -> "'" + Errors.quoted(arguments[place]) + "'")
                        .toList())
                .toList();
        return HalfWay.of(Errors.quoted(arguments[0]), names, replies);
    }
}
