package io.quorate.core.control.metadata;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Regions;
import io.quorate.core.table.TableSetting;
import io.quorate.core.table.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Decides where replicas should be: a consistent-hash ring, as a pure function of the members.
///
/// The preference list of a partition contains all nodes, clockwise from the partition's place on the ring, in rounds
/// that take one node from each zone. The partition's replicas are the first nodes of the list, for every placement
/// class. A node that joins takes its share from all others, and nothing moves between these; the reverse holds for a
/// node that leaves.
///
/// With several regions, each placement class arranges that list by its [Regions].
///
/// Dead members come last, so they keep only the replicas for which there are no other nodes, zones or regions.
///
/// @see <a href="https://doi.org/10.1145/258533.258660">Karger et al. 1997, Consistent hashing and random
///     trees</a>
public final class Ring {
    /// The limit for the sum of the weights of all members that were not removed.
    static final int SEATS_MAX = 4_096;

    /// Odd, so that any 64 partitions in a row begin at all arcs.
    private static final int ARC_STEP = 37;

    private final Partitioning partitioning;
    private final SortedMap<Integer, Member> bySeat = new TreeMap<>();
    /// All nodes for each arc, best first.
    private final List<List<NodeId>> preferenceLists = new ArrayList<>(SeatOrder.ARCS);

    /// The seats of each arc, in order.
    private final int[][] arcs;

    /// The lists of [#preferenceList(Placement, int)] that are not those of an arc.
    private final Map<PartitionId, Made> made = new TreeMap<>();

    private record Made(List<NodeId> pins, List<NodeId> list) {}

    private final Set<NodeId> dead = new TreeSet<>();
    private final Map<NodeId, String> regions = new TreeMap<>();
    private final Map<NodeId, String> domains = new TreeMap<>();
    private final TableSetting setting;

    /// @param members the nodes that may hold replicas, in any order
    public Ring(Collection<Member> members, Partitioning partitioning) {
        this.partitioning = partitioning;
        for (Member member : members) for (int seat : member.seats()) bySeat.put(seat, member);
        for (Member member : members) if (member.isDead()) dead.add(member.id());
        setting = settingOf(members);
        for (Member member : members) {
            Description its = member.description();
            regions.put(member.id(), its.region());
            domains.put(member.id(), hasNamedRegions(setting.regions()) ? its.domain() : its.zone());
        }
        arcs = SeatOrder.of(Math.min(bySeat.isEmpty() ? 0 : bySeat.lastKey() + 1, SeatOrder.SEATS_MAX));
        for (int arc = 0; arc < arcs.length; arc++)
            preferenceLists.add(inRounds(clockwise(arc, SeatOrder.SEATS_MAX, arc)));
    }

    /// The ring of a cluster's members.
    public static Ring of(Metadata metadata) {
        return new Ring(metadata.members().takingPart(), metadata.partitioning());
    }

    /// The numbers of some members, of their zones and of their regions.
    public static TableSetting settingOf(Collection<Member> members) {
        Map<String, List<String>> zones = new TreeMap<>();
        for (Member member : members)
            zones.computeIfAbsent(member.description().region(), _ -> new ArrayList<>())
                    .add(member.description().zone());
        SortedMap<String, TableSetting.Size> sizes = new TreeMap<>();
        zones.forEach((region, its) -> sizes.put(
                region,
                new TableSetting.Size(new TreeSet<>(its)
                        .stream().map(zone -> Collections.frequency(its, zone)).toList())));
        int zoneCount = hasNamedRegions(sizes)
                ? sizes.values().stream().mapToInt(TableSetting.Size::zoneCount).sum()
                : (int) zones.values().stream().flatMap(List::stream).distinct().count();
        return new TableSetting(true, Math.max(1, members.size()), Math.max(1, zoneCount), sizes);
    }

    /// False while the nodes of one region are being given its name: their zones are still the same.
    private static boolean hasNamedRegions(Map<String, TableSetting.Size> sizes) {
        return sizes.size() - (sizes.containsKey("") ? 1 : 0) > 1;
    }

    /// The best nodes for a partition with a leader, best first: its pins, then those of its arc. In a cluster with
    /// more seats than arcs, the partitions of one arc differ in their further seats.
    public List<NodeId> preferenceList(Placement placement, int number) {
        return arranged(listOf(placement, number), placement.of());
    }

