package io.quorate.server;

import io.quorate.core.shard.load.HotKeys;
import java.util.Map;
import java.util.TreeMap;
import org.apache.datasketches.frequencies.ErrorType;
import org.apache.datasketches.frequencies.ItemsSketch;

/// The sketch behind `TABLE HOTKEYS`. It finds every key with more than 0.4 % of the requests.
final class FrequentKeys implements HotKeys.Sketch {
    private static final int MAP_SIZE = 1_024;

    private final ItemsSketch<String> sketch = new ItemsSketch<>(MAP_SIZE);

    @Override
    public void add(String item, long weight) {
        sketch.update(item, weight);
    }

    @Override
    public Map<String, Long> frequent() {
        Map<String, Long> weights = new TreeMap<>();
        for (var row : sketch.getFrequentItems(ErrorType.NO_FALSE_POSITIVES))
            weights.put(row.getItem(), row.getLowerBound());
        return weights;
    }
}
