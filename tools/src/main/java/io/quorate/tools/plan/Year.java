package io.quorate.tools.plan;

import io.quorate.tools.scenario.Timings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntConsumer;

/// The model of a table under faults. A partition is down while it lacks the replicas for reads or for writes, and
/// during a failover.
///
/// A replica that is rebuilt on another node does not fail until its own node is back. A lost majority is rebuilt as
/// soon as its nodes are back, as if an operator forced that at once.
final class Year {
    /// The reactions of a cluster.
    ///
    /// @param repairAfterSeconds infinite for never
    /// @param bytesPerSecond of one copy
    record Speeds(Timings timings, double repairAfterSeconds, double bytesPerSecond) {}

    /// @param keySeconds the time for which the average partition was down
    /// @param anySeconds the time for which any partition was down
    /// @param losesWrites whether acknowledged writes may be lost
    /// @param losesPartition whether all replicas of a partition were wiped
    record Outcome(double keySeconds, double anySeconds, boolean losesWrites, boolean losesPartition) {}

    private record Event(double at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Double.compare(at, other.at) : Long.compare(number, other.number);
        }
    }

    private final Layout layout;
    private final Speeds speeds;
    private final PriorityQueue<Event> events = new PriorityQueue<>();

    /// For each node, the faults that it has now, and whether its replicas are to be rebuilt elsewhere.
    private final int[] faultCounts;

    private final boolean[] isDead;
    private final int[] downInZone;
    private int downNodeCount;
    private int deadNodeCount;

    private final boolean[] isWiped;
    private final boolean[] isElsewhere;
    private final boolean[] isQueued;

    /// For each partition, the replicas that are down or wiped, and those that are wiped.
    private final int[] missingCounts;

    private final int[] wipedCounts;
    private final int[] leaderlessCounts;
    private final boolean[] isDown;
    private int downCount;

    /// The replicas to rebuild; those of partitions that miss several come first.
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();

    private int copyingCount;
    private long eventCount;
    private double now;
    private double keySeconds;
    private double anySeconds;
    private boolean losesWrites;
    private boolean losesPartition;

    private Year(Layout layout, Speeds speeds) {
        this.layout = layout;
        this.speeds = speeds;
        faultCounts = new int[layout.nodeCount()];
        isDead = new boolean[layout.nodeCount()];
        downInZone = new int[layout.zoneCount()];
        isWiped = new boolean[layout.nodeOfReplica.length];
        isElsewhere = new boolean[isWiped.length];
        isQueued = new boolean[isWiped.length];
        missingCounts = new int[layout.partitionCount()];
        wipedCounts = new int[missingCounts.length];
        leaderlessCounts = new int[missingCounts.length];
        isDown = new boolean[missingCounts.length];
    }

    /// Lets faults strike a healthy cluster, and counts until it is healthy again.
    static Outcome of(Layout layout, Speeds speeds, List<Hazard.Fault> faults) {
        var year = new Year(layout, speeds);
        for (Hazard.Fault fault : faults.stream()
                .sorted(Comparator.comparingDouble(Hazard.Fault::at))
                .toList()) {
            while (!year.events.isEmpty() && year.events.element().at() <= fault.at()) year.take(year.events.remove());
            year.take(new Event(fault.at(), 0, () -> year.begin(fault)));
        }
        while (!year.events.isEmpty()) year.take(year.events.remove());
        return new Outcome(
                Math.min(year.keySeconds, Hazard.YEAR),
                Math.min(year.anySeconds, Hazard.YEAR),
                year.losesWrites,
                year.losesPartition);
    }

    private void at(double time, Runnable action) {
        events.add(new Event(time, eventCount++, action));
    }

    private void take(Event event) {
        keySeconds += (event.at() - now) * downCount / isDown.length;
        if (downCount > 0) anySeconds += event.at() - now;
        now = event.at();
        event.action().run();
        startCopies();
    }

    // ---- Faults ----

    private void begin(Hazard.Fault fault) {
        List<Integer> deposed = new ArrayList<>();
        int voterCount = 0;
        for (int node = fault.first(); node < fault.end(); node++) {
            boolean wasUp = faultCounts[node]++ == 0;
            if (wasUp) countDown(node, 1);
            if (wasUp && layout.isVoter[node]) voterCount++;
            for (int replica : layout.replicasOfNode[node]) {
                if (isElsewhere[replica] || isWiped[replica]) continue;
                int partition = layout.partitionOfReplica[replica];
                if (wasUp) miss(partition, 1);
                if (wasUp && replica == layout.replicaStarts[partition] && layout.needs[partition].hasLeader())
                    deposed.add(partition);
                if (fault.wipes()) wipe(replica, partition);
            }
        }
        // A voter that fails alone is replaced within seconds.
        if (voterCount > 0 && 2 * voterCount >= layout.voterCount) goWithoutLeaders(deposed, fault.seconds());
        else failOver(deposed, fault.seconds());
        if (fault.seconds() > speeds.repairAfterSeconds())
            at(now + speeds.repairAfterSeconds(), () -> declareDead(fault));
        at(now + fault.seconds(), () -> end(fault));
    }

    private void wipe(int replica, int partition) {
        isWiped[replica] = true;
        wipedCounts[partition]++;
        Needs needs = layout.needs[partition];
        losesWrites |= needs.losesWithLeader()
                ? replica == layout.replicaStarts[partition]
                : wipedCounts[partition] >= needs.holders();
        losesPartition |= wipedCounts[partition] == layout.size(partition);
    }

    private void failOver(List<Integer> deposed, double faultSeconds) {
        double seconds = Math.min(faultSeconds, speeds.timings().failoverSeconds());
        int count = 0;
        for (int partition : deposed) {
            if (isDown[partition]) continue;
            count++;
            losesWrites |= layout.needs[partition].losesWithLeader();
        }
        keySeconds += seconds * count / isDown.length;
        if (count > 0 && downCount == 0) anySeconds += seconds;
    }

    private void goWithoutLeaders(List<Integer> deposed, double seconds) {
        IntConsumer count = change -> {
            for (int partition : deposed) {
                leaderlessCounts[partition] += change;
                miss(partition, 0);
            }
        };
        count.accept(1);
        at(now + seconds, () -> count.accept(-1));
    }

    private void end(Hazard.Fault fault) {
        for (int node = fault.first(); node < fault.end(); node++) {
            if (--faultCounts[node] > 0) continue;
            countDown(node, -1);
            if (isDead[node]) deadNodeCount--;
            isDead[node] = false;
            for (int replica : layout.replicasOfNode[node]) {
                int partition = layout.partitionOfReplica[replica];
                if (isElsewhere[replica]) isElsewhere[replica] = false;
                else if (!isWiped[replica]) miss(partition, -1);
                enqueue(partition);
            }
        }
    }

    private void countDown(int node, int change) {
        downNodeCount += change;
        downInZone[layout.zoneOfNode[node]] += change;
    }

    private void miss(int partition, int change) {
        missingCounts[partition] += change;
        Needs needs = layout.needs[partition];
        int living = layout.size(partition) - missingCounts[partition];
        boolean isNow = living < Math.max(needs.writers(), needs.readers()) || leaderlessCounts[partition] > 0;
        if (isNow != isDown[partition]) downCount += isNow ? 1 : -1;
        isDown[partition] = isNow;
    }

    // ---- Repair ----

    private void declareDead(Hazard.Fault fault) {
        int silentCount = downNodeCount - deadNodeCount;
        if (silentCount > 1 && 4 * silentCount > layout.nodeCount() - deadNodeCount) return;
        for (int node = fault.first(); node < fault.end(); node++) {
            if (!isDead[node]) deadNodeCount++;
            isDead[node] = true;
            for (int replica : layout.replicasOfNode[node]) enqueue(layout.partitionOfReplica[replica]);
        }
    }

    private void enqueue(int partition) {
        if (missingCounts[partition] == 0) return;
        for (int replica = layout.replicaStarts[partition]; replica < layout.replicaStarts[partition + 1]; replica++) {
            if (!canCopy(replica)) continue;
            if (missingCounts[partition] > 1) queue.addFirst(replica);
            else if (!isQueued[replica]) queue.addLast(replica);
            isQueued[replica] = true;
        }
    }

    /// True if a replica is missing, a node can take it, and enough others are there.
    private boolean canCopy(int replica) {
        int node = layout.nodeOfReplica[replica];
        int partition = layout.partitionOfReplica[replica];
        int size = layout.size(partition);
        if (!isMissing(replica)) return false;
        if (faultCounts[node] == 0)
            return 2 * missingCounts[partition] < size || missingCounts[partition] == wipedCounts[partition];
        int zone = layout.zoneOfNode[node];
        boolean hasRoom = layout.nodeCount() - downNodeCount >= size
                && (!layout.needsOwnZones || layout.zoneCount() > size || downInZone[zone] < layout.zoneSize(zone));
        return isDead[node] && hasRoom && 2 * missingCounts[partition] < size;
    }

    private boolean isMissing(int replica) {
        return !isElsewhere[replica] && (isWiped[replica] || faultCounts[layout.nodeOfReplica[replica]] > 0);
    }

    private void startCopies() {
        while (copyingCount < Pace.copiesAtOnce(layout.nodeCount()) && !queue.isEmpty()) {
            int replica = queue.removeFirst();
            if (!isQueued[replica]) continue;
            isQueued[replica] = false;
            if (!canCopy(replica)) continue;
            int partition = layout.partitionOfReplica[replica];
            double bytes = wipedCounts[partition] == layout.size(partition) ? 0 : layout.bytes[partition];
            copyingCount++;
            at(
                    now + speeds.timings().copySeconds() + bytes / speeds.bytesPerSecond(),
                    () -> copied(replica, partition));
        }
    }

    private void copied(int replica, int partition) {
        copyingCount--;
        if (canCopy(replica)) {
            if (isWiped[replica]) wipedCounts[partition]--;
            isWiped[replica] = false;
            isElsewhere[replica] = faultCounts[layout.nodeOfReplica[replica]] > 0;
            miss(partition, -1);
        }
        enqueue(partition);
    }
}
