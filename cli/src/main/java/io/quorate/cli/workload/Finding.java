package io.quorate.cli.workload;

import io.quorate.verify.history.Call;
import io.quorate.verify.linearizability.Verdict.Linearizable;
import io.quorate.verify.linearizability.Verdict.Undecided;
import io.quorate.verify.linearizability.Verdict.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The verdict on one workload.
///
/// @param history the operations to draw; times are microseconds since the start
/// @param culprits those among them that show the violation
public record Finding(
        Verdict verdict, String explanation, List<? extends Call<?, ?>> history, List<? extends Call<?, ?>> culprits) {
    /// The operations that are drawn on each side of a violation of linearizability.
    private static final int DRAWN = 12;

    /// From best to worst.
    public enum Verdict {
        HOLDS,
        UNDECIDED,
        VIOLATED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Translates the result of the search for a linear order.
    static Finding of(io.quorate.verify.linearizability.Verdict searched) {
        return switch (searched) {
            case Linearizable _ -> holds("one order explains all reads and writes");
            case Undecided undecided -> undecided(undecided.toString());
            case Violation found -> {
                int ordered = found.order().size();
                List<Call<?, ?>> drawn = new ArrayList<>(found.order().subList(Math.max(0, ordered - DRAWN), ordered));
                found.left().stream().limit(DRAWN).forEach(drawn::add);
                drawn.add(found.unexplained());
                yield new Finding(Verdict.VIOLATED, found.toString(), drawn, List.of(found.unexplained()));
            }
        };
    }

    public static Finding holds(String explanation) {
        return new Finding(Verdict.HOLDS, explanation, List.of(), List.of());
    }

    public static Finding undecided(String explanation) {
        return new Finding(Verdict.UNDECIDED, explanation, List.of(), List.of());
    }
}
