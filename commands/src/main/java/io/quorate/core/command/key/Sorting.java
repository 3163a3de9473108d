package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Sequence;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyPattern;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.SortOptions;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.number.Scores;
import io.quorate.core.command.set.Sets;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `SORT`: the elements of a list, a set or a sorted set in order, compared by themselves or by the values of other
/// keys.
public final class Sorting {
    private static final byte[] NO_BYTES = new byte[0];

    /// An element and its weight.
    ///
    /// @param text weight for comparison as text; null if there is none, or if numbers are compared
    private record Weighted(byte[] element, double number, byte @Nullable [] text) {}

    private Sorting() {}

    public static List<Command> commands(CommandLimits limits) {
        return List.of(
                named("sort")
                        .flags(WRITE, DENYOOM, MOVABLEKEYS)
                        .keys(KeyRange.found(
                                new KeyRange.Search.Behind("STORE"),
                                "For the optional STORE keyword. It is marked 'unknown' because the keyword can appear"
                                        + " anywhere in the argument array",
                                OW,
                                UPDATE))
                        .announces(Events.of(Sorting::announce))
                        .needsLeader(Reason.SEVERAL)
                        .summary("Returns the elements of a list, a set or a sorted set in order, or stores them as a"
                                + " list.")
                        .syntax("key [BY pattern] [LIMIT offset count] [GET pattern [GET pattern ...]] [ASC | DESC]"
                                + " [ALPHA] [STORE destination]")
                        .examples(
                                "%list LIMIT 0 10 ALPHA", "%set DESC ALPHA STORE %list", "%list BY nosort GET %lookup")
                        .does(new Body(limits, true)),
                named("sort_ro")
                        .flags(READONLY, MOVABLEKEYS)
                        .since("7.0.0")
                        .needsLeader(Reason.SEVERAL)
                        .summary("Returns the elements of a list, a set or a sorted set in order.")
                        .syntax("key [BY pattern] [LIMIT offset count] [GET pattern [GET pattern ...]] [ASC | DESC]"
                                + " [ALPHA]")
                        .examples("%set LIMIT 0 10 ALPHA", "%zset BY nosort DESC")
                        .does(new Body(limits, false)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name)
                .arity(-2)
                .group("generic")
                .categories(
                        Command.Category.SET,
                        Command.Category.SORTEDSET,
                        Command.Category.LIST,
                        Command.Category.DANGEROUS)
                .keys(KeyRange.one(1, RO, ACCESS))
                .keys(KeyRange.found(
                        new KeyRange.Search.Formed(List.of("BY", "GET")),
                        "For the optional BY/GET keyword. It is marked 'unknown' because the key names derive from the"
                                + " content of the key we sort",
                        RO,
                        ACCESS))
                .complexity("O(N+M*log(M)) where N is the number of elements and M of those returned");
    }

    private record Body(CommandLimits limits, boolean mayStore) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            SortOptions options = SortOptions.of(execution, mayStore);
            Key key = execution.key(1);
            Head head = execution.read(key);
            boolean isSet = head != null && head.type() == Head.SET;
            // A script may rely on the order, and so may the readers of a list.
            boolean needsOrder = options.isStored() || execution.isInScript();
            if (isSet && !options.isSorted() && needsOrder) options = options.byThemselves();
            List<byte[]> elements = elements(execution, key, head);
            if (options.isSorted()) elements = sorted(execution, options, elements);
            else if (options.isDescending() && !isSet) elements = elements.reversed();
            List<Reply> results = results(execution, options.patterns(), options.limited(elements));
            if (!options.isStored()) return Reply.array(results);
            Key destination = execution.key(options.destinationPlace());
            List<byte[]> values = results.stream().map(Sorting::bytes).toList();
            Filling<byte[]> filling = Filling.of(destination, Sequence.SHAPE, Walk.of(values));
            // Only the keys that the command names are protected from writes until its end.
            CommandLimits pace =
                    options.asksOthers() || execution.interceptorOf(key) != null ? limits.inOneTurn() : limits;
            return Building.inPlaceOf(execution, pace, this, List.of(key), filling);
        }
    }

    private static byte[] bytes(Reply result) {
        return result instanceof Reply.Bulk bulk ? bulk.bytes() : NO_BYTES;
    }

    private static List<byte[]> elements(Execution execution, Key key, @Nullable Head head) {
        if (head == null) return List.of();
        Execution.Interceptor reader = execution.interceptorOf(key);
        if (reader != null && reader.read(execution, "smembers", key) instanceof Reply.Members(List<Reply> members))
            return members.stream().map(Sorting::bytes).toList();
        return switch (head.type()) {
            case Head.LIST -> {
                var sequence = new Sequence(execution.transaction(), key, head);
                yield sequence.range(0, sequence.count());
            }
            case Head.SET -> Sets.names(new Members(execution.transaction(), key, Head.SET, head).all());
            case Head.SORTED_SET -> {
                var ranking = new Ranking(execution.transaction(), key, head);
                yield ranking.range(0, ranking.count()).stream()
                        .map(Scored::member)
                        .toList();
            }
            default -> throw new Refusal(Errors.WRONG_TYPE);
        };
    }

    // ---- In order ----

    private static List<byte[]> sorted(Execution execution, SortOptions options, List<byte[]> elements) {
        KeyPattern by = options.by();
        List<byte @Nullable []> weights = by == null
                ? new ArrayList<byte @Nullable []>(elements)
                : new FormedKeys(execution, List.of(by), elements).values(by);
        List<Weighted> weighted = new ArrayList<>(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            byte[] weight = weights.get(i);
            double number = options.isOfText() || weight == null ? 0 : number(weight);
            weighted.add(new Weighted(elements.get(i), number, options.isOfText() ? weight : null));
        }
        Comparator<Weighted> order = options.isOfText() ? Sorting::compareTexts : Sorting::compareNumbers;
        weighted.sort(options.isDescending() ? order.reversed() : order);
        return weighted.stream().map(Weighted::element).toList();
    }

    private static double number(byte[] weight) {
        Double number = Scores.parseWeight(weight);
        if (number == null) throw new Refusal("ERR One or more scores can't be converted into double");
        return number;
    }

    private static int compareNumbers(Weighted one, Weighted other) {
        if (one.number() != other.number()) return one.number() < other.number() ? -1 : 1; // 0 equals -0; none is NaN
        return Arrays.compareUnsigned(one.element(), other.element());
    }

    private static int compareTexts(Weighted one, Weighted other) {
        return Arrays.compareUnsigned(one.text(), other.text()); // null sorts before every text
    }

    // ---- Results ----

    private static List<Reply> results(Execution execution, List<KeyPattern> patterns, List<byte[]> elements) {
        if (patterns.isEmpty()) return elements.stream().map(Reply::bulk).toList();
        var keys = new FormedKeys(execution, patterns, elements);
        List<List<byte @Nullable []>> columns =
                patterns.stream().map(keys::values).toList();
        List<Reply> results = new ArrayList<>(patterns.size() * elements.size());
        for (int row = 0; row < elements.size(); row++) {
            for (List<byte @Nullable []> column : columns) {
                byte[] value = column.get(row);
                results.add(value == null ? Reply.NULL : Reply.bulk(value));
            }
        }
        return results;
    }

    /// A sort may also have written to the hashes that it has read: it deletes fields that are past their
    /// deadlines.
    private static void announce(Announcer run) {
        Execution execution = run.execution();
        for (int place = 2; place + 1 < execution.count(); place++) {
            if (execution.says(place, "STORE")) run.announceStored(KeyEvents.Type.LIST, "sortstore", place + 1);
        }
    }
}
