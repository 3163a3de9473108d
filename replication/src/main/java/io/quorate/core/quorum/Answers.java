package io.quorate.core.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Answers the questions of other replicas from this node's copy.
///
/// @param open the rows that are on their way to other replicas; the caller keeps the list current
record Answers(Site site, Ranges ranges, List<Spread> open) {
    private static final String CHANGED = "the replica set has changed";
    private static final String UNKNOWN = "the change of the replica set is not known here yet";
    /// Time between two looks at writes that are under way.
    private static final long LOOK_NANOS = 5_000_000;

    /// @param then takes the answer, unless this copy refuses to work
    void answer(Question question, Consumer<Reply> then) {
        if (question.version() < site.seats().version()) {
            then.accept(new Reply.Refused(CHANGED));
            return;
        }
        if (site.isUninformed() && !(question.ask() instanceof Ask.Version)) {
            then.accept(new Reply.Refused("the replica is new"));
            return;
        }
        switch (question.ask()) {
            case Ask.Store(Reason reason, Rowset rows) ->
                store(rows, then, cells -> new Reply.Done(site.rows.merge(cells, rows, reason)));
            case Ask.Change(var others, long digest, Rowset rows) ->
                store(rows, then, cells -> change(cells, others, digest, rows));
            case Ask.Read read -> read(read, then);
            case Ask.Rows(var rows) ->
                run(
                        cells -> Rowset.read(cells, rows),
                        then,
                        read -> new Reply.Found(read.rows(), read.found(rows).end()));
            case Ask.Few(var rows, long digest) ->
                run(cells -> Rowset.read(cells, rows), then, read -> {
                    boolean isSame = read.rows().digest() == digest;
                    return isSame
                            ? new Reply.Same()
                            : new Reply.Found(read.rows(), read.found(rows).end());
                });
            case Ask.Has(RowKey row, Stamp stamp) -> has(row, stamp, then);
            case Ask.Compare(long digest) -> compare(digest, then);
            case Ask.Look(RowKey from, RowKey to) -> ranges.describe(from, to, then);
            case Ask.Version _ -> version(question.version(), then);
            case Ask.Floor(long time) -> floor(question, time, then);
            case Ask.Sync(long time, long start) -> {
                if (start == site.self.start()) {
                    site.rows.sync(() -> mark(
                            question,
                            marks -> marks.withClean(time),
                            then,
                            () -> site.rows.sync(() -> then.accept(done()))));
                } else {
                    then.accept(new Reply.Refused("the process has ended"));
                }
            }
            case Ask.Now _ ->
                afterWrites(
                        open,
                        () -> then.accept(new Reply.Time(site.stamps.next().time())));
            case Ask.Closed(long time) -> {
                site.closed(time);
                then.accept(done());
            }
            case Ask.Forget(long stable) ->
                mark(question, marks -> marks.withStable(stable), then, () -> {
                    site.pruning.begin(stable);
                    then.accept(done());
                });
        }
    }

    /// Changes the marks of this copy, unless the replica sets have changed since the question came: a new replica may
    /// have learned the marks as they were before.
    private void mark(Question question, UnaryOperator<Marks> change, Consumer<Reply> refused, Runnable then) {
        site.rows.whenDurable(
                cells -> {
                    boolean isCurrent = question.version() >= site.seats().version();
                    if (isCurrent) cells.put(change.apply(cells.marks()));
                    return isCurrent;
                },
                isCurrent -> {
                    if (isCurrent) then.run();
                    else refused.accept(new Reply.Refused(CHANGED));
                },
                why -> refused.accept(new Reply.Refused(why)));
    }

    private void afterWrites(List<Spread> writes, Runnable then) {
        List<Spread> left = writes.stream().filter(write -> !write.isDone()).toList();
        if (left.isEmpty()) then.run();
        else site.env.schedule(LOOK_NANOS, () -> afterWrites(left, then));
    }

    private void compare(long digest, Consumer<Reply> then) {
        if (site.env.fillPace().isWaiting()) {
            then.accept(new Reply.Refused("the replica is being filled at its own pace"));
            return;
        }
        Leaves leaves = site.rows.leaves();
        if (leaves.countedTo() != null) {
            then.accept(new Reply.Refused("rows are still being counted"));
            return;
        }
        Copy.Step<Reply> step = cells -> {
            Marks marks = cells.marks();
            return leaves.sum() == digest ? new Reply.Equal(marks) : new Reply.Sums(leaves.digests(), marks);
        };
        run(step, then, reply -> reply);
    }

