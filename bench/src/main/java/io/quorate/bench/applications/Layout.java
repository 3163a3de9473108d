package io.quorate.bench.applications;

import io.quorate.bench.figures.Reading;
import io.quorate.bench.peer.ServerCommand;
import java.util.List;

/// The stores that are compared, in the order of the report.
enum Layout {
    DEFAULT,
    SPREAD,
    ONE,
    BASELINE_SPREAD,
    BASELINE_ONE,
    REDIS;

    /// The name in tables. The default cluster stands for Quorate.
    String title() {
        return this == DEFAULT ? Reading.QUORATE : Names.of(this);
    }

    boolean isBaseline() {
        return this == BASELINE_SPREAD || this == BASELINE_ONE;
    }

    /// The further arguments of each node.
    List<String> arguments() {
        return switch (this) {
            case DEFAULT, REDIS -> List.of();
            case SPREAD, BASELINE_SPREAD -> List.of(ServerCommand.SPREAD);
            case ONE, BASELINE_ONE -> List.of("--partition=one");
        };
    }
}
