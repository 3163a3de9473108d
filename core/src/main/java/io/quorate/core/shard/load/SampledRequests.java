package io.quorate.core.shard.load;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The sampled requests of one shard in a few seconds, and the parts of a [UseReport] that follow from them.
public final class SampledRequests {
    /// A name may be sampled so often by chance, which matters if each sample stands for several requests.
    private static final int CHANCE_COUNT = 5;

    /// Fewest samples from which a common beginning is taken.
    private static final int SAMPLES_MIN = 3;

    /// A group has the prefixes of at least one in so many of its requests.
    private static final int PREFIX_SHARE = 10;

    private static final int GROUPS_MAX = 32;

    /// Ordered pipelines cost two to four times as much over partitions, which so many threads make up for.
    private static final int PIPELINE_THREADS_MIN = 8;

    /// The share of a partition's requests from which one node has "nearly all".
    private static final double CLIENT_SHARE = 0.8;

    /// One request.
    ///
    /// @param placement the one by hash with all its keys; 0 if there is none
    /// @param partition negative for a transaction over several
    /// @param names those of its keys, one for each slot
    /// @param cost 0 unless it writes or blocks; more than 1 for a slow transaction
    /// @param isOrdered whether it would have to wait for an earlier request to another partition
    /// @param origin the node of its client; empty for this one
    record Entry(
            int placement, int partition, List<String> names, int cost, boolean isOrdered, Optional<NodeId> origin) {
        boolean isJoint() {
            return names.size() > 1;
        }
    }

    /// @param weight the number of requests that the entry stands for
    private record Weighed(Entry entry, int weight) {}

    private final long nanos;
    private final List<Weighed> all = new ArrayList<>();

    /// For each placement and name, the places of its requests.
    private final SortedMap<Integer, NavigableMap<String, BitSet>> places = new TreeMap<>();

    SampledRequests(long nanos) {
        this.nanos = Math.max(1, nanos);
    }

    void add(Entry entry, int weight) {
        if (entry.placement() != 0) {
            NavigableMap<String, BitSet> byName = places.computeIfAbsent(entry.placement(), _ -> new TreeMap<>());
            for (String name : entry.names())
                byName.computeIfAbsent(name, _ -> new BitSet()).set(all.size());
        }
        all.add(new Weighed(entry, weight));
    }

    /// Selects the pairs of names that are frequent, and of which one seldom comes with another partner. On a
    /// connection that many callers share, other neighbours meet by chance.
    static Predicate<Entry> fixedPairs(List<Entry> pairs) {
        Map<List<String>, Integer> pairCounts = new LinkedHashMap<>();
        Map<String, Integer> nameCounts = new TreeMap<>();
        for (Entry pair : pairs) {
            pairCounts.merge(pair.names(), 1, Integer::sum);
            for (String name : pair.names()) nameCounts.merge(name, 1, Integer::sum);
        }
        return pair -> {
            int count = pairCounts.getOrDefault(pair.names(), 0);
            return pair.isJoint()
                    && count > CHANCE_COUNT
                    && pair.names().stream().anyMatch(name -> 3 * count > 2 * nameCounts.getOrDefault(name, 0));
        };
    }

    private List<Weighed> at(BitSet its, Predicate<Entry> counts) {
        return its.stream()
                .mapToObj(all::get)
                .filter(each -> counts.test(each.entry()))
                .toList();
    }

    private long rateOf(Stream<Weighed> requests) {
        return Math.ceilDiv(requests.mapToLong(Weighed::weight).sum() * 1_000_000_000, nanos);
    }

    private long rateOf(Predicate<Entry> counts) {
        return rateOf(all.stream().filter(each -> counts.test(each.entry())));
    }

    /// The groups around the most frequent names (K4).
    ///
    /// @param gathered the prefixes of each placement
    public List<UseReport.Group> groups(IntFunction<PrefixSet> gathered) {
        List<UseReport.Group> groups = new ArrayList<>();
        places.forEach((placement, byName) -> {
            var explained = new BitSet();
            List<BitSet> frequent = byName.values().stream()
                    .filter(its -> its.cardinality() >= SAMPLES_MIN)
                    .sorted(Comparator.comparingInt(BitSet::cardinality).reversed())
                    .toList();
            for (BitSet its : frequent) {
                var fresh = (BitSet) its.clone();
                fresh.andNot(explained);
                List<Weighed> requests = at(fresh, entry -> entry.isJoint() && entry.cost() > 0);
                boolean isExact = requests.stream().allMatch(each -> each.weight() == 1);
                long rate = rateOf(requests.stream()
                        .skip(isExact ? SAMPLES_MIN - 1 : CHANCE_COUNT)
                        .map(each -> new Weighed(
                                each.entry(), each.weight() * each.entry().cost())));
                if (requests.size() < SAMPLES_MIN || rate == 0 || groups.size() == GROUPS_MAX) continue;
                explained.or(its);
                List<String> prefixes = prefixesOf(requests);
                boolean isNew = groups.stream()
                        .noneMatch(other -> other.placement() == placement
                                && other.prefixes().equals(prefixes));
                if (isNew && !prefixes.stream().allMatch(gathered.apply(placement)::hasName))
                    groups.add(new UseReport.Group(placement, prefixes, rate));
            }
        });
        return groups;
    }

