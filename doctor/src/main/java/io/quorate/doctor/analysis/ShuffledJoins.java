package io.quorate.doctor.analysis;

import static io.quorate.doctor.analysis.Figures.bytes;

import io.quorate.doctor.eventlog.Operator;
import io.quorate.doctor.eventlog.Run;
import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds joins that shuffled a large side, although the other side was small enough to send to every executor.
final class ShuffledJoins {
    /// Most bytes in memory of a side to broadcast: a tenth of the default heap of a driver or an executor.
    private static final long SMALL_BYTES_MAX = 100_000_000;
    /// Least bytes of a shuffle that is worth avoiding.
    private static final long SHUFFLE_BYTES_MIN = 1_000_000;
    /// Factor by which the large side must exceed the small one.
    private static final int EXCESS_MIN = 4;

    private static final Pattern TYPE = Pattern.compile("\\], (Inner|Cross|Left|Right|Full|Existence)");
    /// Operators that pass the rows of an exchange on unchanged.
    private static final Pattern PASSING = Pattern.compile("Sort|InputAdapter|WholeStageCodegen.*|AQEShuffleRead"
            + "|CustomShuffleReader|(Shuffle|Broadcast)QueryStage|BroadcastExchange|ReusedExchange");

    private static final Pattern REDUCING = Pattern.compile("HashAggregate|SortAggregate|Filter|Project");

    private final Run run;
    private final List<Finding> found = new ArrayList<>();

    private ShuffledJoins(Run run) {
        this.run = run;
    }

    static List<Finding> of(Run run) {
        var joins = new ShuffledJoins(run);
        for (Run.Query query : run.queries()) joins.search(query, query.plan());
        joins.searchRdds();
        return joins.found;
    }

    private void search(Run.Query query, Operator operator) {
        for (Operator child : operator.children()) search(query, child);
        Matcher type = TYPE.matcher(operator.text());
        if (operator.children().size() != 2 || !type.find()) return;
        Operator left = operator.children().getFirst();
        Operator right = operator.children().getLast();
        // A join can broadcast only a side whose rows without a partner are dropped.
        String kept = type.group(1);
        boolean isInner = kept.equals("Inner") || kept.equals("Cross");
        if (isInner || kept.equals("Right")) judge(query, operator, below(left, true), below(right, false), "left");
        if (isInner || kept.equals("Left") || kept.equals("Existence")) {
            judge(query, operator, below(right, true), below(left, false), "right");
        }
    }

    /// The operator that feeds a side of a join.
    ///
    /// @param isSmall whether to pass operators that reduce rows, too: their input bounds the side's size, but a
    ///     broadcast would not save its shuffle
    private static Operator below(Operator side, boolean isSmall) {
        Operator at = side;
        while (at.children().size() == 1) {
            boolean isReducing = isSmall && REDUCING.matcher(at.name()).matches();
            if (!isReducing && !PASSING.matcher(at.name()).matches()) break;
            at = at.children().getFirst();
        }
        return at;
    }

    private void judge(Run.Query query, Operator join, Operator small, Operator large, String side) {
        if (!small.name().equals("Exchange") || !large.name().equals("Exchange")) return;
        // Spark before 3.0 reports only the size in memory.
        long moved = large.shuffleBytes() > 0 ? large.shuffleBytes() : large.memoryBytes();
        if (!isWorthwhile(small.memoryBytes(), large.memoryBytes(), moved)) return;
        String late = join.name().startsWith("Broadcast") ? " Spark changed to a broadcast only after that." : "";
        found.add(new Finding(
                Finding.Kind.SHUFFLED_JOIN,
                moved,
                "A join in query " + query.id() + " (" + query.name() + ") shuffled " + bytes(moved)
                        + " of its large side, although the " + side + " side has at most " + bytes(small.memoryBytes())
                        + " in memory." + late,
                "Wrap the " + side + " side in broadcast(), use the hint BROADCAST, or raise"
                        + " spark.sql.autoBroadcastJoinThreshold. The large side is then not shuffled."));
    }

    /// @param smallBytes 0 if the size is unknown
    private boolean isWorthwhile(long smallBytes, long largeBytes, long movedBytes) {
        return smallBytes > 0
                && smallBytes <= SMALL_BYTES_MAX
                && largeBytes / Math.max(EXCESS_MIN, run.executors()) >= smallBytes
                && movedBytes >= SHUFFLE_BYTES_MIN;
    }

    /// Joins of RDDs have no plan: their sides are the two stages in front.
    private void searchRdds() {
        Map<Integer, Long> written = new HashMap<>();
        for (Stage stage : run.stages()) written.merge(stage.id(), stage.sum(Task::shuffleBytesWritten), Math::max);
        for (Stage stage : run.stages()) {
            boolean isJoin = stage.has("\"join\"") || stage.has("leftOuterJoin") || stage.has("rightOuterJoin");
            if (!isJoin || !stage.has("CoGroupedRDD") || stage.parents().size() != 2) continue;
            long one = written.getOrDefault(stage.parents().getFirst(), 0L);
            long other = written.getOrDefault(stage.parents().getLast(), 0L);
            long small = Math.min(one, other);
            long large = Math.max(one, other);
            // Objects in memory take several times the bytes of a compressed shuffle.
            if (small > SMALL_BYTES_MAX / 10 || !isWorthwhile(small, large, large)) continue;
            found.add(new Finding(
                    Finding.Kind.SHUFFLED_JOIN,
                    large,
                    "A join of RDDs in " + stage.label() + " shuffled " + bytes(large) + " of one side, and only "
                            + bytes(small) + " of the other.",
                    "Unless the join must keep the small side's rows without a partner: collect that side as a map,"
                            + " broadcast it, and look the keys up."));
        }
    }
}
