package io.quorate.cli.dev;

import io.quorate.core.table.Regions;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The regions of a test cluster: the last nodes have one each, and all others share the first.
///
/// @param regions none for a cluster without regions
/// @param distanceMillis the round trip between any two of them
record Spacing(List<String> regions, int distanceMillis) {
    static final Spacing NONE = new Spacing(List.of(), 0);

    /// Nodes of the first region, unless the user asks for another number: enough for `survive=zone`.
    private static final int FIRST_COUNT = 3;

    private static final int DISTANCE_MILLIS_MAX = 2_000;

    /// @throws IllegalArgumentException with the option that is wrong
    Spacing {
        regions = List.copyOf(regions);
        for (String region : regions) {
            Regions.checkName("--regions", region);
            if (region.matches("n\\d+|to"))
                throw new IllegalArgumentException("--regions: '" + region + "' would be taken for a node");
        }
        if (Set.copyOf(regions).size() < regions.size())
            throw new IllegalArgumentException("--regions: a region is named twice");
        if (FIRST_COUNT + regions.size() - 1 > Place.NODES_MAX)
            throw new IllegalArgumentException("--regions: " + regions.size() + " regions (must be at most "
                    + (Place.NODES_MAX - FIRST_COUNT + 1) + ")");
        if (distanceMillis > 0 && regions.size() < 2)
            throw new IllegalArgumentException("--distance needs two regions or more, as in --regions eu,us,ap");
    }

    /// Reads a value of `--distance`.
    static int millisOf(String text) {
        Matcher time = Pattern.compile("(\\d{1,4})(ms|s)").matcher(text);
        int millis = time.matches()
                ? Integer.parseInt(time.group(1)) * (time.group(2).equals("s") ? 1_000 : 1)
                : -1;
        if (millis >= 0 && millis <= DISTANCE_MILLIS_MAX) return millis;
        throw new IllegalArgumentException("--distance: " + text + " (must be 0ms to 2s, such as 80ms)");
    }

    int usualNodeCount() {
        return FIRST_COUNT + Math.max(0, regions.size() - 1);
    }

    /// The region of a node; empty without regions.
    String regionOf(Place place, int nodeCount) {
        return regions.isEmpty() ? "" : regions.get(Math.max(0, regions.size() - 1 - (nodeCount - place.number())));
    }
}
