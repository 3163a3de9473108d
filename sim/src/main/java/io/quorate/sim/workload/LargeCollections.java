package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.model.NamedElements;
import io.quorate.verify.model.NamedElements.Contents;
import io.quorate.verify.model.NamedElements.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A collection of each type, and a string that grows. Most have more elements than fit into a head row. They are
/// replaced, deleted, moved and changed, so the elements of some deleted collection are being swept nearly all the
/// time.
final class LargeCollections {
    /// Smallest large collection: one more element than fits into a head row, and than one step of a sweep deletes.
    private static final int LARGE_MIN = 129;

    private static final int LARGE_MAX = 200;
    private static final int SMALL_MAX = 20;
    private static final long TTL_MILLIS_MAX = 1_000;

    private final Chance chance;
    private final Requests requests;
    /// True if all keys are deleted now and then, so that there may be nothing to move.
    private final boolean hasFlushes;

    private final History<NamedElements.Operation, NamedElements.Result> history = new History<>();
    /// The elements that last replaced each collection; requests use their names.
    private final Map<CollectionKind, List<Element>> newest = new EnumMap<>(CollectionKind.class);
    /// The reign or life in which each collection was last read.
    private final Map<CollectionKind, Integer> readIn = new EnumMap<>(CollectionKind.class);

    private int reign;
    private int lastWrite;

    LargeCollections(Chance chance, Requests requests, boolean hasFlushes) {
        this.chance = chance;
        this.requests = requests;
        this.hasFlushes = hasFlushes;
    }

    History<NamedElements.Operation, NamedElements.Result> history() {
        return history;
    }

    /// Another process serves from now on.
    void servedByAnother() {
        reign++;
    }

    /// A random request for a collection.
    List<Exchange> any(int client) {
        CollectionKind kind = chance.oneOf(List.of(CollectionKind.values()));
        List<Element> known = newest.getOrDefault(kind, List.of());
        if (known.isEmpty()) return replace(client, kind);
        String name = chance.oneOf(known).name();
        return switch (chance.below(16)) {
            case 12, 14, 15 -> readCopy(client, kind);
            case 13 -> replaceSeveral(client);
            case 0, 1 -> replace(client, kind);
            case 2 -> moveIn(client, kind);
            case 3 -> List.of(delete(client, kind));
            case 4, 5 -> List.of(read(client, kind));
            case 6 -> List.of(size(client, kind));
            case 7 -> List.of(kind == CollectionKind.TEXT ? read(client, kind) : remove(client, kind, name));
            case 8 -> List.of(kind.isOrdered() ? read(client, kind) : get(client, kind, name));
            default -> List.of(add(client, kind, name), size(client, kind));
        };
    }

    /// Reads all collections.
    List<Exchange> readAll(int client) {
        return Stream.of(CollectionKind.values())
                .flatMap(kind -> Stream.of(read(client, kind), size(client, kind)))
                .toList();
    }

    private Exchange read(int client, CollectionKind kind) {
        int askedIn = reign;
        return recorded(
                client,
                kind,
                new NamedElements.Read(),
                reply -> {
                    Contents contents = kind.contents(reply);
                    Integer before = readIn.put(kind, askedIn);
                    boolean isLarge = contents.elements().size() >= LARGE_MIN;
                    if (isLarge && before != null && before < askedIn) {
                        requests.count("a large collection is read from another process than before");
                    }
                    return new NamedElements.Whole(contents);
                },
                kind.readRequest(kind.key()));
    }

    /// Reads a collection through a copy, which has the state of one moment however long copying takes.
    private List<Exchange> readCopy(int client, CollectionKind kind) {
        String copy = CollectionKind.ownKey(++lastWrite, chance.oneIn(2));
        var told = new Told();
        Exchange build =
                Exchange.of(reply -> told.isBuilt = reply instanceof Reply.Int, "COPY", kind.key(), copy, "REPLACE");
        Invocation<NamedElements.Operation> read = history.invoke(client, kind.key(), new NamedElements.Read());
        var question = new Exchange(
                Exchange.request(kind.readRequest(copy)),
                reply -> {
                    if (!told.isBuilt || reply instanceof Reply.Error) history.fail(read);
                    else history.complete(read, new NamedElements.Whole(kind.contents(reply)));
                },
                () -> history.unknown(read),
                () -> history.retract(read));
        return List.of(build, question, requests.plain("DEL", copy));
    }

