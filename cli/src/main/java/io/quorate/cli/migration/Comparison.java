package io.quorate.cli.migration;

import io.quorate.cli.rdb.Value;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Compares keys of a source with a target, by value and deadline. It changes nothing at the target.
final class Comparison implements Source.Reader {
    private static final int KEYS_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 4 << 20;

    /// The result for one key or library.
    enum Finding {
        EQUAL,
        /// The target has it as an import has left it, and the source has something else.
        DIFFERENT,
        /// It differs, and a client has written or deleted it at the target.
        KEPT,
        /// The source has dropped it, and the target has it as an import has left it.
        DROPPED,
        /// One side does not show it.
        UNREAD,
        /// The target cannot keep it.
        REFUSED
    }

    interface Findings {
        /// @param how a few words that follow the key's name; for [Finding#REFUSED] the reason
        void add(Finding finding, int database, String key, String how) throws IOException;

        /// False for a key that is to be left out.
        default boolean takes(int database, String key) throws IOException {
            return true;
        }
    }

    private record Waiting(String key, long deadlineMillis, Content.Pieces pieces) {}

    private final Source source;
    private final Targets targets;
    private final Ledger ledger;
    private final Leftovers refused;
    private final Findings findings;
    private final List<Waiting> waiting = new ArrayList<>();
    private int database;
    private long waitingBytes;

    /// @param refused what the target has refused so far; the source may have deleted or changed it since
    Comparison(Source source, Targets targets, Ledger ledger, Leftovers refused, Findings findings) {
        this.source = source;
        this.targets = targets;
        this.ledger = ledger;
        this.refused = refused;
        this.findings = findings;
    }

    /// Keys of the target that never came from the source do not count.
    ///
    /// @param dropped null for a source that drops nothing
    void run(@Nullable Dropped dropped) throws IOException {
        source.read(this);
        compareWaiting();
        if (dropped != null) dropped.forEachRemaining((number, key) -> findings.add(Finding.DROPPED, number, key, ""));
    }

    @Override
    public boolean takes(int number, String key) throws IOException {
        return findings.takes(number, key);
    }

    @Override
    public void unreadable(int number, String key, String why) throws IOException {
        findings.add(Finding.UNREAD, number, key, why);
    }

    @Override
    public void foreign(int number, String key, String type) throws IOException {
        findings.add(Finding.REFUSED, number, key, type + Leftovers.FOREIGN);
    }

    @Override
    public void library(String code) throws IOException {
        String name = Libraries.nameOf(code);
        if (takes(Ledger.LIBRARIES, name) && !refused.hasOther("library " + name))
            judge(Ledger.LIBRARIES, name, Content.ofCode(code), new Libraries(targets.of(0), ledger).here(name));
    }

    @Override
    public void key(int number, String key, long millis, Value value) throws IOException {
        if (number != database) compareWaiting();
        database = number;
        long deadlineMillis = millis < 0 ? Expiry.NEVER : millis;
        byte[] payload = value.whole().orElse(null);
        if (payload == null) {
            long soonMillis = soonMillis();
            Held here = Held.large(targets.of(number), key, soonMillis);
            compare(new Waiting(key, deadlineMillis, value::forEachPiece), here, soonMillis);
            return;
        }
        waiting.add(new Waiting(key, deadlineMillis, Content.Pieces.of(payload)));
        waitingBytes += payload.length;
        if (waiting.size() == KEYS_AT_ONCE || waitingBytes >= BYTES_AT_ONCE) compareWaiting();
    }

    /// What expires by this time may be gone on one side, so it counts as gone on both.
    private static long soonMillis() {
        return System.currentTimeMillis() + Expiry.CLOCK_ERROR_MILLIS_MAX;
    }

    private void compareWaiting() throws IOException {
        long soonMillis = soonMillis();
        List<Held> here = Held.small(
                targets.of(database), waiting.stream().map(Waiting::key).toList(), soonMillis);
        for (int i = 0; i < here.size(); i++) compare(waiting.get(i), here.get(i), soonMillis);
        waiting.clear();
        waitingBytes = 0;
    }

    private void compare(Waiting key, Held held, long soonMillis) throws IOException {
        Content here = held.content();
        long deadlineMillis = key.deadlineMillis;
        boolean isClose = Math.abs(here.deadlineMillis() - deadlineMillis) <= Expiry.CLOCK_ERROR_MILLIS_MAX;
        if (!source.hasExactDeadlines() && deadlineMillis >= 0) {
            if (here.deadlineMillis() >= 0 && isClose) deadlineMillis = here.deadlineMillis();
            else if (here.isAbsent()) deadlineMillis -= Expiry.CLOCK_ERROR_MILLIS_MAX;
        }
        Content there;
        try {
            there = Content.of(key.pieces, deadlineMillis, soonMillis);
        } catch (MalformedException damage) {
            findings.add(Finding.REFUSED, database, key.key, String.valueOf(damage.getMessage()));
            return;
        }
        // An expired key is no key of the source, so only its own former copy has to be gone.
        if (there.isAbsent() && !(ledger.hasValue(database, key.key) && ledger.isFromSource(database, key.key))) return;
        boolean isExpired = there.deadlineMillis() >= 0 && there.deadlineMillis() <= soonMillis();
        if (!isExpired || !here.isAbsent()) judge(database, key.key, there, here);
    }

    private void judge(int number, String key, Content there, Content here) throws IOException {
        if (there.equals(here)) {
            if (here.isAbsent()) return;
            if (ledger.isOpen(number, key)) ledger.confirm(number, key, here);
            findings.add(Finding.EQUAL, number, key, "");
            return;
        }
        Optional<String> reason = number == Ledger.LIBRARIES ? Optional.empty() : refused.reasonOf(key);
        String how = here.isAbsent()
                ? "is missing here"
                : there.value() == here.value() ? "has another expiry time here" : "has another value here";
        if (reason.isPresent()) {
            findings.add(
                    Finding.REFUSED, number, key, reason.get() + (here.isAbsent() ? "" : "; another value is here"));
        } else if (here.equals(Content.UNKNOWN)) {
            findings.add(Finding.UNREAD, number, key, "the target does not show its value");
        } else {
            findings.add(ledger.isUntouched(number, key, here) ? Finding.DIFFERENT : Finding.KEPT, number, key, how);
        }
    }
}
