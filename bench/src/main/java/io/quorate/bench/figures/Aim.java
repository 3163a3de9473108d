package io.quorate.bench.figures;

import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// A target for the first store of a row.
///
/// @param peer the store to compare with; empty if the bound is not relative
/// @param bound for a relative target, times the peer's figure
/// @param isBinding false if a miss is shown, but does not fail the run
public record Aim(Figure figure, Optional<String> peer, Relation relation, double bound, boolean isBinding) {
    /// The figure of a reading that a target is about.
    public enum Figure {
        /// The value of the samples.
        VALUE("", "", Sample::value),
        /// The highest value of the samples.
        LONGEST("longest ", "", Sample::value),
        P99("p99 ", "ms", sample -> sample.p99Micros() / 1e3),
        P999("p99.9 ", "ms", sample -> sample.latency().p999Micros() / 1e3),
        /// Seconds of processor time of all nodes for a million operations.
        CPU("CPU ", "s/M", Sample::cpuSecondsPerMillion);

        private final String label;
        private final String unit;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        final ToDoubleFunction<Sample> ofSample;

        /// @param unit empty for the unit of the reading
        Figure(String label, String unit, ToDoubleFunction<Sample> ofSample) {
            this.label = label;
            this.unit = unit;
            this.ofSample = ofSample;
        }
    }

    /// How the figure has to relate to the bound.
    public enum Relation {
        AT_LEAST,
        AT_MOST,
        BELOW,
        /// See [Estimate#isNoLoss].
        NO_LOSS,
        /// At most the bound. Only a whole interval above it is a miss, and only a whole one below it a
        /// success.
        NOT_CLEARLY_ABOVE
    }

    /// The result of a target, as the table shows it.
    record Verdict(String figure, String target, boolean isMissed) {}

    public static Aim of(Figure figure, Relation relation, double bound) {
        return new Aim(figure, Optional.empty(), relation, bound, true);
    }

    public static Aim atLeast(double value) {
        return of(Figure.VALUE, Relation.AT_LEAST, value);
    }

    public static Aim atMost(double value) {
        return atMost(Figure.VALUE, value);
    }

    public static Aim atMost(Figure figure, double bound) {
        return of(figure, Relation.AT_MOST, bound);
    }

    public static Aim below(double value) {
        return of(Figure.VALUE, Relation.BELOW, value);
    }

    /// At least this many times a peer's operations per second.
    public static Aim rate(String peer, double times) {
        return atLeast(times).times(peer);
    }

    /// No fewer operations per second than another build.
    public static Aim noLoss(String build) {
        return of(Figure.VALUE, Relation.NO_LOSS, Estimate.NO_LOSS).times(build);
    }

    /// The same target, with the bound as a multiple of a peer's figure.
    public Aim times(String store) {
        return new Aim(figure, Optional.of(store), relation, bound, isBinding);
    }

    /// The same target, but a miss does not fail the run.
    public Aim notBinding() {
        return new Aim(figure, peer, relation, bound, false);
    }

    /// @param beside the peer's reading; unused if the bound is not relative
    Verdict judge(Reading own, Reading beside) {
        Estimate measured = peer.isPresent() ? own.over(beside, figure.ofSample) : absolute(own);
        String unit = peer.isPresent() ? "x" : figure.unit.isEmpty() ? own.unit() : figure.unit;
        String shown = peer.isPresent() ? measured.times() : Figures.amount(measured.value(), unit);
        boolean isMeasured = Double.isFinite(measured.value());
        boolean isMet = isMeasured
                && isMetBy(measured)
                && own.errors().isEmpty()
                && beside.errors().isEmpty();
        String word = isMet ? "met" : isBinding ? "MISSED" : "missed";
        if (!isMeasured) word = "NOT MEASURED";
        if (relation == Relation.NOT_CLEARLY_ABOVE) {
            shown += Figures.range(measured.low(), measured.high(), unit);
            if (isMet && measured.high() > bound) word = "unclear: measure longer";
        }
        return new Verdict(figure.label + shown, figure.label + target(unit) + " " + word, isBinding && !isMet);
    }

    private Estimate absolute(Reading own) {
        if (relation == Relation.NOT_CLEARLY_ABOVE) return Estimate.median(own.all(figure.ofSample));
        return Estimate.of(figure == Figure.LONGEST ? own.max(figure.ofSample) : own.median(figure.ofSample));
    }

    private boolean isMetBy(Estimate measured) {
        return switch (relation) {
            case AT_LEAST -> measured.value() >= bound;
            case AT_MOST -> measured.value() <= bound;
            case BELOW -> measured.value() < bound;
            case NO_LOSS -> measured.isNoLoss();
            case NOT_CLEARLY_ABOVE -> measured.low() <= bound;
        };
    }

    private String target(String unit) {
        String amount = Figures.plain(bound) + Figures.suffix(unit);
        return switch (relation) {
            case AT_LEAST -> ">= " + amount;
            case AT_MOST, NOT_CLEARLY_ABOVE -> "<= " + amount;
            case BELOW -> "< " + amount;
            case NO_LOSS -> "no loss";
        };
    }
}
