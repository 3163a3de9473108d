package io.quorate.tools.scenario;

import io.quorate.tools.report.Figure;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The figures that clients saw in one run.
record Seen(boolean isHarmed, SequencedMap<String, Figure> figures) {
    Seen(boolean isHarmed) {
        this(isHarmed, new LinkedHashMap<>());
    }

    Seen with(String name, Figure figure) {
        figures.put(name, figure);
        return this;
    }

    Seen with(String name, long count) {
        return with(name, Figure.count(count));
    }
}
