package io.quorate.cli.migration;

import io.quorate.cli.migration.Comparison.Finding;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides how an import ends, whichever way it has taken.
///
/// The outcome is [Outcome#WHOLE] only if all keys of the whole source were found equal at the target, while
/// the source had all its writes and took no new one. The [Ledger] sees to it that no key of a client was
/// replaced on the way.
final class Verdict implements Comparison.Findings {
    private static final int SHOWN = 20;
    private static final int COUNTED_MAX = 100_000;

    private final Job job;
    private final Steps.KeyReader onUnequal;
    private final Leftovers missing;
    private final Map<Finding, Long> counts = new TreeMap<>();

    /// The keys that are not equal, with their databases. `SCAN` and the journals may name a key twice.
    private final Set<String> counted = new HashSet<>();

    /// @param missing the keys that are known to be missing; the comparison adds those that it finds
    /// @param onUnequal takes each key that a further run has to copy again
    Verdict(Job job, Leftovers missing, Steps.KeyReader onUnequal) {
        this.job = job;
        this.missing = missing;
        this.onUnequal = onUnequal;
    }

    /// Compares, and prints the result with the way out.
    ///
    /// @param dropped null for a source that drops nothing
    /// @param refused what the target has refused
    Outcome on(Source source, @Nullable Dropped dropped, Targets targets, Ledger ledger, Leftovers refused)
            throws IOException {
        long began = System.nanoTime();
        refused.addOthersTo(missing);
        job.out().println("comparing all keys");
        job.out().flush();
        new Comparison(source, targets, ledger, refused, this).run(dropped);
        Optional<String> gap = source.gap();
        Source.Writes writes = source.writes();
        boolean isChanging = writes == Source.Writes.SOME;
        if (writes == Source.Writes.UNKNOWN) {
            // Without a count, only a second reading shows that no key has changed behind the first one.
            long droppedCount = count(Finding.DROPPED);
            if (count(Finding.DIFFERENT) == 0) {
                counts.remove(Finding.EQUAL);
                new Comparison(source, targets, ledger, refused, this).run(dropped);
            }
            isChanging = count(Finding.DIFFERENT) > 0 || count(Finding.DROPPED) > droppedCount;
        }
        sumUp(began);
        gap.ifPresent(why -> job.out().println("keys may be missing, because " + why));
        if (count(Finding.KEPT) > 0 || gap.isPresent()) return Outcome.FAILED;
        if (isChanging) return Outcome.CHANGING;
        if (count(Finding.DIFFERENT) + count(Finding.DROPPED) + count(Finding.UNREAD) > 0) return Outcome.FAILED;
        return missing.outcome();
    }

    private long count(Finding finding) {
        return counts.getOrDefault(finding, 0L);
    }

    @Override
    public void add(Finding finding, int database, String key, String how) throws IOException {
        boolean isKey = database != Ledger.LIBRARIES;
        if (finding == Finding.EQUAL) {
            if (isKey) counts.merge(finding, 1L, Long::sum);
            return;
        }
        String name = Dropped.name(database, key);
        if (counted.size() < COUNTED_MAX ? !counted.add(name) : counted.contains(name)) return;
        if (isKey && finding != Finding.UNREAD) onUnequal.take(database, key);
        boolean isShown = counts.merge(finding, 1L, Long::sum) <= SHOWN;
        PrintWriter out = job.out();
        if (finding == Finding.REFUSED) missing.add(how, key);
        else if (finding == Finding.DROPPED) out.println("dropped at the source, still here: " + name);
        else if (isShown && finding == Finding.UNREAD) out.println("not compared: " + name + ": " + how);
        else if (isShown) out.println((finding == Finding.KEPT ? "kept: " : "differs: ") + name + " " + how);
    }

    private void sumUp(long beganNanos) {
        long keptCount = count(Finding.KEPT);
        long droppedCount = count(Finding.DROPPED);
        long unreadCount = count(Finding.UNREAD);
        PrintWriter out = job.out();
        out.printf(
                Locale.ROOT,
                "compared in %.1f s: %,d keys are equal, %,d differ%s%n",
                (System.nanoTime() - beganNanos) / 1e9,
                count(Finding.EQUAL),
                count(Finding.DIFFERENT) + keptCount + droppedCount,
                unreadCount == 0 ? "" : String.format(Locale.ROOT, ", %,d were not compared", unreadCount));
        missing.lines().forEach(out::println);
        if (keptCount > 0)
            out.printf(
                    Locale.ROOT,
                    "clients have written or deleted %,d of these keys here, and the import has kept that. To replace"
                            + " them by those of the source, run again with --overwrite%n",
                    keptCount);
    }

    /// Stops an import whose source may have gone back to older data, unless the keys that came from it are
    /// equal. Otherwise the target may have the only copy of its last writes.
    static void refuseLoss(Server from, Dropped dropped) throws IOException {
        Ledger ledger = dropped.ledger();
        var findings = new Comparison.Findings() {
            @Override
            public boolean takes(int database, String key) throws IOException {
                return ledger.isFromSource(database, key);
            }

            @Override
            public void add(Finding finding, int database, String key, String how) throws IOException {
                if (finding != Finding.DROPPED && finding != Finding.DIFFERENT) return;
                throw new MigrationException(from + " has restarted or was replaced, and may have lost writes: "
                        + Dropped.name(database, key) + " is not as it was copied. The keys here stay as they are. To"
                        + " make them as the source has them now, run again with --overwrite");
            }
        };
        new Comparison(dropped.source(), dropped.targets(), ledger, new Leftovers(), findings).run(dropped);
    }

    /// True if the source has dropped keys that are still here.
    boolean hasDropped() {
        return count(Finding.DROPPED) > 0;
    }
}
