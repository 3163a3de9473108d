package io.quorate.cli.workload;

import io.quorate.verify.history.Call;
import java.util.List;
import java.util.Locale;

/// The verdict on one workload.
///
/// @param history the operations to draw; times are microseconds since the start
/// @param culprits those among them that show the violation
public record Finding(
        Verdict verdict, String explanation, List<? extends Call<?, ?>> history, List<? extends Call<?, ?>> culprits) {
    /// From best to worst.
    public enum Verdict {
        HOLDS,
        UNDECIDED,
        VIOLATED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Finding holds(String explanation) {
        return new Finding(Verdict.HOLDS, explanation, List.of(), List.of());
    }

    public static Finding undecided(String explanation) {
        return new Finding(Verdict.UNDECIDED, explanation, List.of(), List.of());
    }
}