    /// A list in the order of a class: the replicas first, and among them those of the leader's region.
    private List<NodeId> arranged(List<NodeId> list, PlacementClass of) {
        // While nodes are being given their regions, the first of each would get a replica of everything.
        boolean isHalfNamed = setting.regions().containsKey("") && of.regions().equals(Regions.NONE);
        if (setting.regions().size() < 2 || isHalfNamed) return deadLast(list, of);
        List<NodeId> order = new ArrayList<>(deadLast(list, of));
        Comparator<NodeId> homeFirst =
                Comparator.comparing(node -> !of.regions().leader().equals(regionOf(node)));
        boolean hasHome = !of.regions().leader().isEmpty()
                && setting.regions().containsKey(of.regions().leader());
        if (hasHome && of.regions().survive() == Regions.Survive.ZONE) {
            order.sort(homeFirst);
            return order;
        }
        // Only these may come before all others: one node of each zone, or the living ones.
        int headCount = of.zones() == Zones.SPREAD
                ? setting.zoneCount()
                : (int) order.stream().filter(node -> !dead.contains(node)).count();
        List<NodeId> head = order.subList(0, headCount);
        Map<String, Integer> counts = new TreeMap<>();
        Map<NodeId, Integer> rounds = new TreeMap<>();
        head.sort(Comparator.comparing(dead::contains));
        for (NodeId node : head) rounds.put(node, counts.merge(regionOf(node), 1, Integer::sum));
        Comparator<NodeId> byRound = Comparator.comparing(node -> rounds.getOrDefault(node, 0));
        head.sort(hasHome ? byRound.thenComparing(homeFirst) : byRound);
        if (of.regions().survive() == Regions.Survive.REGION) avoidRegionMajority(order, replicaCount(of));
        if (hasHome) order.subList(0, replicaCount(of)).sort(homeFirst);
        return order;
    }

    /// Moves a node back in the order if its region would otherwise have half of the replicas. A dead node of
    /// another region then keeps its replica. With fewer than three regions nothing changes.
    private void avoidRegionMajority(List<NodeId> order, int count) {
        Map<String, Integer> counts = new TreeMap<>();
        List<NodeId> replicas = new ArrayList<>();
        for (NodeId node : order) {
            if (replicas.size() == count) break;
            if (2 * counts.merge(regionOf(node), 1, Integer::sum) < count) replicas.add(node);
        }
        if (replicas.size() < count) return;
        order.removeAll(replicas);
        order.addAll(0, replicas);
    }

    private String regionOf(NodeId node) {
        return regions.getOrDefault(node, "");
    }

    /// The nodes that should follow a partition: one in each of its class's follower regions that has no replica,
    /// and as many more as it has fewer voters than copies.
    public List<NodeId> followers(Placement placement, int number) {
        Set<String> lacking = new TreeSet<>(placement.of().regions().followers());
        if (!hasFollowers(placement.of())) return List.of();
        List<NodeId> voters = replicas(placement, number);
        voters.stream().filter(node -> !dead.contains(node)).forEach(node -> lacking.remove(regionOf(node)));
        List<NodeId> followers = new ArrayList<>();
        for (NodeId node : listOf(placement, number)) {
            if (!dead.contains(node) && lacking.remove(regionOf(node))) followers.add(node);
        }
        int count = Math.min(setting.copyCount(placement.of()) - voters.size(), Regions.FOLLOWERS_MAX);
        for (NodeId node : listOf(placement, number)) {
            if (followers.size() >= count) break;
            if (!dead.contains(node) && !voters.contains(node) && !followers.contains(node)) followers.add(node);
        }
        return followers;
    }

    /// False if no partition of a class should have followers.
    public boolean hasFollowers(PlacementClass of) {
        return !of.regions().followers().isEmpty() || setting.replicaCount(of) < setting.copyCount(of);
    }

    /// In the lists a dead node is the last of its zone. Unless each replica needs its own zone, it is the last of all.
    private List<NodeId> deadLast(List<NodeId> list, PlacementClass of) {
        if (dead.isEmpty() || of.zones() == Zones.SPREAD) return list;
        List<NodeId> order = new ArrayList<>(list);
        if (!order.removeIf(dead::contains)) return list;
        for (NodeId node : list) if (dead.contains(node)) order.add(node);
        return Collections.unmodifiableList(order);
    }

    private List<NodeId> listOf(Placement placement, int number) {
        int born = placement.spans().bornCount();
        boolean isBorn = number < born && !placement.of().isRanged();
        int arc = isBorn ? number * SeatOrder.ARCS / born : (number * ARC_STEP + placement.id()) % SeatOrder.ARCS;
        boolean hasOwnArc = isBorn && born <= SeatOrder.ARCS || bySeat.isEmpty() || bySeat.lastKey() < SeatOrder.ARCS;
        List<NodeId> pins = placement.spans().shares().get(number).pins();
        if (hasOwnArc && pins.isEmpty()) return preferenceLists.get(arc);
        var id = new PartitionId(placement.id(), number);
        Made known = made.get(id);
        if (known != null && known.pins().equals(pins)) return known.list();
        Collection<Member> order = new LinkedHashSet<>();
        for (NodeId pin : pins)
            bySeat.values().stream()
                    .filter(member -> member.id().equals(pin))
                    .limit(1)
                    .forEach(order::add);
        order.addAll(hasOwnArc ? clockwise(arc, SeatOrder.SEATS_MAX, arc) : clockwise(arc, SeatOrder.ARCS, id.code()));
        List<NodeId> list = inRounds(order);
        made.put(id, new Made(pins, list));
        return list;
    }