    /// Sorts names by their leading letters, and takes the common beginning of each sort, up to its first digit.
    private static List<String> prefixesOf(List<Weighed> requests) {
        Map<String, List<String>> byWord = new TreeMap<>();
        for (Weighed request : requests)
            for (String name : request.entry().names())
                byWord.computeIfAbsent(wordOf(name), _ -> new ArrayList<>()).add(name);
        List<String> prefixes = new ArrayList<>();
        int leftCount = 0;
        for (List<String> names : byWord.values()) {
            if (names.size() < Math.max(SAMPLES_MIN, requests.size() / PREFIX_SHARE)) leftCount += names.size();
            else prefixes.add(beginningOf(Collections.min(names), Collections.max(names)));
        }
        // Names of random letters make many rare words.
        if (leftCount >= Math.max(2 * SAMPLES_MIN, requests.size() / 2)) prefixes.add("");
        return prefixes.stream().sorted().distinct().toList();
    }

    /// The leading letters, with any punctuation before them.
    private static String wordOf(String name) {
        int end = 0;
        while (end < name.length() && !Character.isLetterOrDigit(name.charAt(end))) end++;
        while (end < name.length() && Character.isLetter(name.charAt(end))) end++;
        return name.substring(0, end);
    }

    private static String beginningOf(String least, String greatest) {
        int end = 0;
        while (end < least.length()
                && least.charAt(end) == greatest.charAt(end)
                && !Character.isDigit(least.charAt(end))) end++;
        return least.substring(0, end);
    }

    /// The figures of a prefix, with a given size.
    public UseReport.Figures figures(WatchedPrefix watched, long bytes) {
        var its = new BitSet();
        places.getOrDefault(watched.placement(), Collections.emptyNavigableMap())
                .subMap(watched.prefix(), watched.prefix() + Character.MAX_VALUE)
                .values()
                .forEach(its::or);
        return new UseReport.Figures(
                rateOf(at(its, Entry::isJoint).stream()), rateOf(at(its, entry -> !entry.isJoint()).stream()), bytes);
    }

    /// The placements for which two thirds of all requests would stay within a part, without one name having most.
    ///
    /// @param threadCount the shards of all members
    public List<Integer> divisible(int threadCount, IntFunction<PrefixSet> gathered) {
        List<Integer> found = new ArrayList<>();
        places.forEach((placement, byName) -> {
            Predicate<Entry> stays = entry -> entry.placement() == placement
                    && entry.partition() >= 0
                    && !entry.isJoint()
                    && (!entry.isOrdered() || threadCount >= PIPELINE_THREADS_MIN)
                    && !gathered.apply(placement).hasName(entry.names().getFirst());
            long rate = rateOf(stays);
            if (3 * rate < 2 * rateOf(_ -> true)) return;
            BitSet hottest = Collections.max(byName.values(), Comparator.comparingInt(BitSet::cardinality));
            if (2 * rateOf(at(hottest, stays).stream()) < rate) found.add(placement);
        });
        return found;
    }

    /// See [UseReport#clients].
    public SortedMap<Integer, NodeId> clients(NodeId self) {
        Map<Integer, Map<NodeId, Long>> weights = new TreeMap<>();
        for (Weighed each : all) {
            if (each.entry().partition() < 0) continue;
            weights.computeIfAbsent(each.entry().partition(), _ -> new TreeMap<>())
                    .merge(each.entry().origin().orElse(self), (long) each.weight(), Long::sum);
        }
        SortedMap<Integer, NodeId> clients = new TreeMap<>();
        weights.forEach((partition, byNode) -> {
            double sum = byNode.values().stream().mapToDouble(Long::doubleValue).sum();
            byNode.forEach((node, weight) -> {
                if (weight.doubleValue() >= CLIENT_SHARE * sum) clients.put(partition, node);
            });
        });
        return clients;
    }
}
