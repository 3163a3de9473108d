package io.quorate.core.leaderless;

import io.quorate.core.collection.RankedList;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.ElementCursor;
import io.quorate.core.command.number.RealText;
import io.quorate.core.command.zset.RangeRequest;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Commands about all elements of a hash, set or sorted set where values merge by type. They read the elements page by
/// page, and keep only what the reply needs.
record Elements(Trial trial, NamedElements named) {
    /// Elements from which a random one is picked. With one alone, an element with a wide gap in front of it would be
    /// picked more often.
    private static final int PICKED_FROM = 32;
    /// Most elements that share a place: their names have the same hash.
    private static final int SHARING_MAX = 1_000;
    /// Members of a sorted set that are kept before it is decided which the reply needs.
    private static final int UNSORTED_MAX = 1_000;

    /// Most elements that are removed in one write.
    private static final int REMOVED_MAX = 500;

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.COUNT, request -> count(request, request.type()));
        bodies.put(Way.LIST_MEMBERS, request -> list(request, Head.SET, List.of(Element::name), Reply.Members::new));
        bodies.put(Way.LIST_FIELDS, request -> list(request, Head.HASH, List.of(Element::name), Reply::array));
        bodies.put(Way.LIST_VALUES, request -> list(request, Head.HASH, List.of(Element::value), Reply::array));
        bodies.put(
                Way.LIST_PAIRS,
                request -> list(request, Head.HASH, List.of(Element::name, Element::value), Reply.Pairs::new));
        bodies.put(Way.PICK, request -> pick(request, request.type()));
        bodies.put(Way.SCAN, request -> scan(request, request.type()));
        bodies.put(Way.RANGE, this::range);
        bodies.put(Way.REMOVE_RANGE, this::removeRange);
        bodies.put(Way.COUNT_RANGE, this::countRange);
        bodies.put(Way.RANK, request -> rank(request, false));
        bodies.put(Way.REVERSE_RANK, request -> rank(request, true));
    }

    // ---- Commands about all elements ----

    /// Reads all elements of a key, page by page.
    ///
    /// @param each takes the elements of a page
    /// @param end takes true if there were any
    private void walk(Request request, int type, Consumer<List<Element>> each, Consumer<Boolean> end) {
        var key = new KeyRows(request.arguments[1]);
        request.read(KeyState.range(key), first -> {
            KeyState state = KeyState.of(key, first.rows(), request.at.now());
            boolean[] hasAny = {false};
            Walk.over(
                    request,
                    key.start(type),
                    key.start(type + 1),
                    rows -> {
                        List<Element> elements = NamedElements.of(request, key, state.deadline(), rows);
                        hasAny[0] |= !elements.isEmpty();
                        each.accept(elements);
                        return true;
                    },
                    () -> {
                        if (!hasAny[0] && state.type() != 0 && state.type() != type) {
                            throw new Refusal(Errors.WRONG_TYPE);
                        }
                        end.accept(hasAny[0]);
                    });
        });
    }

    private void count(Request request, int type) {
        long[] count = {0};
        walk(request, type, elements -> count[0] += elements.size(), _ -> request.answer(Reply.integer(count[0])));
    }

    /// @param shown the parts of each element that the reply has
    private void list(
            Request request, int type, List<Function<Element, byte[]>> shown, Function<List<Reply>, Reply> listed) {
        List<Reply> parts = new ArrayList<>();
        var size = new Size();
        walk(
                request,
                type,
                elements -> {
                    size.add(elements);
                    for (Element element : elements) shown.forEach(part -> parts.add(Reply.bulk(part.apply(element))));
                },
                _ -> request.answer(listed.apply(parts)));
    }

    /// Size of what a command keeps.
    private final class Size {
        private long bytes;

        /// @throws TooLargeException if it is more than a command may read
        void add(List<Element> elements) {
            for (Element element : elements) bytes += element.bytes();
            trial.requireReadable(bytes);
        }
    }

    // ---- Sorted sets ----

    /// The members that a reply may have, out of those that were read so far.
    private final class Candidates {
        private final RangeRequest range;
        private List<Scored> members = new ArrayList<>();
        private int keptCount;

        Candidates(RangeRequest range) {
            this.range = range;
        }

        void add(List<Element> elements) {
            members.addAll(range.candidates(new RankedList(scored(elements))));
            // Each time the list has doubled: sorting all of it for each page would take too long.
            if (members.size() > 2 * keptCount + UNSORTED_MAX) keep();
        }

        private void keep() {
            members = new ArrayList<>(range.candidates(new RankedList(members)));
            keptCount = members.size();
            long bytes = 0;
            for (Scored member : members) bytes += member.member().length + (long) Double.BYTES;
            trial.requireReadable(bytes);
        }
    }

    private static List<Scored> scored(List<Element> elements) {
        return elements.stream().map(Element::scored).toList();
    }

    private RangeRequest rangeOf(Request request) {
        RangeRequest range = RangeRequest.named(request.command.name(), trial.arguments(request));
        range.checkBounds();
        return range;
    }

    private void range(Request request) {
        RangeRequest range = rangeOf(request);
        var candidates = new Candidates(range);
        walk(request, Head.SORTED_SET, candidates::add, _ -> {
            candidates.keep();
            request.answer(range.reply(new RankedList(candidates.members)));
        });
    }

    /// Removes the members that were read, some in each write. What others add meanwhile stays.
    private void removeRange(Request request) {
        RangeRequest range = rangeOf(request);
        var candidates = new Candidates(range);
        var key = new KeyRows(request.arguments[1]);
        walk(request, Head.SORTED_SET, candidates::add, _ -> {
            candidates.keep();
            List<RowKey> rows = range.members(new RankedList(candidates.members)).stream()
                    .map(member -> key.element(Head.SORTED_SET, member.member()))
                    .toList();
            remove(request, rows, 0);
        });
    }

    private static void remove(Request request, List<RowKey> rows, int from) {
        if (from >= rows.size()) {
            request.answer(Reply.integer(rows.size()));
            return;
        }
        int to = Math.min(rows.size(), from + REMOVED_MAX);
        request.write(
                cells -> {
                    for (RowKey row : rows.subList(from, to)) request.at.edits().remove(cells, row);
                    return to;
                },
                next -> {
                    request.hasWritten();
                    request.at.later(() -> remove(request, rows, next));
                });
    }

    private void countRange(Request request) {
        RangeRequest range = rangeOf(request);
        long[] count = {0};
        walk(
                request,
                Head.SORTED_SET,
                elements -> count[0] += range.count(new RankedList(scored(elements))),
                _ -> request.answer(Reply.integer(count[0])));
    }

    /// `ZRANK` and `ZREVRANK`: the reply for the member alone, with the number of members in front of it.
    private void rank(Request request, boolean isReversed) {
        named.trial(request, outcome -> {
            Double score = outcome.isError()
                    ? null
                    : Element.score(outcome.transaction(), request.arguments[1], request.arguments[2]);
            if (score == null) {
                request.answer(outcome.reply());
                return;
            }
            var member = new Scored(request.arguments[2], score);
            long[] count = {0};
            walk(
                    request,
                    Head.SORTED_SET,
                    elements -> {
                        for (Element element : elements) {
                            int order = element.scored().compareTo(member);
                            if (isReversed ? order > 0 : order < 0) count[0]++;
                        }
                    },
                    _ -> {
                        Reply rank = Reply.integer(count[0]);
                        boolean withScore = request.arguments.length > 3;
                        request.answer(withScore ? Reply.array(List.of(rank, new Reply.Real(score))) : rank);
                    });
        });
    }

    // ---- Random elements ----

    private void pick(Request request, int type) {
        trial.checked(request);
        if (request.arguments.length == 2) {
            pickNear(request, type);
        } else {
            long count = trial.arguments(request).integer(2);
            sample(request, type, count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count));
        }
    }

    /// Picks one element near a random place, without reading the others.
    private void pickNear(Request request, int type) {
        var key = new KeyRows(request.arguments[1]);
        Execution execution = trial.arguments(request);
        RowKey from = key.from(type, execution.random() & KeyRows.PLACES - 1);
        List<Range> ranges = List.of(
                Range.of(key.deadline()),
                new Range(from, key.start(type + 1), PICKED_FROM),
                new Range(key.start(type), key.start(type + 1), PICKED_FROM));
        request.read(ranges, found -> {
            Deadline deadline = Deadline.of(found.get(0).rows().get(key.deadline()));
            for (Found near : found.subList(1, found.size())) {
                List<Element> elements = NamedElements.of(request, key, deadline, near.rows());
                if (elements.isEmpty()) continue;
                long index = Long.remainderUnsigned(execution.random(), elements.size());
                request.answer(Reply.bulk(elements.get((int) index).name()));
                return;
            }
            sample(request, type, 1);
        });
    }

    /// Runs a request on distinct random elements (reservoir sampling: Vitter 1985, algorithm R).
    private void sample(Request request, int type, long wanted) {
        Execution execution = trial.arguments(request);
        List<Element> picked = new ArrayList<>();
        var size = new Size();
        long[] seen = {0};
        walk(
                request,
                type,
                elements -> {
                    for (Element element : elements) {
                        long place = Long.remainderUnsigned(execution.random(), ++seen[0]);
                        if (picked.size() < wanted) {
                            size.add(List.of(element));
                            picked.add(element);
                        } else if (place < wanted) {
                            picked.set((int) place, element);
                        }
                    }
                },
                _ -> request.answer(named.trial(request, type, null, picked).reply()));
    }

    // ---- Cursors ----

    private void scan(Request request, int type) {
        ElementCursor cursor = ElementCursor.at(trial.arguments(request), 2);
        try {
            cursor.readOptions(trial.arguments(request), type);
            scan(request, type, cursor);
        } catch (Refusal refused) {
            // As in Redis, the options of a key that does not exist are not looked at.
            walk(request, type, _ -> {}, hasAny -> request.answer(hasAny ? refused.reply() : ElementCursor.nothing()));
        }
    }

    private void scan(Request request, int type, ElementCursor cursor) {
        var key = new KeyRows(request.arguments[1]);
        long place = cursor.place();
        if (place < 0 || place >= KeyRows.PLACES) {
            request.answer(ElementCursor.nothing());
            return;
        }
        List<Range> ranges = List.of(
                KeyState.range(key),
                new Range(key.from(type, place), key.start(type + 1), cursor.count() + 1),
                new Range(key.from(type, place), key.from(type, place + 1), SHARING_MAX),
                NamedElements.firstOf(key, type));
        request.read(ranges, found -> {
            KeyState state = KeyState.of(key, found.get(0).rows(), request.at.now());
            boolean isOther = state.type() != 0 && state.type() != type;
            if (isOther
                    && NamedElements.of(
                                    request, key, state.deadline(), found.get(3).rows())
                            .isEmpty()) {
                throw new Refusal(Errors.WRONG_TYPE);
            }
            SortedMap<RowKey, Cell> rows = found.get(1).rows();
            long next = 0;
            if (found.get(1).end().isPresent()) {
                next = key.placeOf(rows.lastKey());
                // Elements that share a place are never parted: a cursor cannot point between them.
                if (next > place) rows = rows.headMap(key.from(type, next));
                else rows = found.get(2).rows();
                if (next == place) next = place + 1 == KeyRows.PLACES ? 0 : place + 1;
            }
            List<Element> elements = NamedElements.of(request, key, state.deadline(), rows);
            request.answer(ElementCursor.reply(next, shown(cursor, type, elements)));
        });
    }

    private static List<byte[]> shown(ElementCursor cursor, int type, List<Element> elements) {
        List<byte[]> shown = new ArrayList<>();
        for (Element element : elements) {
            if (!cursor.matches(element.name())) continue;
            shown.add(element.name());
            if (!cursor.hasValues()) continue;
            boolean hasScore = type == Head.SORTED_SET;
            shown.add(hasScore ? RealText.bytes(element.scored().score()) : element.value());
        }
        return shown;
    }
}
