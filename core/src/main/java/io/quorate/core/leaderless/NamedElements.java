package io.quorate.core.leaderless;

import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.Copy;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Commands that name elements of a hash, set or sorted set where values merge by type. Each element has a row of its
/// own, and these commands read and write the rows of the named ones alone.
record NamedElements(Trial trial, Witnesses witnesses) {
    /// More than one, because elements may be removed.
    private static final int FIRST_ROWS = 8;
    /// Most members that are added without a look at other replicas before.
    private static final int AT_ONCE_MAX = 64;
    /// Most bytes of their names. Replicas that have other members answer with all of them.
    private static final int AT_ONCE_BYTES_MAX = 64 << 10;

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.READ_NAMED, this::read);
        bodies.put(Way.CHANGE_NAMED, this::change);
        bodies.put(Way.ADD_NAMED, this::change);
        bodies.put(Way.INCREMENT_NAMED, this::change);
    }

    /// The rows that show whether a key has elements of a type.
    static Range firstOf(KeyRows key, int type) {
        return new Range(key.start(type), key.start(type + 1), FIRST_ROWS);
    }

    /// The elements in some rows, without those that are removed or past their key's deadline.
    static List<Element> of(Request request, KeyRows key, Deadline deadline, SortedMap<RowKey, Cell> rows) {
        long now = request.at.now();
        List<Element> elements = new ArrayList<>(rows.size());
        rows.forEach((row, cell) -> {
            if (!KeyState.isThere(cell, deadline, now)) return;
            if (cell instanceof Dotted dotted) elements.add(new Element(key.nameOf(row), dotted));
        });
        return elements;
    }

    private static SortedMap<RowKey, byte[]> namesIn(Request request, KeyRows key) {
        SortedMap<RowKey, byte[]> rows = new TreeMap<>();
        for (byte[] name : request.elements()) rows.put(key.element(request.type(), name), name);
        return rows;
    }

    // ---- Reads ----

    private void read(Request request) {
        trial(request, outcome -> request.answer(outcome.reply()));
    }

    /// Runs a request on the elements that it names.
    void trial(Request request, Consumer<Trial.Outcome> next) {
        var key = new KeyRows(request.arguments[1]);
        int type = request.type();
        SortedMap<RowKey, byte[]> names = namesIn(request, key);
        RowKey witness = witnesses.of(key, type);
        SortedSet<RowKey> rows = new TreeSet<>(names.keySet());
        rows.add(key.deadline());
        if (witness != null) rows.add(witness);
        request.readRows(rows, found -> {
            Deadline deadline = Deadline.of(found.get(key.deadline()));
            List<Element> known = new ArrayList<>();
            boolean hasType = false;
            for (Map.Entry<RowKey, Cell> row : found.tailMap(key.string()).entrySet()) {
                if (!KeyState.isThere(row.getValue(), deadline, request.at.now())) continue;
                if (!hasType) witnesses.saw(row.getKey(), row.getValue());
                hasType = true;
                byte[] name = names.get(row.getKey());
                if (name != null && row.getValue() instanceof Dotted cell) known.add(new Element(name, cell));
            }
            if (hasType) next.accept(trial(request, type, null, known));
            else trialOfNone(request, key, type, next);
        });
    }

    /// Runs a request on a key that has none of the named elements, and perhaps another type.
    private void trialOfNone(Request request, KeyRows key, int type, Consumer<Trial.Outcome> next) {
        request.read(List.of(KeyState.range(key), firstOf(key, type)), found -> {
            KeyState state = KeyState.of(key, found.get(0).rows(), request.at.now());
            List<Element> others =
                    of(request, key, state.deadline(), found.get(1).rows());
            for (Element other : others) witnesses.saw(key.element(type, other.name()), other.cell());
            next.accept(trial(request, type, others.isEmpty() ? state : null, List.of()));
        });
    }

    /// Runs a request on some elements of its key.
    ///
    /// @param state of a key that has no elements of this type; null if it has some
    Trial.Outcome trial(Request request, int type, @Nullable KeyState state, List<Element> elements) {
        long now = request.at.now();
        boolean isOther = state != null && state.type() != 0 && state.type() != type;
        return trial.run(
                request,
                now,
                _ -> state != null && isOther ? state.head(now) : null,
                transaction -> Element.write(transaction, request.arguments[1], type, elements));
    }

    // ---- Writes ----

    private void change(Request request) {
        if (request.condition() != null) {
            trial.checked(request);
            request.refuseConditions();
        }
        var change = new Change(request);
        if (change.witness == null) change.begin();
        else if (change.isAtOnce(change.witness)) change.addAtOnce(change.witness);
        else change.beginWithWitness(change.witness);
    }

    /// Members that a command has added.
    ///
    /// @param stamps of the writes
    /// @param before the cells that this copy had of them
    private record Added(Reply reply, Map<RowKey, Stamp> stamps, Map<RowKey, Cell> before) {
        /// The members that neither this copy nor others had, with the stamps of their writes.
        ///
        /// @param had rows of other replicas
        /// @param deadline of the key, as all know it now
        Map<RowKey, Stamp> missing(SortedMap<RowKey, Cell> had, Deadline deadline, long now) {
            Map<RowKey, Stamp> missing = new TreeMap<>(stamps);
            missing.entrySet().removeIf(write -> {
                Cell here = before.get(write.getKey());
                Cell there = had.get(write.getKey());
                if (there == null) return KeyState.isThere(here, deadline, now);
                if (hasWrite(there, write.getValue())) {
                    // The question came twice, and the write has replaced what this copy had.
                    return KeyState.isThere(here, deadline, now) || hasOther(there, write.getValue());
                }
                return KeyState.isThere(here == null ? there : here.merge(there), deadline, now);
            });
            return missing;
        }

        private static boolean hasWrite(Cell cell, Stamp write) {
            return stamps(cell).anyMatch(stamp -> isSameOrLater(stamp, write));
        }

        private static boolean hasOther(Cell cell, Stamp write) {
            return stamps(cell).anyMatch(stamp -> !isSameOrLater(stamp, write));
        }

        private static Stream<Stamp> stamps(Cell cell) {
            return cell instanceof Dotted dotted ? dotted.live().stream().map(Dotted.Value::stamp) : Stream.empty();
        }

        private static boolean isSameOrLater(Stamp stamp, Stamp write) {
            return stamp.writer().equals(write.writer()) && stamp.time() >= write.time();
        }
    }

    /// A command that sets or removes elements, or adds to them.
    private final class Change {
        private final Request request;
        private final KeyRows key;
        private final int type;
        private final SortedMap<RowKey, byte[]> elements;
        private final @Nullable RowKey witness;

        Change(Request request) {
            this.request = request;
            key = new KeyRows(request.arguments[1]);
            type = request.type();
            elements = namesIn(request, key);
            witness = witnesses.of(key, type);
        }

        /// Carries the command out on the named rows alone, if an element that was seen before is still there.
        void beginWithWitness(RowKey seen) {
            SortedSet<RowKey> rows = new TreeSet<>(elements.keySet());
            rows.add(key.deadline());
            rows.add(seen);
            request.refreshRows(
                    rows,
                    () -> request.write(
                            cells -> {
                                cells.require(rows);
                                return hasType(cells.get(key.deadline()), cells.get(seen))
                                        ? Optional.of(on(cells, true))
                                        : Optional.<Reply>empty();
                            },
                            reply -> reply.ifPresentOrElse(request::answer, this::begin)));
        }

        /// True if the command need not read before it writes: a new member merges with whatever others have.
        boolean isAtOnce(RowKey seen) {
            return request.way() == Way.ADD_NAMED
                    && request.terms.r() > 1
                    && elements.size() <= AT_ONCE_MAX
                    && elements.keySet().stream()
                                    .mapToLong(row -> row.bytes().length)
                                    .sum()
                            <= AT_ONCE_BYTES_MAX
                    && !elements.containsKey(seen);
        }

        /// Adds members, while other replicas compare the rows on which the reply depends.
        void addAtOnce(RowKey seen) {
            SortedSet<RowKey> rows = new TreeSet<>(elements.keySet());
            rows.add(key.deadline());
            rows.add(seen);
            request.change(
                    rows,
                    cells -> hasType(cells.get(key.deadline()), cells.get(seen))
                            ? Optional.of(add(cells))
                            : Optional.<Added>empty(),
                    added -> added.ifPresentOrElse(its -> request.answer(its.reply()), this::begin),
                    (added, had) -> count(rows, seen, added.orElseThrow(), had));
        }

        private Added add(Copy.Cells cells) {
            Map<RowKey, Cell> before = new TreeMap<>();
            for (RowKey row : elements.keySet()) {
                Cell cell = cells.get(row);
                if (cell != null) before.put(row, cell);
            }
            Reply reply = on(cells, true);
            Map<RowKey, Stamp> stamps = new TreeMap<>();
            for (RowKey row : elements.keySet()) {
                Cell cell = cells.get(row);
                if (cell != null) stamps.put(row, cell.newest());
            }
            return new Added(reply, stamps, before);
        }

        /// Counts the new members again, because other replicas had other rows. If the key has no set there, the new
        /// ones are taken back, and added by another way.
        private void count(SortedSet<RowKey> rows, RowKey seen, Added added, SortedMap<RowKey, Cell> had) {
            request.readRows(rows, found -> {
                long now = request.at.now();
                Deadline deadline = Deadline.of(found.get(key.deadline()));
                Map<RowKey, Stamp> missing = added.missing(had, deadline, now);
                boolean isSet = isThere(found.get(seen)) || missing.size() < elements.size();
                if (isSet && !deadline.isPast(now)) {
                    request.answer(Reply.integer(missing.size()));
                    return;
                }
                request.write(
                        cells -> {
                            missing.forEach((row, stamp) -> request.at.edits().takeBack(cells, row, stamp));
                            return true;
                        },
                        _ -> begin());
            });
        }

        /// True if the key surely has elements of the type.
        ///
        /// @param seen the cell of an element that was there before
        private boolean hasType(@Nullable Cell deadline, @Nullable Cell seen) {
            return !Deadline.of(deadline).isPast(request.at.now()) && isThere(seen);
        }

        void begin() {
            if (witness != null) witnesses.forget(key, type);
            List<Range> ranges = new ArrayList<>(List.of(KeyState.range(key)));
            for (RowKey row : elements.keySet()) ranges.add(Range.of(row));
            MergedKeys.writeUnexpired(request, key, ranges, cells -> on(cells, false));
        }

        private static boolean isThere(@Nullable Cell cell) {
            return cell != null && !cell.isRemoved();
        }

        /// @param hasType whether the key is known to have elements of the type
        private Reply on(Copy.Cells cells, boolean hasType) {
            List<Element> known = new ArrayList<>();
            elements.forEach((row, name) -> {
                if (cells.get(row) instanceof Dotted cell && isThere(cell)) known.add(new Element(name, cell));
            });
            KeyState other = known.isEmpty() && !hasType ? stateWithout(cells) : null;
            Trial.Outcome outcome = trial(request, type, other, known);
            if (outcome.isError()) return outcome.reply();
            Function<byte[], byte @Nullable []> values = Element.read(outcome.transaction(), key.key, type);
            boolean areCounted = request.way() == Way.INCREMENT_NAMED || request.hasOption("INCR");
            elements.forEach((row, name) -> {
                byte[] value = values.apply(name);
                if (value == null) request.at.edits().remove(cells, row);
                else if (areCounted) MergedKeys.add(request, cells, row, value);
                else request.at.edits().put(cells, row, value, 0);
            });
            return outcome.reply();
        }

        /// The state of a key that has no elements of the type; null if it has some.
        private @Nullable KeyState stateWithout(Copy.Cells cells) {
            long now = request.at.now();
            Range first = KeyState.range(key);
            SortedMap<RowKey, Cell> rows = cells.page(first.from(), first.to(), first.rowsMax());
            Range own = firstOf(key, type);
            if (KeyState.typeOf(key, rows.subMap(own.from(), own.to()), Deadline.NONE, now) != 0) return null;
            boolean isWhole = rows.size() < first.rowsMax();
            if (!isWhole
                    && KeyState.typeOf(key, cells.page(own.from(), own.to(), own.rowsMax()), Deadline.NONE, now) != 0) {
                return null;
            }
            return KeyState.of(key, rows, now);
        }
    }
}
