package io.quorate.server.guard;

import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;

/// The failed logins of addresses and users, and the time for which they hold the next login back.
///
/// The wait comes before a password is checked, and belongs to the address. So a guesser learns nothing sooner by
/// hanging up, and gains nothing from more connections. An address without failures never waits.
final class LoginDelays {
    /// Entries of each table: about 1.5 MB. Beyond that, the entry that was used longest ago is forgotten.
    static final int ENTRIES_MAX = 10_000;

    /// Failures of one user at one address, after which that user's logins from there wait.
    private static final int PAIR_FAILURES = 3;
    /// Failures of an address, after which the logins of all its new users wait: it tries many names.
    private static final int ADDRESS_FAILURES = 20;
    /// Failures of a user at all addresses, after which each failure costs the longest wait: many addresses guess.
    private static final int USER_FAILURES = 100;

    private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /// Enough to reach any delay that can be configured.
    private static final int DOUBLINGS_MAX = 10;
    /// Time in which one failure is forgiven.
    private static final double FORGIVING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// A name is kept as its hash code: it may be long, or a password in the wrong place.
    private record Pair(String network, int user) {}

    private static final class Failures {
        double count;
        long lastNanos;
        long delayNanos;

        /// Counts a failure, and sets the delay that follows it.
        void add(long nowNanos, int threshold) {
            count = Math.max(0, count - (nowNanos - lastNanos) / FORGIVING_NANOS);
            count = Math.min(count + 1, threshold + DOUBLINGS_MAX);
            lastNanos = nowNanos;
            long beyond = Math.round(count) - threshold;
            delayNanos = beyond < 0 ? 0 : FIRST_DELAY_NANOS << beyond;
        }

        long waitNanos(long nowNanos, long delayNanosMax) {
            return Math.max(0, Math.min(delayNanos, delayNanosMax) - (nowNanos - lastNanos));
        }
    }

    /// An entry without failures stands for a user whose last login from that address has succeeded.
    private final LinkedHashMap<Pair, Failures> pairs = new LinkedHashMap<>();

    private final LinkedHashMap<String, Failures> addresses = new LinkedHashMap<>();
    private final LinkedHashMap<Integer, Failures> users = new LinkedHashMap<>();

    /// Time until a password may be checked; 0 if that is allowed now.
    long waitNanos(String network, String user, long nowNanos, long delayNanosMax) {
        Failures pair = pairs.get(new Pair(network, user.hashCode()));
        if (pair != null && pair.count == 0) return 0;
        Failures address = addresses.get(network);
        return Math.max(
                pair == null ? 0 : pair.waitNanos(nowNanos, delayNanosMax),
                address == null ? 0 : address.waitNanos(nowNanos, delayNanosMax));
    }

    void failed(String network, String user, long nowNanos) {
        Failures pair = entry(pairs, new Pair(network, user.hashCode()), nowNanos);
        Failures address = entry(addresses, network, nowNanos);
        Failures everywhere = entry(users, user.hashCode(), nowNanos);
        // One program with an outdated password is slowed by itself. It must not slow its neighbours, too.
        boolean wasSlowed = pair.delayNanos > 0;
        pair.add(nowNanos, PAIR_FAILURES);
        if (!wasSlowed || address.delayNanos > 0) address.add(nowNanos, ADDRESS_FAILURES);
        if (!wasSlowed) everywhere.add(nowNanos, USER_FAILURES);
        if (!wasSlowed && everywhere.delayNanos > 0) {
            pair.count = PAIR_FAILURES + DOUBLINGS_MAX;
            pair.delayNanos = FIRST_DELAY_NANOS << DOUBLINGS_MAX;
        }
    }

    /// Forgives the failures of this user at this address. Those of the address stay: a guesser may have a login of
    /// its own.
    void succeeded(String network, String user, long nowNanos) {
        Failures pair = entry(pairs, new Pair(network, user.hashCode()), nowNanos);
        pair.count = 0;
        pair.delayNanos = 0;
    }

    int entryCount() {
        return pairs.size() + addresses.size() + users.size();
    }

    private static <K> Failures entry(LinkedHashMap<K, Failures> table, K key, long nowNanos) {
        Failures failures = table.get(key);
        if (failures == null) {
            failures = new Failures();
            failures.lastNanos = nowNanos;
        }
        table.putLast(key, failures);
        if (table.size() > ENTRIES_MAX) table.pollFirstEntry();
        return failures;
    }
}
