package io.quorate.core.log;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Entries that were cut although their replies may have left. Listed by position, so that copies on several replicas
/// count once.
public final class LossLedger {
    /// Most losses that are listed; older ones are only counted. A failover loses the writes under way, so this is
    /// room for many failovers. Each checkpoint contains the whole list.
    public static final int LOSSES_MAX = 1_000;

    /// Memory for digests of lost entries: some thousand small writes. Each checkpoint contains them.
    private static final int DIGEST_BYTES_MAX = 1 << 19;
    /// Most bytes of values in the digest of one entry.
    private static final int VALUE_BYTES_MAX = 1 << 17;

    /// Shortens the payload of an entry to what is worth remembering.
    @FunctionalInterface
    interface Digester {
        /// @param payload payload of the entry, or its digest
        /// @param valueBytesMax most bytes of values to keep
        byte[] digest(byte[] payload, int valueBytesMax);
    }

    private final Journal journal;
    private final Digester digester;
    private final Rules rules;
    private final int lossesMax;
    private final int digestBytesMax;
    private final int valueBytesMax;
    private final SortedMap<Position, Boolean> lost = new TreeMap<>();
    /// Digests of the lost entries, as far as there is room: for users who want to repeat the writes.
    private final NavigableMap<Position, byte[]> digests = new TreeMap<>();

    private long digestBytes;
    /// Last entry whose digest has lost its values, for want of room.
    private Position withoutValues = Position.START;

    /// Lost entries that may still be committed: another replica has them, and a later leader may find them there.
    /// Invariant: every entry of `open` is in `lost`.
    private final SortedSet<Position> open = new TreeSet<>();

    private long forgottenCount;

    /// Entries of this process's own reign whose replies left early, and that are not committed yet. Never more
    /// than the log has above its commit offset.
    private final SortedSet<Position> acknowledged = new TreeSet<>();

    /// A ledger that keeps payloads unshortened.
    LossLedger(Journal journal, Rules rules) {
        this(journal, (payload, _) -> payload, rules);
    }

    LossLedger(Journal journal, Digester digester, Rules rules) {
        this.journal = journal;
        this.digester = digester;
        this.rules = rules;
        lossesMax = rules.limit(LOSSES_MAX, 2);
        digestBytesMax = rules.limit(DIGEST_BYTES_MAX, 24);
        valueBytesMax = rules.limit(VALUE_BYTES_MAX, 8);
    }

    /// The newest losses: true if the reply is known to have left, false if it may have.
    public SortedMap<Position, Boolean> lost() {
        return Collections.unmodifiableSortedMap(lost);
    }

    /// Lost entries that may still be committed, because another replica may have them. In a removed replica they
    /// stay open until [#judged], since the replicas that still have the log know better.
    public SortedSet<Position> open() {
        return Collections.unmodifiableSortedSet(open);
    }

    /// Number of losses that are no longer listed, for want of room. Some of them may have been committed since.
    public long forgottenCount() {
        return forgottenCount;
    }

    /// Digest of a lost entry; empty if there was no room for it.
    public Optional<byte[]> payload(Position entry) {
        return Optional.ofNullable(digests.get(entry));
    }

    /// Learns that the reply to an entry left before the entry was committed.
    void acknowledged(Position entry) {
        acknowledged.add(entry);
    }

    /// Learns that the log is committed further. Entries up to there can no longer be lost, and entries that were
    /// cut and have come back are removed from the list.
    void committed(ReplicaLog log) {
        acknowledged.removeIf(entry -> entry.offset() <= log.committed());
        if (open.isEmpty()) return;
        SortedSet<Position> decided = new TreeSet<>();
        for (Position entry : open) if (log.isDecided(entry)) decided.add(entry);
        SortedSet<Position> kept = new TreeSet<>();
        for (Position entry : decided) if (log.has(entry)) kept.add(entry);
        judged(kept, decided);
    }

    /// Settles losses that were open.
    ///
    /// @param kept entries that are committed after all
    /// @param gone entries that never will be, except for those in `kept`
    public void judged(SortedSet<Position> kept, SortedSet<Position> gone) {
        for (Position entry : kept) {
            if (!open.remove(entry)) continue;
            lost.remove(entry);
            forget(entry);
        }
        open.removeAll(gone);
    }

    /// Lists an entry that is about to be cut.
    ///
    /// @param payload payload of the entry
    void lose(Position entry, byte[] payload) {
        keep(entry, digester.digest(payload, valueBytesMax));
        lose(entry);
    }

    /// Lists an entry that is about to be cut, without a digest: enough newer ones follow to fill the list.
    void lose(Position entry) {
        boolean isKnown = acknowledged.remove(entry);
        if (!rules.hold(Rule.LEDGER_BEFORE_CUT)) return;
        enter(entry, isKnown);
        journal.record(new JournalRecord.Lost(entry, isKnown), true);
    }

    /// An entry may come back and be cut again. If its reply is known to have left, that stays known.
    private void enter(Position entry, boolean isKnown) {
        lost.merge(entry, isKnown, Boolean::logicalOr);
        open.add(entry);
        if (lost.size() <= lossesMax) return;
        open.remove(lost.firstKey());
        forget(lost.firstKey());
        lost.remove(lost.firstKey());
        forgottenCount++;
    }

    /// Called before an entry is listed: if it is too old for a full list, its digest then goes with it.
    private void keep(Position entry, byte[] digest) {
        if (digest.length > digestBytesMax) return;
        put(entry, digest);
        while (digestBytes > digestBytesMax) shorten();
    }

    /// Makes room for newer digests: the oldest lose their values first, and are dropped once none has values.
    private void shorten() {
        Map.Entry<Position, byte[]> oldest = digests.higherEntry(withoutValues);
        if (oldest == null) {
            forget(digests.firstKey());
            return;
        }
        withoutValues = oldest.getKey();
        put(oldest.getKey(), digester.digest(oldest.getValue(), 0));
    }

    private void put(Position entry, byte[] digest) {
        forget(entry);
        digests.put(entry, digest);
        digestBytes += digest.length;
    }

    private void forget(Position entry) {
        byte[] digest = digests.remove(entry);
        if (digest != null) digestBytes -= digest.length;
    }

    // ---- Recovery ----

    /// Everything that must outlive the records that it was written in.
    Losses losses() {
        return new Losses(new TreeMap<>(lost), new TreeSet<>(open), forgottenCount, new TreeMap<>(digests));
    }

    /// @param payload payload of the entry, if the journal still has it
    void recover(Position entry, boolean isKnown, Optional<byte[]> payload) {
        payload.ifPresent(bytes -> keep(entry, digester.digest(bytes, valueBytesMax)));
        enter(entry, isKnown);
    }

    /// Starts over with the content of a checkpoint, which includes everything recorded before.
    void recover(Losses losses) {
        lost.clear();
        lost.putAll(losses.lost());
        open.clear();
        open.addAll(losses.open());
        forgottenCount = losses.forgottenCount();
        for (Position entry : List.copyOf(digests.keySet())) if (!lost.containsKey(entry)) forget(entry);
        losses.digests().forEach(this::keep);
    }

    @Override
    public String toString() {
        return "lost " + lost + " open " + open + " forgotten " + forgottenCount + " acknowledged early "
                + acknowledged;
    }
}
