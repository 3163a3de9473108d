package io.quorate.core.control.metadata;

import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Objects;
import java.util.Optional;

/// One attempt to move keys between two partitions. It takes effect by [Change.SpanMoved], and only if neither
/// partition has had a new epoch or another move meanwhile, and no table has changed. So once [#isPossible] is false,
/// it stays false, and every later leader of either partition knows the outcome.
///
/// @param id random, not 0
/// @param table the table that moves to another placement; empty for a split or a merge, which move all tables; or
///     [#GATHERING]
/// @param tablesIndex see [Tables#index()]
/// @param keptUntilMillis for the bound of a split: see [Spans.Share#keptUntilMillis]
public record Move(
        long id, End source, End target, KeySpan span, String table, long tablesIndex, long keptUntilMillis) {
    /// Stands for the table of a move that gathers or releases keys of all tables. No table has this name.
    public static final String GATHERING = ":";

    /// A partition as it was when the move began.
    ///
    /// @param version see [Spans.Share#version]
    public record End(PartitionId partition, long epoch, long version) {
        /// A partition as it is now; empty if it does not exist.
        public static Optional<End> of(Metadata metadata, PartitionId partition) {
            Placements placements = metadata.placements();
            return placements
                    .find(partition)
                    .map(state -> new End(partition, state.epoch(), placements.spanVersion(partition)));
        }

        private boolean isUnchanged(Metadata metadata, Rules rules) {
            return of(metadata, partition)
                    .filter(now ->
                            now.version == version && (now.epoch == epoch || !rules.hold(Rule.EPOCH_CANCELS_MOVE)))
                    .isPresent();
        }

        private void encode(ByteSink sink) {
            partition.encode(sink);
            sink.putVarint(epoch);
            sink.putVarint(version);
        }

        private static End decode(ByteSource source) {
            return new End(PartitionId.decode(source), source.getVarint(), source.getVarint());
        }
    }

    /// True while this move may still take effect.
    public boolean isPossible(Metadata metadata, Rules rules) {
        return metadata.tables().index() == tablesIndex
                && source.isUnchanged(metadata, rules)
                && target.isUnchanged(metadata, rules);
    }

    public boolean isOfGathering() {
        return table.equals(GATHERING);
    }

    /// True if keys of one table move to another placement.
    public boolean isRelocation() {
        return !table.isEmpty() && !isOfGathering();
    }

    /// The keys of the span that belong in the target afterwards, by the metadata with which the move begins.
    public GatheredKeys.Side side(Placements placements) {
        GatheredKeys keys = Objects.requireNonNull(placements.byId().get(target.partition.placement()))
                .spans()
                .gathered();
        if (isOfGathering()) return new GatheredKeys.Side(keys.reaching(span.endSlot()), keys.isGrowing());
        return new GatheredKeys.Side(keys, placements.isCommon(isRelocation() ? target.partition : source.partition));
    }

    /// True if a range moves into its neighbour.
    public boolean isMerge(Metadata metadata) {
        return table.isEmpty()
                && target.partition.isRanged()
                && metadata.placements().spanOf(target.partition).isPresent();
    }

    public void encode(ByteSink sink) {
        sink.putLong(id);
        source.encode(sink);
        target.encode(sink);
        span.encode(sink);
        sink.putText(table);
        sink.putVarint(tablesIndex);
        sink.putVarint(keptUntilMillis);
    }

    public static Move decode(ByteSource bytes) {
        return new Move(
                bytes.getLong(),
                End.decode(bytes),
                End.decode(bytes),
                KeySpan.decode(bytes),
                bytes.getText(),
                bytes.getVarint(),
                bytes.getVarint());
    }
}
