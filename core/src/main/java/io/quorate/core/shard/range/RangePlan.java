package io.quorate.core.shard.range;

import io.quorate.core.bulk.Pace;
import io.quorate.core.command.Course;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.HalfWay;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.partition.KeySpan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// `RANGE` in a cluster. The partitions of one bucket are read one after the other, and the buckets are merged.
final class RangePlan implements Course {
    /// Keys that each bucket is asked for beyond twice its share.
    private static final int SPARE_KEYS = 8;

    /// A partition with the keys of the request that are not read there yet.
    private record Stop(int partition, KeySpan span) {}

    /// The partitions of one bucket.
    private static final class Lane {
        final ArrayDeque<Stop> stops = new ArrayDeque<>();

        /// Items that were read, and are not part of the reply yet.
        final ArrayDeque<Reply> items = new ArrayDeque<>();

        /// The key of the first of these.
        byte[] first = {};

        boolean isStarved() {
            return items.isEmpty() && !stops.isEmpty();
        }

        void peek() {
            if (!items.isEmpty()) first = ScanPart.bytes(items.getFirst());
        }
    }

    private final RangeRequest request;
    private final RangeItems found;
    private final List<Lane> lanes;
    private List<Lane> asked = List.of();
    private int partCount;

    /// @param placements the spans of the table's partitions: of two placements while its buckets change
    RangePlan(RangeRequest request, List<Placement> placements, long bytesMax) {
        this.request = request;
        found = new RangeItems(request, bytesMax);
        lanes = new ArrayList<>();
        request.span().ifPresent(wanted -> placements.forEach(placement -> addLanes(placement, wanted)));
    }

    private void addLanes(Placement placement, KeySpan wanted) {
        for (int bucket = 0; bucket < placement.of().buckets(); bucket++) {
            var lane = new Lane();
            for (Spans.Owner owner : placement
                    .spans()
                    .between(KeySpan.share(bucket, placement.of().buckets()).firstSlot(), wanted.from(), wanted.to())) {
                int partition = new PartitionId(placement.id(), owner.number()).code();
                owner.span()
                        .within(wanted.from(), wanted.to())
                        .map(span -> new Stop(partition, span))
                        .ifPresent(request.isDescending() ? lane.stops::addFirst : lane.stops::addLast);
            }
            lanes.add(lane);
        }
    }

    @Override
    public Pace pace() {
        return Pace.ROUNDS;
    }

    @Override
    public boolean needsOneMoment() {
        return partCount > 1;
    }

    @Override
    public Step next(List<Reply> replies) {
        List<Reply> errors = HalfWay.firstError(replies);
        if (!errors.isEmpty()) return new Step.Answer(errors.getFirst());
        for (int i = 0; i < replies.size(); i++) {
            Lane lane = asked.get(i);
            RangePage page = RangePage.of(replies.get(i));
            int partition = lane.stops.removeFirst().partition();
            page.rest().ifPresent(rest -> lane.stops.addFirst(new Stop(partition, rest)));
            lane.items.addAll(page.items());
            lane.peek();
        }
        merge();
        asked = lanes.stream().filter(Lane::isStarved).toList();
        if (found.wanted() == 0 || asked.isEmpty()) return new Step.Answer(found.reply());
        partCount += asked.size();
        int count = Math.min(found.wanted(), 2 * found.wanted() / lanes.size() + SPARE_KEYS);
        return new Step.Ask(asked.stream()
                .map(lane -> lane.stops.getFirst())
                .map(stop -> new Part(stop.partition(), RangeCommands.part(stop.span(), request, count)))
                .toList());
    }

    /// Takes keys in order, until a bucket has to be asked for its next one.
    private void merge() {
        int order = request.isDescending() ? -1 : 1;
        while (found.wanted() > 0) {
            Lane next = null;
            for (Lane lane : lanes) {
                if (lane.isStarved()) return;
                if (!lane.items.isEmpty()
                        && (next == null || order * Arrays.compareUnsigned(lane.first, next.first) < 0)) next = lane;
            }
            if (next == null) return;
            for (int i = 0; i < request.width(); i++) found.add(next.items.removeFirst());
            next.peek();
        }
    }
}
