package io.quorate.core.leaderless;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.time.HybridTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A request in progress.
final class Request {
    /// Rows that are read at the same time, each by a question of its own.
    private static final int READS_MAX = 64;
    /// Most rows that one question names.
    private static final int ROWS_MAX = 1_000;
    /// Size at which a question is full; the last row may be longer.
    private static final long QUESTION_BYTES = 1 << 20;

    final Command command;
    /// The name first; not to be changed.
    final byte[][] arguments;

    final LeaderlessCommands.Terms terms;
    final Coordinator at;
    /// Seed of the request's random numbers.
    final long seed;

    private final Consumer<Reply> then;
    private boolean hasWritten;

    Request(
            Command command,
            byte[][] arguments,
            LeaderlessCommands.Terms terms,
            Coordinator at,
            long seed,
            Consumer<Reply> then) {
        this.command = command;
        this.arguments = arguments;
        this.terms = terms;
        this.at = at;
        this.seed = seed;
        this.then = then;
    }

    Way way() {
        return command.leaderless().way();
    }

    /// The type of the collection that the command is about.
    int type() {
        return command.leaderless().type();
    }

    /// The elements that the arguments name.
    List<byte[]> elements() {
        return command.leaderless()
                .elements()
                .in(arguments, command.leaderless().options());
    }

    boolean hasOption(String word) {
        return command.leaderless().options().has(arguments, word);
    }

    /// The first option that makes the write depend on what its key holds; null if there is none.
    @Nullable
    String condition() {
        return command.leaderless().options().conditionIn(arguments);
    }

    /// Refuses a valid request that has a [#condition], because replicas may decide differently about it.
    void refuseConditions() {
        String word = condition();
        if (word == null) return;
        throw new Refusal("ERR " + command.name().toUpperCase(Locale.ROOT) + " with " + word + " "
                + Reason.NEWEST.text() + ": use a table with replication=log");
    }

    /// Milliseconds since 1970.
    long nowMillis() {
        return HybridTime.millis(at.now());
    }

    void answer(Reply reply) {
        then.accept(reply);
    }

    /// Runs a part of the request. If it ends with an error, that is the reply.
    void guard(Runnable part) {
        try {
            part.run();
        } catch (Refusal refused) {
            answer(refused.reply());
        } catch (TooLargeException limit) {
            answer(tooLarge(limit));
        }
    }

    /// Carries out a step on the own copy, whose result is the reply, and waits for `w` replicas.
    void write(Copy.Step<Reply> step) {
        write(step, this::answer);
    }

    /// As above, for a step that is not the last one.
    <T> void write(Copy.Step<T> step, Consumer<T> next) {
        at.write(step, terms.w(), new OrFail<>(next));
    }

    /// As [#write], for a write that merges with anything, and whose result depends on some rows. Instead of reading
    /// them from `r` replicas before, it has them compared on the way.
    ///
    /// @param step changes these rows alone
    /// @param next takes the result if the replicas had the same rows, or nothing was written
    /// @param differing takes it if they had others, beside these: the write is done, and the result may be wrong
    <T> void change(
            SortedSet<RowKey> rows,
            Copy.Step<T> step,
            Consumer<T> next,
            BiConsumer<T, SortedMap<RowKey, Cell>> differing) {
        at.change(rows, step, Math.max(terms.r(), terms.w()), new OrFail<>(next) {
            @Override
            public void differs(T result, SortedMap<RowKey, Cell> had, SortedSet<NodeId> replicas) {
                hasWritten();
                guard(() -> differing.accept(result, had));
            }
        });
    }

    /// Notes that a part of the request is done: from now on a failure is uncertain.
    void hasWritten() {
        hasWritten = true;
    }

    /// Reads ranges from `r` replicas into the own copy. Does nothing if the own copy suffices.
    void refresh(List<Range> ranges, Runnable next) {
        if (terms.r() <= 1) next.run();
        else read(ranges, _ -> next.run());
    }

    void read(Range range, Consumer<Found> next) {
        at.read(range.from(), range.to(), range.rowsMax(), terms.r(), new OrFail<>(next));
    }

    /// Reads ranges from `r` replicas.
    ///
    /// @param next takes what was found in each range
    void read(List<Range> ranges, Consumer<List<Found>> next) {
        if (ranges.isEmpty()) next.accept(List.of());
        else new Reading(ranges, next).readNext();
    }