    /// The nodes that should hold a partition with a leader, best first.
    public List<NodeId> replicas(Placement placement, int number) {
        return preferenceList(placement, number).subList(0, replicaCount(placement.of()));
    }

    /// The best nodes, best first, for a partition that has never split.
    ///
    /// @param partition 0 to the number of partitions - 1
    public List<NodeId> preferenceList(int partition) {
        // With fewer partitions than arcs, each begins at an arc of its own; with more, neighbours share one.
        return preferenceLists.get((int) ((long) partition * SeatOrder.ARCS / partitioning.count()));
    }

    /// As above, in the order of a class.
    public List<NodeId> preferenceList(int partition, PlacementClass placement) {
        return arranged(preferenceList(partition), placement);
    }

    /// The nodes that should hold a partition of a class, best first; no more than there are nodes.
    public List<NodeId> replicas(int partition, PlacementClass placement) {
        return preferenceList(partition, placement).subList(0, replicaCount(placement));
    }

    /// Number of voters that a class gets: see [TableSetting#replicaCount].
    public int replicaCount(PlacementClass placement) {
        return regions.isEmpty() ? 0 : setting.replicaCount(placement);
    }

    /// The replica set of each partition in a new placement.
    ///
    /// @throws IllegalArgumentException if the ring has no nodes
    public List<ReplicaSet> replicaSets(PlacementClass placement) {
        int count = Placement.bornCount(placement, partitioning);
        List<ReplicaSet> sets = new ArrayList<>(count);
        for (int partition = 0; partition < count; partition++) {
            sets.add(ReplicaSet.of(arranged(preferenceLists.get(partition * SeatOrder.ARCS / count), placement)
                    .subList(0, replicaCount(placement))));
        }
        return sets;
    }

    /// As above, for a placement with leaders that is about to get a number.
    public List<ReplicaSet> replicaSets(PlacementClass of, int id) {
        var born = new Placement(
                id,
                of,
                replicaSets(of).stream().map(set -> PartitionState.born(0, set)).toList());
        return IntStream.range(0, born.partitions().size())
                .mapToObj(number -> ReplicaSet.of(replicas(born, number)))
                .toList();
    }

    /// The members in the order of an arc. Seats from a number on have hashed places between the others, and only the
    /// first few of each zone are listed then.
    private Collection<Member> clockwise(int arc, int balancedCount, long seed) {
        Map<String, TreeMap<Long, Member>> byZone = new TreeMap<>();
        boolean isCut = !bySeat.isEmpty() && bySeat.lastKey() >= balancedCount;
        long width = (1L << Integer.SIZE) / balancedCount;
        int rank = 0;
        for (int seat : arcs[arc]) {
            if (seat >= balancedCount) continue;
            long place = width * rank++ + (SeatOrder.mixed(seed) >>> 1) % width;
            Member member = bySeat.get(seat);
            if (member != null) enter(byZone, place * SEATS_MAX + seat, member, isCut);
        }
        bySeat.tailMap(balancedCount)
                .forEach((seat, member) -> enter(
                        byZone,
                        (SeatOrder.mixed(seed * SEATS_MAX + seat) >>> Integer.SIZE) * SEATS_MAX + seat,
                        member,
                        isCut));
        Map<Long, Member> all = new TreeMap<>();
        byZone.values().forEach(all::putAll);
        return new LinkedHashSet<>(all.values());
    }

    private void enter(Map<String, TreeMap<Long, Member>> byZone, long place, Member member, boolean isCut) {
        TreeMap<Long, Member> best = byZone.computeIfAbsent(domainOf(member), _ -> new TreeMap<>());
        if (!isCut) {
            best.put(place, member);
            return;
        }
        if (best.size() == ReplicaSet.NODES_MAX && best.lastKey() < place) return;
        // A member with several seats counts once, with its first.
        if (best.headMap(place).containsValue(member)) return;
        best.values().remove(member);
        best.put(place, member);
        if (best.size() > ReplicaSet.NODES_MAX) best.pollLastEntry();
    }

    private String domainOf(Member member) {
        return domains.getOrDefault(member.id(), "");
    }

    private List<NodeId> inRounds(Collection<Member> clockwise) {
        // Without rounds, two of three replicas could be in one zone while another zone has none.
        record Place(int round, int position, NodeId node) {}
        Map<String, Integer> rounds = new TreeMap<>();
        List<Place> places = new ArrayList<>(clockwise.size());
        for (Member member :
                clockwise.stream().sorted(Comparator.comparing(Member::isDead)).toList()) {
            int round = rounds.merge(domainOf(member), 1, Integer::sum);
            places.add(new Place(round, places.size(), member.id()));
        }
        places.sort(Comparator.comparingInt(Place::round).thenComparingInt(Place::position));
        return places.stream().map(Place::node).toList();
    }
}
