package io.quorate.core.leaderless;

import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Dotted;
import io.quorate.core.store.Head;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Commands that need whole collections at once, such as `SINTER` and `DUMP`, where values merge by type.
///
/// The collections are read into memory, and the command runs there as on a table with leaders.
record Together(Trial trial) {
    /// Memory of an element besides its bytes.
    private static final long ELEMENT_BYTES = 400;

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.COMBINE, this::combine);
        bodies.put(Way.DESCRIBE, request -> run(request, List.of()));
    }

    /// A collection in memory.
    private record Read(byte[] key, int type, List<Element> elements) {}

    /// Commands about sorted sets also take sets.
    private void combine(Request request) {
        run(request, request.type() == Head.SET ? List.of(Head.SET) : List.of(request.type(), Head.SET));
    }

    /// @param types that the command takes, the best first; none for all
    private void run(Request request, List<Integer> types) {
        trial.checked(request);
        MergedKeys.exactStates(request, states -> {
            List<KeyState> rest = new ArrayList<>(states.values());
            next(request, types, states, rest, new ArrayList<>(), new long[1]);
        });
    }

    private void next(
            Request request,
            List<Integer> types,
            SortedMap<byte[], KeyState> states,
            List<KeyState> rest,
            List<Read> read,
            long[] bytes) {
        if (rest.isEmpty()) {
            answer(request, states, read);
            return;
        }
        KeyState state = rest.removeLast();
        Map<Integer, List<Element>> found = new TreeMap<>();
        boolean isString = types.isEmpty() && state.type() == Head.STRING;
        KeyRows key = state.rows();
        Walk.over(
                request,
                key.start(isString ? Head.SORTED_SET + 1 : Head.HASH),
                key.end(),
                rows -> {
                    rows.forEach((row, cell) -> {
                        int type = key.typeOf(row);
                        boolean isWanted = types.isEmpty() ? type == state.type() : types.contains(type);
                        if (!isWanted || !KeyState.isThere(cell, state.deadline(), request.at.now())) return;
                        if (!(cell instanceof Dotted dotted)) return;
                        var element = new Element(key.nameOf(row), dotted);
                        bytes[0] += element.bytes() + ELEMENT_BYTES;
                        found.computeIfAbsent(type, _ -> new ArrayList<>()).add(element);
                    });
                    trial.requireReadable(bytes[0]);
                    return true;
                },
                () -> {
                    if (!found.isEmpty()) {
                        int type = types.stream()
                                .filter(found::containsKey)
                                .findFirst()
                                .orElse(state.type());
                        read.add(new Read(key.key, type, found.getOrDefault(type, List.of())));
                    }
                    next(request, types, states, rest, read, bytes);
                });
    }

    private void answer(Request request, SortedMap<byte[], KeyState> states, List<Read> read) {
        long now = request.at.now();
        Reply reply = trial.run(
                        request,
                        now,
                        key -> {
                            boolean isRead = read.stream().anyMatch(each -> Arrays.equals(each.key(), key));
                            KeyState state = states.get(key);
                            return isRead || state == null ? null : state.head(now);
                        },
                        transaction -> {
                            for (Read each : read) {
                                Element.write(transaction, each.key(), each.type(), each.elements());
                            }
                        })
                .reply();
        request.answer(reply);
    }
}
