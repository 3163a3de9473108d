package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Merges a page that was read from disk with newer versions of its rows, both in order.
///
/// The newer rows count towards the limit of the scan, too, so that recent writes do not make the page longer.
final class PageMerge {
    private final Scan scan;
    private final Page base;
    /// True for a row that was read from disk and has since been deleted with a range.
    private final Predicate<RowKey> isDeleted;
    private final Iterator<Version> newer;
    private final List<Page.Row> rows;
    private int seenCount;
    private int deletedCount;

    /// Bytes of the newer rows that were kept. A bulk read converts them here, so they are limited.
    private long newerBytes;

    /// @param newer versions within the page's range in order, deletions included
    PageMerge(Scan scan, Page base, Predicate<RowKey> isDeleted, Iterator<Version> newer) {
        this.scan = scan;
        this.base = base;
        this.isDeleted = isDeleted;
        this.newer = newer;
        this.rows = new ArrayList<>(base.rows().size());
    }

    Page merged() {
        Version version = next();
        for (Page.Row row : base.rows()) {
            while (version != null && version.key.compareTo(row.key()) < 0) {
                if (isFull()) return upTo(version.key);
                add(version);
                version = next();
            }
            if (isFull()) return upTo(row.key());
            if (version != null && version.key.equals(row.key())) {
                add(version);
                version = next();
            } else if (!isDeleted.test(row.key())) {
                seenCount++;
                rows.add(row);
            }
        }
        for (; version != null; version = next()) {
            if (isFull()) return upTo(version.key);
            add(version);
        }
        return new Page(rows, base.next(), base.deadCount() + deletedCount);
    }

    private @Nullable Version next() {
        return newer.hasNext() ? newer.next() : null;
    }

    private boolean isFull() {
        return seenCount == scan.rowCountMax() || scan.filter().isBulk() && scan.isFull(newerBytes);
    }

    private Page upTo(RowKey next) {
        return new Page(rows, Optional.of(next), base.deadCount() + deletedCount);
    }

    private void add(Version version) {
        seenCount++;
        if (version.isAbsent()) {
            deletedCount++;
            return;
        }
        byte[] kept = scan.kept(version.key.bytes(), version.value());
        if (kept == null) return;
        rows.add(new Page.Row(version.key, kept, version.value().length));
        newerBytes += kept.length;
    }
}
