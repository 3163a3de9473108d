package io.quorate.core.command.table;

import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.READONLY;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.HalfWay;
import io.quorate.core.lateness.Delays;
import io.quorate.core.lateness.Tally;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/// `LATENESS table [field]`: how much later than their events the rows of a table have arrived.
///
/// The table is read in pieces ([LatenessPiece]), whose tallies are added up. The result is no snapshot: each row that
/// exists from the beginning to the end counts once, as it was when its piece was read.
public final class Lateness {
    /// The command's name in the command table.
    public static final String NAME = "lateness";

    /// Most days in a reply: 27 years. More are usually the sign of a field that holds no times.
    private static final int DAYS_MAX = 10_000;
    /// Partitions that are asked at the same time. One node may lead them all, and reads their pieces in one turn.
    private static final int PARTS_MAX = 4;

    private Lateness() {}

    /// The command, for the command table of a node.
    public static Command command(CommandLimits limits) {
        return Command.named(NAME)
                .arity(-2)
                .flags(READONLY, NOSCRIPT, NO_MULTI)
                .tips("nondeterministic_output")
                .apart((arguments, layout, _) -> new OverPartitions(firstPiece(arguments), layout))
                .group("tables")
                .since("0.1.0")
                .complexity("O(N) where N is the number of keys in the table's partitions, and of its streams' entries")
                .summary("Returns how much later than their events the rows of a table were last written, in all and by"
                        + " the day of the event, with a digest of each day. The event's time is in the field, or else"
                        + " in the id of a stream's entry.")
                .syntax("table [field]")
                .reach(Reach.tableAt(1, Reach.Need.READ))
                .examples("%table time")
                .leaderless(Way.LATENESS)
                .does(execution -> run(execution, limits));
    }

    /// The bytes with which all keys of a table begin.
    public static byte[] prefixOf(String table) {
        return (table + ':').getBytes(StandardCharsets.ISO_8859_1);
    }

    /// The error for a name that no table has.
    public static String noTable(String table) {
        return "ERR there is no table '" + table + "': TABLE LIST lists all tables";
    }

    private static Reply run(Execution execution, CommandLimits limits) {
        if (!execution.caller().isNode()) return new InTurns(firstPiece(execution.arguments()), limits).run(execution);
        return read(execution, LatenessPiece.of(execution.arguments()), limits).reply();
    }

    private static LatenessPiece firstPiece(byte[][] arguments) {
        if (arguments.length > 3) throw new Refusal(Errors.wrongArity(NAME));
        String table = Errors.quoted(arguments[1]);
        if (table.equals(TableName.DEFAULT)) {
            throw new Refusal("ERR table 'default' keeps no times of arrival: give the rows a table of their own with"
                    + " TABLE CREATE");
        }
        return LatenessPiece.first(table, arguments.length == 3 ? Optional.of(arguments[2]) : Optional.empty());
    }

    private static LatenessPiece.Result read(Execution execution, LatenessPiece piece, CommandLimits limits) {
        Refusal.ifPresent(execution.caller().whyNoArrivals(piece.table(), execution.partition()));
        return new RowLateness(execution, piece, limits.rowsPerTurnMax()).read();
    }

    /// The walk on a single node.
    private static final class InTurns implements Continuation {
        private final CommandLimits limits;
        private final Tally tally = new Tally();
        /// Empty behind the last piece.
        private Optional<LatenessPiece> next;

        InTurns(LatenessPiece first, CommandLimits limits) {
            this.limits = limits;
            next = Optional.of(first);
        }

        @Override
        public Reply run(Execution execution) {
            execution.transaction().seeAll(); // the reply depends on all that earlier pieces have read
            requireFewDays(tally);
            if (next.isEmpty()) return replyTo(tally);
            LatenessPiece piece = next.get();
            LatenessPiece.Result result = read(execution, piece, limits);
            execution.effect(() -> {
                tally.add(result.tally());
                next = result.next().map(piece::from);
            });
            return new Reply.Continued(this);
        }

        @Override
        public boolean isExclusive() {
            return false;
        }

        @Override
        public void wrote(WriteSet writeSet) {}
    }

    /// The walk in a cluster.
    private static final class OverPartitions implements Course {
        private record Place(int partition, LatenessPiece piece) {}

        private final Tally tally = new Tally();
        /// The next piece of each partition that is not done. The first ones are those that were asked last.
        private final ArrayDeque<Place> places = new ArrayDeque<>();

        OverPartitions(LatenessPiece first, Layout layout) {
            for (Layout.Area area : layout.areasOfArrivals(first.table())) {
                places.add(new Place(area.partition(), first));
            }
        }

        @Override
        public Pace pace() {
            return Pace.ROUNDS;
        }

        @Override
        public Step next(List<Reply> replies) {
            List<Reply> errors = HalfWay.firstError(replies);
            if (!errors.isEmpty()) return new Step.Answer(errors.getFirst());
            for (Reply reply : replies) {
                Place asked = places.remove();
                LatenessPiece.Result result = LatenessPiece.Result.of(reply);
                tally.add(result.tally());
                result.next()
                        .ifPresent(at -> places.add(
                                new Place(asked.partition(), asked.piece().from(at))));
            }
            requireFewDays(tally);
            if (places.isEmpty()) return new Step.Answer(replyTo(tally));
            return new Step.Ask(places.stream()
                    .limit(PARTS_MAX)
                    .map(place -> new Part(place.partition(), place.piece().request()))
                    .toList());
        }
    }

    private static void requireFewDays(Tally tally) {
        if (tally.dayCount() <= DAYS_MAX) return;
        throw new Refusal("ERR the events lie in more than " + DAYS_MAX + " different days: name the field that holds"
                + " their time");
    }

    private static Reply replyTo(Tally tally) {
        Delays delays = tally.delays();
        List<Reply> days = tally.days().stream().map(Lateness::replyTo).toList();
        return withFigures(new NamedValues(), tally.rowCount(), delays)
                .with("without-event-time", tally.withoutEventCount())
                .with("without-arrival", tally.rowCount() - tally.withoutEventCount() - delays.count())
                .with("days", Reply.array(days))
                .reply();
    }

    private static Reply replyTo(Tally.Day day) {
        return withFigures(new NamedValues().with("day", day.date()), day.rowCount(), day.delays())
                .with("last-arrival-ms", day.lastArrivalMillis())
                .with("digest", day.digest())
                .reply();
    }

    private static NamedValues withFigures(NamedValues values, long rowCount, Delays delays) {
        return values.with("rows", rowCount)
                .with("p50-ms", delays.percentileMillis(50))
                .with("p99-ms", delays.percentileMillis(99))
                .with("max-ms", delays.maxMillis());
    }
}
