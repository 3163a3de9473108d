package io.quorate.core.bulk;

import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The keys of a token that are not read yet, and the partition that has the next ones.
///
/// A partition is read in the order of its rows. If its range splits meanwhile, each part goes on from the row that the
/// read had reached. So the rest is a list of ranges, each with its next row. The cursor of a rest with the token's
/// whole range is that row. Any other is `| R | from sized | to sized | row sized | to sized | row sized | ... |`.
///
/// @param from the lower bound of the first range
/// @param end the row behind the slots that are read
/// @param owned the span of the partition
/// @param names empty unless gathered keys matter to the read
public record Rest(
        int partition, String from, List<Step> steps, RowKey end, KeySpan owned, Optional<NameCursor> names) {
    private static final byte OF_RANGES = 'R';
    private static final int USUAL_BYTES = 64;

    /// A range, which begins where the one before it ends.
    ///
    /// @param to its upper bound
    /// @param row the next row to read
    public record Step(String to, RowKey row) {}

    private Rest(int partition, String from, List<Step> steps, RowKey end, KeySpan owned) {
        this(partition, from, steps, end, owned, Optional.empty());
    }

    private static Rest of(NameCursor names, Placement placement, KeySpan span, RowKey end) {
        return new Rest(
                new PartitionId(placement.id(), names.owner().number()).code(),
                span.from(),
                List.of(new Step(span.to(), names.row())),
                end,
                names.owner().span(),
                Optional.of(names));
    }

    /// The rest at the cursor of a request.
    ///
    /// @throws Refusal if the cursor is not one of the token
    public static Rest of(PageRequest request, KnownTables known, Rules rules) {
        Token token = request.token();
        KeySpan span = token.span();
        RowKey first = Key.headsOfSlot(request.database(), request.firstSlot());
        RowKey behind = Key.headsOfSlot(request.database(), request.lastSlot() + 1);
        RowKey end = Key.headsOfSlot(request.database(), Math.min(request.lastSlot() + 1, span.endSlot()));
        if (!token.hasCut() && request.cursor().filter(NameCursor::isOne).isPresent()) {
            Placement its = known.placementOf(token.partition()).orElseThrow(Rest::invalid);
            return of(NameCursor.decode(request.cursor().orElseThrow(), first, end, its.spans()), its, span, end);
        }
        String from = span.from();
        List<Step> steps = new ArrayList<>();
        if (request.cursor()
                .filter(cursor -> cursor.bytes().length > 0 && cursor.bytes()[0] == OF_RANGES)
                .isPresent()) {
            from = decode(request.cursor().orElseThrow().bytes(), span, steps);
        } else {
            steps.add(new Step(
                    span.to(),
                    Collections.max(List.of(
                            request.from(first, behind), Key.headsOfSlot(request.database(), span.firstSlot())))));
        }
        RowKey row = steps.getFirst().row();
        if (row.compareTo(first) < 0 || row.bytes().length < Key.HEAD_PREFIX) throw invalid();
        Optional<Placement> placement =
                known.placementOf(token.partition()).filter(_ -> !token.hasCut() && row.compareTo(end) < 0);
        if (placement.isEmpty()) return new Rest(token.partition(), from, steps, end, span);
        if (span.equals(KeySpan.ALL)
                && token.spanVersion() == 0
                && placement.get().spans().bornCount() > 1) {
            // An older release has made the token.
            if (known.spanVersion(token.partition()) == 0) return new Rest(token.partition(), from, steps, end, span);
            throw new Refusal("ERR the partition has split since the plan was made: plan again");
        }
        Spans spans = placement.get().spans();
        if (spans.common() != Spans.NO_COMMON && rules.hold(Rule.TOKEN_COVERS_GATHERED_KEYS))
            return of(NameCursor.at(row, end, spans), placement.get(), span, end);
        Spans.Owner owner = spans.ownerOf(Key.slotOfHead(row), from);
        if (!owner.span().to().isEmpty()
                && KeySpan.isBelow(owner.span().to(), steps.getFirst().to())) {
            // The cursor names the bound, which is a key. A plan has none outside of its pattern's beginning.
            if (!owner.span().to().startsWith(KeySpan.bound(token.selection().prefix())))
                throw new Refusal("ERR the partition has split since the plan was made: plan again");
            steps.addFirst(new Step(owner.span().to(), row));
        }
        return new Rest(new PartitionId(placement.get().id(), owner.number()).code(), from, steps, end, owner.span());
    }

    /// @return the lower bound
    private static String decode(byte[] cursor, KeySpan span, List<Step> into) {
        try {
            var source = new ByteSource(cursor, 1, cursor.length - 1);
            String from = KeySpan.bound(source.getSized());
            do into.add(new Step(KeySpan.bound(source.getSized()), new RowKey(source.getSized())));
            while (source.remaining() > 0);
            String to = into.getFirst().to();
            if (span.within(from, to)
                    .filter(its -> its.from().equals(from) && its.to().equals(to))
                    .isEmpty()) throw invalid();
            return from;
        } catch (MalformedException _) {
            throw invalid();
        }
    }

    static Refusal invalid() {
        return new Refusal("ERR invalid cursor");
    }

    /// The bounds of the keys of the next page.
    KeySpan keys() {
        return KeySpan.ALL.between(from, steps.getFirst().to());
    }

    /// The first possible row of the next page.
    RowKey row() {
        return steps.getFirst().row();
    }

    /// The row behind those of the partition.
    RowKey endOfPage() {
        return Collections.min(List.of(end, Key.headsOfSlot(end.database(), owned.endSlot())));
    }

    /// The cursor behind a page that was read in the order of rows; empty if nothing is left.
    ///
    /// @param next the row at which the page has ended; empty if it has reached [#endOfPage]
    /// @param namesPrefixes true if the cursor may name gathered prefixes
    Optional<RowKey> after(Optional<RowKey> next, KeySpan span, boolean namesPrefixes) {
        if (names.isPresent()) return names.get().after(next.orElseGet(this::endOfPage), namesPrefixes);
        Optional<RowKey> row = next.or(() -> Optional.of(endOfPage()).filter(its -> its.compareTo(end) < 0));
        if (row.isEmpty()) return afterRange();
        if (steps.size() == 1 && from.equals(span.from())) return row;
        List<Step> left = new ArrayList<>(steps);
        left.set(0, new Step(steps.getFirst().to(), row.get()));
        return Optional.of(cursor(from, left));
    }

    /// The cursor at a key, for pages that are read in the order of keys.
    RowKey atKey(RowKey head) {
        return cursor(KeySpan.bound(Key.bytesOfHead(head.bytes())), steps);
    }

    Optional<RowKey> afterRange() {
        return steps.size() == 1
                ? Optional.empty()
                : Optional.of(cursor(steps.getFirst().to(), steps.subList(1, steps.size())));
    }

    private static RowKey cursor(String from, List<Step> steps) {
        var sink = new ByteSink(USUAL_BYTES);
        sink.putByte(OF_RANGES);
        sink.putSized(KeySpan.bytes(from));
        for (Step step : steps) {
            sink.putSized(KeySpan.bytes(step.to()));
            sink.putSized(step.row().bytes());
        }
        return new RowKey(sink.toByteArray());
    }
}
