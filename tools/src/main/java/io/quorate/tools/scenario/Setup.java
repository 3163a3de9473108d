package io.quorate.tools.scenario;

import java.util.Map;
import java.util.Objects;

/// The choices for one run of a scenario.
///
/// @param hasRemedy false for the first run
/// @param option the words that set this run apart
record Setup(long seed, Map<Knob, Long> knobs, boolean hasRemedy, String option) {
    long get(Knob knob) {
        return Objects.requireNonNull(knobs.get(knob));
    }

    /// Three nodes with the table `t`.
    Stage stage(String tableOptions) {
        var stage = new Stage(seed, 3);
        stage.create(tableOptions);
        return stage;
    }
}
