package io.quorate.core.leaderless;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Context;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.LimitException;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Strings of which concurrent ones are kept, until a client replaces them with one.
final class Siblings implements OneCell {
    private static final String SIBLINGS = "siblings";
    private static final String RESOLVE = "resolve";

    /// The commands that only tables with siblings have.
    static List<Command> commands() {
        return List.of(
                Command.named(SIBLINGS)
                        .arity(2)
                        .flags(Command.Flag.READONLY, Command.Flag.FAST)
                        .keys(KeyRange.one(1, KeyRange.Use.RO, KeyRange.Use.ACCESS))
                        .group("tables")
                        .since("0.1.0")
                        .summary("Returns all concurrent values of a key, after a context that names them.")
                        .syntax("key")
                        .examples("%string")
                        .leaderless(Way.SIBLINGS)
                        .does(_ -> Reply.error(needsSiblings(SIBLINGS))),
                Command.named(RESOLVE)
                        .arity(4)
                        .flags(Command.Flag.WRITE, Command.Flag.DENYOOM, Command.Flag.FAST)
                        .keys(KeyRange.one(1, KeyRange.Use.RW, KeyRange.Use.UPDATE))
                        .group("tables")
                        .since("0.1.0")
                        .summary("Replaces the concurrent values that a context names with one value.")
                        .syntax("key context value")
                        .examples("%string %token %value")
                        .leaderless(Way.RESOLVE)
                        .does(_ -> Reply.error(needsSiblings(RESOLVE))));
    }

    /// The error on tables where a key has one value.
    static String needsSiblings(String name) {
        return "ERR '" + name + "' needs a table with conflict=siblings: here a key has one value";
    }

    /// The error for a command that needs one value.
    static String conflict(byte[] key, int count) {
        return "CONFLICT '" + Errors.quoted(key) + "' has " + count
                + " concurrent values: read them with SIBLINGS, and replace them with RESOLVE";
    }

    /// A string, unless its deadline has passed.
    static Optional<Head> unlessPast(byte[] value, long deadlineMillis, long nowMillis) {
        if (deadlineMillis == 0) return Optional.of(Head.string(value));
        return deadlineMillis < nowMillis ? Optional.empty() : Optional.of(Head.string(value, deadlineMillis));
    }

    @Override
    public List<Head> values(@Nullable Cell cell, long time) {
        List<Head> values = new ArrayList<>(1);
        if (!(cell instanceof Dotted dotted)) return values;
        for (Dotted.Value live : dotted.live()) {
            unlessPast(live.value(), live.deadlineMillis(), HybridTime.millis(time))
                    .ifPresent(values::add);
        }
        return values;
    }

    @Override
    public boolean replacesWhatWasRead() {
        return true;
    }

    @Override
    public void set(Edits edits, Copy.Cells cells, RowKey row, byte[] value, long deadlineMillis) {
        edits.put(cells, row, value, deadlineMillis);
    }

    @Override
    public void delete(Edits edits, Copy.Cells cells, RowKey row) {
        edits.remove(cells, row);
    }

    @Override
    public void expire(Edits edits, Copy.Cells cells, RowKey row, long deadlineMillis) {
        if (!(cells.get(row) instanceof Dotted known)) return;
        known.value().ifPresent(value -> edits.put(cells, row, value, deadlineMillis));
    }

    // ---- Commands ----

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.SIBLINGS, this::show);
        bodies.put(Way.RESOLVE, this::resolve);
    }

    /// `SIBLINGS key`.
    private void show(Request request) {
        RowKey row = WholeValues.rowOf(request.arguments[1]);
        request.readRows(new TreeSet<>(List.of(row)), cells -> {
            Dotted known = cells.get(row) instanceof Dotted dotted ? dotted : Dotted.EMPTY;
            List<Reply> values = new ArrayList<>();
            for (Head value : values(known, request.at.now())) values.add(Reply.bulk(value.value()));
            request.answer(Reply.array(List.of(Reply.bulk(known.context().encode()), Reply.array(values))));
        });
    }

    /// `RESOLVE key context value`.
    private void resolve(Request request) {
        Context seen = context(request.arguments[2]);
        RowKey row = WholeValues.rowOf(request.arguments[1]);
        request.write(
                cells -> {
                    try {
                        request.at.edits().replace(cells, row, request.arguments[3], 0, seen);
                        return Optional.<LimitException>empty();
                    } catch (LimitException limit) {
                        return Optional.of(limit);
                    }
                },
                limit -> {
                    if (limit.isPresent()) request.at.siblingRefused();
                    request.answer(limit.map(its -> Reply.error("ERR " + its.getMessage()))
                            .orElse(Reply.OK));
                });
    }

    private static Context context(byte[] text) {
        try {
            return Context.decode(text);
        } catch (MalformedException malformed) {
            throw new Refusal("ERR the context is not one that SIBLINGS has returned");
        }
    }
}