    private static Reply done() {
        return new Reply.Done(Optional.empty());
    }

    private <T> void run(Copy.Step<T> step, Consumer<Reply> then, Function<T, Reply> reply) {
        site.rows.whenDurable(
                step, result -> then.accept(reply.apply(result)), why -> then.accept(new Reply.Refused(why)));
    }

    /// @param step merges the rows
    private void store(Rowset rows, Consumer<Reply> then, Copy.Step<Reply> step) {
        if (site.rules.hold(Rule.CLOCK_FOLLOWS_OTHERS)) {
            for (Cell cell : rows.cells().values())
                site.stamps.follow(cell.newest().time());
        }
        this.<Reply>run(
                cells ->
                        site.rows.isOutdated(cells, rows) ? new Reply.Refused("the rows are outdated") : step.on(cells),
                then,
                reply -> reply);
    }

    private Reply change(Copy.Cells cells, List<RowKey> others, long digest, Rowset rows) {
        List<RowKey> all = new ArrayList<>(rows.cells().keySet());
        all.addAll(others);
        cells.require(all);
        boolean isSame = Rowset.digest(cells, all) == digest || !site.rules.hold(Rule.RESULT_COUNTS_ALL);
        Reply reply = isSame
                ? new Reply.Same()
                : new Reply.Found(
                        Rowset.read(cells, List.copyOf(new TreeSet<>(all))).rows(), Optional.empty());
        site.rows.merge(cells, rows, Reason.WRITE);
        return reply;
    }

    private void read(Ask.Read read, Consumer<Reply> then) {
        Copy.Step<Reply.Found> step = cells -> {
            Found part = cells.part(read.from(), read.to(), read.rowsMax());
            return new Reply.Found(new Rowset(part.rows(), cells.marks().clean()), part.end());
        };
        run(step, then, found -> found.rows().digest() == read.digest() ? new Reply.Same() : found);
    }

    /// Answers at once: the row is shown to nobody, so it need not be durable.
    private void has(RowKey row, Stamp stamp, Consumer<Reply> then) {
        site.rows.whenApplied(
                cells -> {
                    Cell known = cells.get(row);
                    return known != null && known.newest().compareTo(stamp) >= 0;
                },
                isThere -> then.accept(new Reply.Has(isThere)),
                _ -> {});
    }

    private void version(long asked, Consumer<Reply> then) {
        if (site.seats().version() < asked) {
            then.accept(new Reply.Refused(UNKNOWN));
            return;
        }
        Copy.Step<Marks> step = cells -> {
            Marks marks = cells.marks();
            if (marks.version() < asked) cells.put(refusingOlder(marks, asked));
            return marks;
        };
        run(step, then, Reply.Known::new);
    }

    /// The marks of a copy that from now on refuses requests with older versions of the replica sets. It does so
    /// after a restart, too: the metadata that a process finds may be older.
    private Marks refusingOlder(Marks marks, long version) {
        return site.rules.hold(Rule.REFUSAL_OUTLIVES_PROCESS) ? marks.withVersion(version) : marks;
    }

    private void floor(Question question, long time, Consumer<Reply> then) {
        Optional<String> whyNot = site.env.whyNoTime();
        if (whyNot.isPresent()) {
            then.accept(new Reply.Refused(whyNot.get()));
            return;
        }
        if (site.rules.hold(Rule.CLOCK_FOLLOWS_OTHERS) && !site.stamps.follow(time) && time > site.stamps.now()) {
            then.accept(new Reply.Refused("its clock is too far behind that of another replica"));
            return;
        }
        // Else a node that has left could still stamp writes below that time, and this copy would take them.
        if (site.seats().version() < question.version()) {
            then.accept(new Reply.Refused(UNKNOWN));
            return;
        }
        mark(
                question,
                marks -> refusingOlder(marks, question.version()).withFloor(time),
                then,
                () -> then.accept(new Reply.Promised(site.self.start())));
    }
}