    private Exchange size(int client, CollectionKind kind) {
        return recorded(
                client,
                kind,
                new NamedElements.Size(),
                reply -> new NamedElements.Count(kind.count(reply)),
                kind.sizeRequest());
    }

    private Exchange get(int client, CollectionKind kind, String name) {
        return recorded(
                client,
                kind,
                new NamedElements.Get(name),
                reply -> new NamedElements.Found(kind.found(reply)),
                kind.getRequest(name));
    }

    /// Adds an element, or replaces one.
    ///
    /// @param name name of an element that was there, and may still be
    private Exchange add(int client, CollectionKind kind, String name) {
        int write = ++lastWrite;
        if (kind.isOrdered()) {
            Element element = element(kind, write, 0);
            return recorded(
                    client,
                    kind,
                    new NamedElements.Append(element),
                    reply -> new NamedElements.Count(kind.count(reply)),
                    kind.addRequest(kind.key(), List.of(element)));
        }
        Element element = chance.oneIn(4)
                ? element(kind, write, LARGE_MAX)
                : new Element(name, kind.hasValues() ? Integer.toString(write) : "");
        return recorded(
                client,
                kind,
                new NamedElements.Put(element),
                reply -> new NamedElements.Changed(Replies.number(reply) == 1),
                kind.addRequest(kind.key(), List.of(element)));
    }

    private Exchange remove(int client, CollectionKind kind, String name) {
        return recorded(
                client,
                kind,
                new NamedElements.Remove(name),
                reply -> new NamedElements.Changed(Replies.number(reply) == 1),
                kind.removeRequest(kind.key(), name));
    }

    private Exchange delete(int client, CollectionKind kind) {
        String[] words = chance.oneIn(3)
                ? new String[] {"PEXPIRE", kind.key(), "0"}
                : new String[] {chance.oneIn(2) ? "DEL" : "UNLINK", kind.key()};
        return recorded(
                client,
                kind,
                new NamedElements.Delete(),
                reply -> new NamedElements.Changed(Replies.number(reply) == 1),
                words);
    }

    /// A request that deletes all keys, including these collections.
    ///
    /// @param deletion the end of a transaction
    Exchange deletedWith(int client, Exchange deletion) {
        List<Exchange> all = new ArrayList<>(List.of(deletion));
        for (CollectionKind kind : CollectionKind.values())
            all.add(replacing(client, kind, new Contents(List.of()), reply -> !(reply instanceof Reply.Array)));
        return Exchange.together(all);
    }

    // ---- Replacements ----

    /// Replaces a collection in a transaction.
    private List<Exchange> replace(int client, CollectionKind kind) {
        Contents next = next(kind);
        return List.of(
                requests.plain("MULTI"),
                requests.plain("DEL", kind.key()),
                requests.plain(kind.addRequest(kind.key(), next.elements())),
                replacing(
                        client,
                        kind,
                        next,
                        reply -> reply instanceof Reply.NullArray,
                        "EXEC")); // an earlier watch has failed the transaction
    }

    /// Replaces several collections in one transaction, in which each is larger for a while than at the end.
    private List<Exchange> replaceSeveral(int client) {
        List<CollectionKind> kinds = new ArrayList<>(List.of(CollectionKind.values()));
        kinds.removeIf(_ -> chance.oneIn(2));
        if (kinds.isEmpty()) kinds.add(CollectionKind.HASH);
        List<Exchange> requested = new ArrayList<>(List.of(requests.plain("MULTI")));
        List<Exchange> ends = new ArrayList<>();
        for (CollectionKind kind : kinds) {
            List<Element> lasting = next(kind).elements();
            requested.add(requests.plain("DEL", kind.key()));
            if (chance.oneIn(2)) {
                requested.add(requests.plain(kind.addRequest(kind.key(), passing(kind))));
                requested.add(requests.plain("DEL", kind.key()));
            }
            requested.add(requests.plain(kind.addRequest(kind.key(), lasting)));
            if (kind != CollectionKind.TEXT) requested.addAll(growAndShrink(kind, lasting.size()));
            ends.add(replacing(client, kind, new Contents(lasting), reply -> reply instanceof Reply.NullArray, "EXEC"));
        }
        requests.count("several collections are replaced at once");
        requested.add(Exchange.together(ends));
        return requested;
    }