    /// Reads some rows from `r` replicas into the own copy. Does nothing if the own copy suffices.
    void refreshRows(SortedSet<RowKey> rows, Runnable next) {
        if (terms.r() <= 1) next.run();
        else readRows(rows, _ -> next.run());
    }

    /// Reads some rows from `r` replicas.
    ///
    /// @param next takes those that are there
    void readRows(SortedSet<RowKey> rows, Consumer<SortedMap<RowKey, Cell>> next) {
        if (rows.isEmpty()) next.accept(Collections.emptySortedMap());
        else readRows(List.copyOf(rows), ROWS_MAX, new TreeMap<>(), next);
    }

    /// @param read the rows that earlier questions have found
    /// @param countMax most rows of the next question
    private void readRows(
            List<RowKey> rows, int countMax, SortedMap<RowKey, Cell> read, Consumer<SortedMap<RowKey, Cell>> next) {
        List<RowKey> some = firstOf(rows, countMax);
        at.read(some, terms.r(), new OrFail<>(found -> {
            if (read.isEmpty() && some.size() == rows.size() && found.end().isEmpty()) {
                next.accept(found.rows());
                return;
            }
            read.putAll(found.rows());
            int count = found.end().map(some::indexOf).orElse(some.size());
            // If the rows are large, each question reads some in vain.
            int fitting = found.end().isEmpty() ? ROWS_MAX : 2 * count;
            if (count == rows.size()) next.accept(read);
            else at.later(() -> readRows(rows.subList(count, rows.size()), fitting, read, next));
        }));
    }

    /// As many rows as a question may name, at least one.
    private static List<RowKey> firstOf(List<RowKey> rows, int countMax) {
        int count = 0;
        long bytes = 0;
        while (count < Math.min(rows.size(), countMax) && bytes < QUESTION_BYTES) {
            bytes += rows.get(count++).bytes().length;
        }
        return rows.subList(0, count);
    }

    /// Reads many ranges, some at the same time.
    private final class Reading {
        private final List<Range> ranges;
        private final Consumer<List<Found>> next;
        private final Found[] found;
        private int begunCount;
        private int doneCount;
        private boolean isBeginning;
        private boolean hasFailed;

        Reading(List<Range> ranges, Consumer<List<Found>> next) {
            this.ranges = ranges;
            this.next = next;
            found = new Found[ranges.size()];
        }

        /// Begins as many reads as may be under way. Some are done before they return.
        void readNext() {
            if (isBeginning) return;
            isBeginning = true;
            while (begunCount < found.length && begunCount - doneCount < READS_MAX && !hasFailed) begin(begunCount++);
            isBeginning = false;
            if (doneCount == found.length) guard(() -> next.accept(Arrays.asList(found)));
        }

        private void begin(int index) {
            Range range = ranges.get(index);
            at.read(range.from(), range.to(), range.rowsMax(), terms.r(), new OrFail<>(read -> add(index, read)) {
                @Override
                void fail(Reply error) {
                    if (!hasFailed) answer(error);
                    hasFailed = true;
                }
            });
        }

        private void add(int index, Found read) {
            found[index] = read;
            doneCount++;
            if (!hasFailed) readNext();
        }
    }

    /// Hands on a result, or answers the request with an error.
    class OrFail<T> implements Answer<T> {
        private final Consumer<T> result;

        OrFail(Consumer<T> result) {
            this.result = result;
        }

        void fail(Reply error) {
            answer(error);
        }

        @Override
        public void done(T found, SortedSet<NodeId> replicas) {
            guard(() -> result.accept(found));
        }

        @Override
        public void uncertain(String why) {
            fail(Reply.error("UNCERTAIN the write may or may not be applied: " + why));
        }

        @Override
        public void refused(String why) {
            fail(Reply.error((hasWritten ? "UNCERTAIN only a part is done: " : "TRYAGAIN nothing was done: ") + why));
        }
    }

    /// The error for a command that reads or writes too much.
    Reply tooLarge(TooLargeException limit) {
        return Reply.error(Errors.tooLarge(command.name(), String.valueOf(limit.getMessage())));
    }
}
