package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// The versions within a scan that are newer than the store's.
///
/// @param scan the scan, shortened if these versions alone have enough rows. Behind their last row, the store may have
///     any number of deleted rows, which it would pass in search of a row that is not needed.
/// @param versions in order
/// @param isWhole true if these are all versions within the scan
record NewerRows(Scan scan, List<Version> versions, boolean isWhole) {
    /// For a scan of so many rows that its newer versions are not listed in advance.
    static NewerRows unknown(Scan scan) {
        return new NewerRows(scan, List.of(), false);
    }

    /// Lists newer versions until they are enough for the scan, at most [Scan#LOOKED_ROWS_MAX].
    ///
    /// @param newer versions within the scan in order, deletions included
    static NewerRows within(Scan scan, Iterator<Version> newer) {
        List<Version> versions = new ArrayList<>();
        int count = 0;
        while (newer.hasNext()) {
            if (versions.size() == Scan.LOOKED_ROWS_MAX) return new NewerRows(scan, versions, false);
            Version version = newer.next();
            versions.add(version);
            if (!version.isAbsent() && ++count == scan.rowCountMax()) {
                return new NewerRows(scan.endingWith(version.key), versions, true);
            }
        }
        return new NewerRows(scan, versions, true);
    }

    /// True if the scan wants one row, and its first key has a newer one: the store can add nothing.
    boolean hidesStore() {
        if (scan.rowCountMax() > 1 || versions.isEmpty()) return false;
        Version first = versions.getFirst();
        return !first.isAbsent() && first.key.equals(scan.from());
    }

    /// Number of listed deletions in front of a row.
    int deletedBefore(RowKey end) {
        int count = 0;
        for (Version version : versions) if (version.isAbsent() && version.key.compareTo(end) < 0) count++;
        return count;
    }

    /// The versions in front of a row.
    Iterator<Version> before(RowKey end) {
        int count = versions.size();
        while (count > 0 && versions.get(count - 1).key.compareTo(end) >= 0) count--;
        return versions.subList(0, count).iterator();
    }
}
