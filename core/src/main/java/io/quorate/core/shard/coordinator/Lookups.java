package io.quorate.core.shard.coordinator;

import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Fetches many missing members of one collection by a scan, which costs a fraction of as many lookups.
///
/// All sets keep their members in the same order. So a union or an intersection that walks through one set asks the
/// others for members that lie close together, unless these sets are much larger.
final class Lookups {
    /// Least number of members for a scan in a piece, and in a whole run. The rows of a whole run add up to its limit,
    /// and a scan that fails costs another run.
    private static final int IN_PIECE_MIN = 16;

    private static final int IN_WHOLE_MIN = 20_000;

    /// Rows that a scan reads for each member.
    private static final int ROWS_EACH = 4;

    /// A scan has failed if it has answered less than this part of its members.
    private static final int PARTS = 8;

    /// The first member of a scan, and the one that it has to pass.
    private record Expected(RowKey first, RowKey least) {}

    /// The last scan of each generation.
    private final Map<Long, Expected> scanned = new LinkedHashMap<>();

    /// The generations in which a scan has failed.
    private final Set<Long> sparse = new LinkedHashSet<>();

    /// The reads for a run that has missed rows. The run may miss some of them again.
    NotResidentException plan(NotResidentException missing, boolean isPiece) {
        int countMin = isPiece ? IN_PIECE_MIN : IN_WHOLE_MIN;
        if (missing.rows().size() < countMin) return missing;
        List<RowKey> rows = new ArrayList<>();
        List<Scan> scans = new ArrayList<>(missing.scans());
        Map<Long, List<RowKey>> elements = new LinkedHashMap<>();
        for (RowKey row : missing.rows()) {
            if (row.kind() != RowKey.ELEMENT_SPACE) rows.add(row);
            else
                elements.computeIfAbsent(Key.generationOf(row), _ -> new ArrayList<>())
                        .add(row);
        }
        elements.forEach((generation, its) -> {
            if (its.size() < countMin || !isWorthScanning(generation, its)) {
                rows.addAll(its);
                return;
            }
            byte[] last = its.getLast().bytes();
            var end = new RowKey(Arrays.copyOf(last, last.length + 1));
            scans.add(new Scan(its.getFirst(), end, ROWS_EACH * its.size(), Scan.ALL));
        });
        return new NotResidentException(rows, scans);
    }

    /// @param rows are sorted if the result is true
    private boolean isWorthScanning(long generation, List<RowKey> rows) {
        if (sparse.contains(generation)) return false;
        Collections.sort(rows);
        RowKey first = rows.getFirst();
        Expected last = scanned.put(generation, new Expected(first, rows.get(rows.size() / PARTS)));
        boolean hasFailed = last != null && last.first().compareTo(first) <= 0 && first.compareTo(last.least()) < 0;
        if (hasFailed) sparse.add(generation);
        return !hasFailed;
    }
}
