package io.quorate.cli.migration;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Checks that every key of the source exists at the target, and compares the values of a sample. Missing and
/// different keys are copied again, because they may have changed since.
final class Verification {
    private static final int SAMPLES = 1_000;
    /// Tolerance for deadlines that are computed from a time to live and the server's time.
    private static final long DEADLINE_TOLERANCE_MILLIS = 1_000;

    private static final int SHOWN = 5;

    private final Source source;
    private final Target target;
    private final Expiry expiry;
    private final KeyCopy copy;
    private final Leftovers leftovers;
    private final PrintWriter out;

    private long keyCount;
    private long missingCount;

    Verification(Source source, Target target, Expiry expiry, KeyCopy copy, Leftovers leftovers, PrintWriter out) {
        this.source = source;
        this.target = target;
        this.expiry = expiry;
        this.copy = copy;
        this.leftovers = leftovers;
        this.out = out;
    }

    /// @param hasDropped whether the target has keys that the source has dropped, so that the two are not equal
    /// @return whether all samples are equal
    boolean run(boolean hasDropped) throws IOException {
        var samples = new Samples(SAMPLES);
        String cursor = "0";
        do {
            Portion portion = source.portion(cursor);
            portion.keys().forEach(samples::offer);
            copyMissing(portion.keys());
            cursor = portion.next();
        } while (!cursor.equals("0"));
        List<String> different = new ArrayList<>();
        long equalCount = 0;
        for (String key : samples.keys()) {
            long refusalCount = leftovers.refusalCount();
            if (isEqual(key)) equalCount++;
            else if (leftovers.refusalCount() == refusalCount) different.add(key);
        }
        out.printf(
                Locale.ROOT,
                "%s: %,d keys checked, %,d copied late; %,d samples are equal; DBSIZE is %s there and %s here%n",
                hasDropped ? "compared" : "verified",
                keyCount,
                missingCount,
                equalCount,
                count(source.client().ask("DBSIZE")),
                count(target.ask("DBSIZE")));
        if (different.isEmpty()) return true;
        out.printf(
                Locale.ROOT,
                "%,d samples differ, even after another copy: %s%n",
                different.size(),
                String.join(", ", different.subList(0, Math.min(SHOWN, different.size()))));
        return false;
    }

    private static String count(@Nullable Object reply) {
        return reply instanceof Long count ? String.format(Locale.ROOT, "%,d", count) : "unknown";
    }

    private void copyMissing(List<String> keys) throws IOException {
        if (keys.isEmpty()) return;
        keyCount += keys.size();
        List<String> words = new ArrayList<>(List.of("EXISTS"));
        words.addAll(keys);
        Object found = target.ask(words.toArray(String[]::new));
        if (found instanceof Long count && count == keys.size()) return;
        List<@Nullable Object> each = target.askAll(
                keys.stream().map(key -> new String[] {"EXISTS", key}).toList());
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) if (!Long.valueOf(1).equals(each.get(i))) missing.add(keys.get(i));
        long before = copy.keyCount();
        copy.copy(missing);
        missingCount += copy.keyCount() - before;
    }

    /// True if a key has the same value and deadline on both servers, if necessary after copying it again.
    private boolean isEqual(String key) throws IOException {
        if (isEqualNow(key)) return true;
        copy.copy(List.of(key));
        return isEqualNow(key);
    }

    private boolean isEqualNow(String key) throws IOException {
        Object there = source.client().ask("DUMP", key);
        if (there == null) return true; // expired or deleted since it was listed
        Object here = target.ask("DUMP", key);
        if (!(there instanceof String one) || !(here instanceof String other)) return false;
        if (!one.equals(other) && Digest.of(one) != Digest.of(other)) return false;
        long deadline = expiry.of(key);
        if (deadline == Expiry.GONE) return true;
        if (!(target.ask("PEXPIRETIME", key) instanceof Long copied)) return false;
        if (expiry.isExact() || deadline < 0 || copied < 0) return deadline == copied;
        return Math.abs(deadline - copied) < DEADLINE_TOLERANCE_MILLIS;
    }
}
