package io.quorate.core.control.placement;

import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import io.quorate.core.table.WatchedPrefix.Objection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the prefixes of one placement that the cluster gathers and releases by itself (K4 to K6).
///
/// A group of prefixes is watched when shards first report it, and judged by its figures when they report it again.
final class Gatherer {
    /// Joint requests a second with one key from which its group is gathered. A worker that makes one request at a
    /// time reaches few on a busy machine.
    private static final int RATE_MIN = 4;

    private static final long BYTES_MAX = 1L << 30;

    /// A prefix needs at least one joint request in so many.
    private static final int JOINT_SHARE = 20;

    /// Rounds below that share after which a prefix is released: an hour.
    private static final int RELEASE_ROUNDS = 720;

    /// Rounds for which a prefix stays watched. A slow queue works in bursts, and is not seen in every round.
    private static final int WATCH_ROUNDS = 6;

    private final Rules rules;

    /// The prefixes of the last rounds' groups that are not gathered, and the rounds since each was reported.
    private final SortedMap<String, Objection> candidates = new TreeMap<>();

    private final SortedMap<String, Integer> unseenRounds = new TreeMap<>();

    /// For each automatic prefix, the rounds in a row with too few joint requests. Idle rounds do not count.
    private final SortedMap<String, Integer> rareRounds = new TreeMap<>();

    /// The groups of the last hour of a whole placement, with the rounds since each was reported.
    private final Map<List<String>, Integer> remembered = new LinkedHashMap<>();

    private boolean isUndecided;

    Gatherer(Rules rules) {
        this.rules = rules;
    }

    /// The prefixes whose figures the next round needs.
    Stream<WatchedPrefix> watched(int placement) {
        return Stream.concat(candidates.keySet().stream(), rareRounds.keySet().stream())
                .map(prefix -> new WatchedPrefix(placement, prefix, candidates.getOrDefault(prefix, Objection.NONE)));
    }

    /// True if the last round has found a group whose figures are not known yet.
    boolean isUndecided() {
        return isUndecided;
    }

    /// Notes the groups of a placement that has no reason to split yet. The load that gives it one may starve them.
    void remember(List<UseReport.Group> groups) {
        remembered.replaceAll((_, rounds) -> rounds + 1);
        remembered.values().removeIf(rounds -> rounds > RELEASE_ROUNDS);
        for (UseReport.Group group : groups) {
            boolean hasRoom = remembered.size() < PrefixSet.COUNT_MAX || remembered.containsKey(group.prefixes());
            if (hasRoom && group.rate() >= RATE_MIN) remembered.put(group.prefixes(), 0);
        }
    }

    /// The groups that were [noted][#remember].
    Stream<UseReport.Group> remembered(int placement) {
        return remembered.keySet().stream().map(prefixes -> new UseReport.Group(placement, prefixes, RATE_MIN));
    }

    /// The prefixes that should be gathered: more than now, fewer, or the same.
    ///
    /// @param groups those of all shards
    /// @param figures the sums of all shards for the [#watched] prefixes
    PrefixSet next(PrefixSet now, List<UseReport.Group> groups, Map<String, UseReport.Figures> figures) {
        List<String> released = released(now, figures);
        Map<List<String>, Long> rates = new LinkedHashMap<>();
        for (UseReport.Group group : groups) rates.merge(group.prefixes(), group.rate(), Long::sum);
        unseenRounds.replaceAll((_, count) -> count + 1);
        unseenRounds.entrySet().removeIf(each -> each.getValue() >= WATCH_ROUNDS || now.hasName(each.getKey()));
        candidates.keySet().retainAll(unseenRounds.keySet());
        isUndecided = false;
        PrefixSet wanted = now;
        for (Map.Entry<List<String>, Long> group : rates.entrySet()) {
            if (group.getValue() < rules.limit(rules.rate(RATE_MIN), 1)) continue;
            if (candidates.size() >= PrefixSet.COUNT_MAX && Collections.disjoint(candidates.keySet(), group.getKey()))
                continue;
            List<String> missing = group.getKey().stream()
                    .filter(prefix -> !now.hasName(prefix))
                    .toList();
            boolean isFull = wanted.origins().size() + missing.size() > PrefixSet.COUNT_MAX;
            for (String prefix : missing)
                candidates.put(
                        prefix,
                        isFull
                                ? Objection.FULL
                                : objectionTo(prefix, figures.getOrDefault(prefix, UseReport.Figures.NONE)));
            for (String prefix : missing) unseenRounds.put(prefix, 0);
            // With one prefix left out, the requests would still cross.
            if (missing.stream().anyMatch(prefix -> candidates.get(prefix) != Objection.NONE)) continue;
            if (figures.keySet().containsAll(missing))
                wanted = wanted.with(
                        missing.stream()
                                .filter(Predicate.not(wanted::hasName))
                                .toList()
                                .reversed(),
                        GatherMode.AUTO);
            else isUndecided = true;
        }
        return wanted.equals(now) ? now.without(released) : wanted;
    }

    private static Objection objectionTo(String prefix, UseReport.Figures figures) {
        if (prefix.isEmpty()) return Objection.EMPTY;
        if (figures.bytes() > BYTES_MAX) return Objection.LARGE;
        return isRare(figures) ? Objection.RARE : Objection.NONE;
    }

    private static boolean isRare(UseReport.Figures figures) {
        return JOINT_SHARE * figures.jointRate() < figures.jointRate() + figures.singleRate();
    }

    private List<String> released(PrefixSet now, Map<String, UseReport.Figures> figures) {
        rareRounds.keySet().removeIf(prefix -> now.origins().get(prefix) != GatherMode.AUTO);
        List<String> released = new ArrayList<>();
        now.origins().forEach((prefix, origin) -> {
            if (origin != GatherMode.AUTO) return;
            UseReport.Figures its = figures.getOrDefault(prefix, UseReport.Figures.NONE);
            int count = rareRounds.getOrDefault(prefix, 0);
            if (isRare(its)) count++;
            else if (its.jointRate() > 0) count = 0;
            rareRounds.put(prefix, count);
            if (count >= rules.limit(RELEASE_ROUNDS, 1)) released.add(prefix);
        });
        return released;
    }
}