    /// Adds elements to a collection, and removes them again.
    private List<Exchange> growAndShrink(CollectionKind kind, int size) {
        List<Element> passing = passing(kind);
        Exchange shrink = kind == CollectionKind.LIST
                ? requests.plain("LTRIM", kind.key(), "0", Integer.toString(size - 1))
                : requests.plain(kind.removeRequest(kind.key(), passing));
        return List.of(requests.plain(kind.addRequest(kind.key(), passing)), shrink);
    }

    private List<Element> passing(CollectionKind kind) {
        return IntStream.range(0, 1 + chance.below(LARGE_MAX))
                .mapToObj(i -> new Element("passing" + i, kind.hasValues() ? "0" : ""))
                .toList();
    }

    /// The replies to a client that moves a collection.
    private static final class Told {
        boolean isBuilt;
    }

    /// Builds a collection under a key of its own, then moves or copies it to the shared key.
    private List<Exchange> moveIn(int client, CollectionKind kind) {
        Contents next = next(kind);
        String source = CollectionKind.ownKey(lastWrite, chance.oneIn(2));
        var told = new Told();
        Exchange build = Exchange.of(
                reply -> told.isBuilt = reply instanceof Reply.Int, kind.addRequest(source, next.elements()));
        String[] words = chance.oneIn(2)
                ? new String[] {"RENAME", source, kind.key()}
                : new String[] {"COPY", source, kind.key(), "REPLACE"};
        Exchange move = replacing(
                client,
                kind,
                next,
                reply -> {
                    boolean isNothingDone = reply instanceof Reply.Int(long done) && done == 0;
                    boolean isWrong = told.isBuilt && !hasFlushes && (isNothingDone || Replies.isComplaint(reply));
                    if (isWrong) requests.violate(String.join(" ", words) + " was answered " + Replies.toString(reply));
                    return isNothingDone;
                },
                words);
        Exchange end = chance.oneIn(2)
                ? requests.plain("DEL", source)
                : requests.plain("PEXPIRE", source, Long.toString(chance.between(1, TTL_MILLIS_MAX)));
        return List.of(build, move, end);
    }

    /// A request that replaces all elements of a collection.
    ///
    /// @param isNothingDone tells whether a reply without an error means that nothing has changed
    private Exchange replacing(
            int client, CollectionKind kind, Contents next, Predicate<Reply> isNothingDone, String... words) {
        Function<Reply, NamedElements.@Nullable Result> result =
                reply -> isNothingDone.test(reply) || Replies.isRefusal(reply) ? null : new NamedElements.Done();
        return Requests.judged(history, client, kind.key(), new NamedElements.Replace(next), result, words);
    }

    private Contents next(CollectionKind kind) {
        int write = ++lastWrite;
        int count = chance.oneIn(4) ? 1 + chance.below(SMALL_MAX) : (int) chance.between(LARGE_MIN, LARGE_MAX);
        List<Element> elements = new ArrayList<>(
                IntStream.range(0, count).mapToObj(i -> element(kind, write, i)).toList());
        if (!kind.isOrdered()) elements.sort(Comparator.comparing(Element::name));
        newest.put(kind, elements);
        return new Contents(elements);
    }

    private static Element element(CollectionKind kind, int write, int number) {
        return kind.hasValues() ? new Element("e" + number, "" + write) : new Element(number + "of" + write, "");
    }

    private Exchange recorded(
            int client,
            CollectionKind kind,
            NamedElements.Operation operation,
            Function<Reply, NamedElements.Result> result,
            String... words) {
        return requests.recorded(history, client, kind.key(), operation, result, words);
    }
}
