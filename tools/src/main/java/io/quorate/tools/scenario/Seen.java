package io.quorate.tools.scenario;

import io.quorate.tools.report.Figure;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The figures that clients saw in one run.
final class Seen {
    private final SequencedMap<String, Figure> figures = new LinkedHashMap<>();
    private final boolean isHarmed;

    Seen(boolean isHarmed) {
        this.isHarmed = isHarmed;
    }

    Seen with(String name, Figure figure) {
        figures.put(name, figure);
        return this;
    }

    Seen with(String name, long count) {
        return with(name, Figure.count(count));
    }

    boolean isHarmed() {
        return isHarmed;
    }

    SequencedMap<String, Figure> figures() {
        return figures;
    }
}
