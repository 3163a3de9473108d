package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Division;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Decides, on the controller, when a placement that has begun whole is spread, and which keys are gathered.
///
/// A whole placement gathers nothing until it is about to spread. Then its gathered keys move first, so that they are
/// never parted. All state is a memory of the last rounds: a new controller only takes longer.
public final class LayoutPlanner {
    /// A thread is busy from this share of a core on. Another is idle up to the second share, if its machine has the
    /// third to spare: on a busy machine, a thread runs little because it gets no core.
    private static final int BUSY_PERCENT = 80;

    private static final int IDLE_PERCENT = 60;
    private static final int SPARE_PERCENT = 75;

    /// Busy rounds in a row after which a placement is spread, which is for good.
    private static final int BUSY_ROUNDS = 4;

    /// Most rounds for which ever new groups put a split off.
    private static final int DELAY_ROUNDS_MAX = 6;

    private final class Memory {
        final Gatherer gatherer = new Gatherer(rules);
        int busyRounds;
        int delayRounds;
    }

    private final Rules rules;
    private final SortedMap<Integer, Memory> byPlacement = new TreeMap<>();

    /// The figures of one round.
    ///
    /// @param watched the prefixes that were asked for
    /// @param led the figures of partitions, by their codes
    public record Round(List<WatchedPrefix> watched, Collection<UseReport> uses, Map<Integer, LoadReport.Led> led) {
        private Map<String, UseReport.Figures> figuresOf(int placement) {
            Map<String, UseReport.Figures> sums = new TreeMap<>();
            for (UseReport report : uses) {
                for (int i = 0; i < Math.min(watched.size(), report.figures().size()); i++) {
                    if (watched.get(i).placement() == placement)
                        sums.merge(watched.get(i).prefix(), report.figures().get(i), UseReport.Figures::plus);
                }
            }
            return sums;
        }

        private boolean isBusy(int placement) {
            return uses.stream()
                            .anyMatch(its -> its.work().threadPercent() >= BUSY_PERCENT
                                    && its.divisible().contains(placement))
                    && uses.stream()
                            .map(UseReport::work)
                            .anyMatch(its -> its.threadPercent() <= IDLE_PERCENT && its.idlePercent() >= SPARE_PERCENT);
        }
    }

    public LayoutPlanner(Rules rules) {
        this.rules = rules;
    }

    /// The prefixes to ask for in the next round.
    public List<WatchedPrefix> watched() {
        return byPlacement.entrySet().stream()
                .flatMap(each -> each.getValue().gatherer.watched(each.getKey()))
                .toList();
    }

    /// The changes of one round; to be called every five seconds.
    public List<Change> next(Metadata metadata, Round round) {
        byPlacement.keySet().retainAll(metadata.placements().byId().keySet());
        List<Change> changes = new ArrayList<>();
        for (Placement placement : metadata.placements().byId().values()) {
            boolean isKnown = placement.of().division() == Division.HASH
                    && placement.spans().owners().stream()
                            .allMatch(owner ->
                                    round.led().containsKey(new PartitionId(placement.id(), owner.number()).code()));
            if (isKnown) next(metadata, placement, round).ifPresent(changes::add);
        }
        return changes;
    }

    private Optional<Change> next(Metadata metadata, Placement placement, Round round) {
        int id = placement.id();
        Memory memory = byPlacement.computeIfAbsent(id, _ -> new Memory());
        memory.busyRounds = round.isBusy(id) ? memory.busyRounds + 1 : 0;
        Spans spans = placement.spans();
        Optional<Spreading> reason = (memory.busyRounds >= BUSY_ROUNDS
                        ? Optional.of(Spreading.BY_LOAD)
                        : bySize(placement, metadata.members(), round))
                .filter(its -> its.compareTo(spans.spreading()) > 0);
        GatheredKeys keys = spans.gathered();
        boolean isWhole = spans.ownersWithCommon().size() == 1;
        boolean isAuto = metadata.placements().policy().gather() == GatherMode.AUTO;
        List<UseReport.Group> groups = round.uses().stream()
                .flatMap(its -> its.groups().stream())
                .filter(group -> isAuto && group.placement() == id)
                .toList();
        if (isWhole && reason.isEmpty()) {
            memory.gatherer.remember(groups);
            groups = List.of();
        } else if (isWhole && isAuto) {
            groups = Stream.concat(groups.stream(), memory.gatherer.remembered(id))
                    .toList();
        }
        PrefixSet wanted =
                memory.gatherer.next(keys.next(), groups, isAuto ? round.figuresOf(id) : Collections.emptyMap());
        if (keys.isChanging()) return Optional.empty();
        boolean gathers = isAuto && !wanted.equals(keys.next());
        memory.delayRounds = reason.isPresent() ? memory.delayRounds + 1 : 0;
        if (reason.isPresent() && (!gathers && !memory.gatherer.isUndecided() || memory.delayRounds > DELAY_ROUNDS_MAX))
            return Optional.of(new Change.PlacementSpread(id, reason.get()));
        return gathers ? Optional.of(new Change.Gathered(id, keys.version(), wanted)) : Optional.empty();
    }

    private Optional<Spreading> bySize(Placement placement, Members members, Round round) {
        if (placement.spans().spreading() != Spreading.WHOLE) return Optional.empty();
        return placement.spans().owners().stream()
                .flatMap(owner ->
                        Optional.ofNullable(round.led().get(new PartitionId(placement.id(), owner.number()).code()))
                                .flatMap(led -> placement.whyTooLarge(owner.span(), led, members, rules))
                                .stream())
                .findFirst();
    }
}
