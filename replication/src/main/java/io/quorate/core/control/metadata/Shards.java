package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// The number of shards that each node of a cluster has, and the smaller numbers that it had before.
///
/// Partitions are dealt to the shards in turn when they are born, and never change their shard: their promises are in
/// that shard's commit log. So keys reach new shards only by moves to new partitions.
///
/// @param steps the oldest first
public record Shards(List<Step> steps) {
    static final Shards ONE = of(1);

    /// A number of shards, and the partitions that are dealt to so many.
    ///
    /// @param sinceIndex the least [PartitionState#generation] of those with leaders
    /// @param sinceLeaderless the least placement number of those without
    public record Step(int count, long sinceIndex, int sinceLeaderless) {
        public Step {
            if (count < 1 || count > ShardId.COUNT_MAX) throw new IllegalArgumentException(count + " shards");
        }
    }

    public Shards {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) throw new IllegalArgumentException("no shards");
    }

    /// The shards of a cluster that has always had so many.
    static Shards of(int count) {
        return new Shards(List.of(new Step(count, 0, 0)));
    }

    public int count() {
        return steps.getLast().count();
    }

    /// All shards of some nodes.
    public List<ShardId> of(Collection<NodeId> nodes) {
        List<ShardId> all = new ArrayList<>(nodes.size() * count());
        for (NodeId node : nodes) for (int number = 0; number < count(); number++) all.add(new ShardId(node, number));
        return all;
    }

    /// True if a partition was born when there were fewer shards.
    public boolean isEarly(PartitionState state) {
        return state.generation() < steps.getLast().sinceIndex();
    }

    int of(PartitionId id, PartitionState state) {
        return dealt(id, step -> step.sinceIndex() <= state.generation());
    }

    int ofLeaderless(PartitionId id) {
        return dealt(id, step -> step.sinceLeaderless() <= id.placement());
    }

    /// Placements begin at different shards, so that tables with one partition each do not share one.
    private int dealt(PartitionId id, Predicate<Step> wasTaken) {
        int step = steps.size() - 1;
        while (step > 0 && !wasTaken.test(steps.get(step))) step--;
        return (id.placement() + id.number()) % steps.get(step).count();
    }

    /// The shards after a change of some metadata.
    Shards raised(int to, Metadata now) {
        unless(to > count(), "the cluster has " + count() + " shards already");
        unless(
                to <= now.members().shardCount(),
                "a node runs only " + now.members().shardCount() + " shards");
        List<Step> more = new ArrayList<>(steps);
        more.add(new Step(to, now.index() + 1, now.leaderless().lastId() + 1));
        return new Shards(more);
    }

    void encode(ByteSink sink) {
        Fields.put(sink, steps, (step, to) -> {
            to.putVarint(step.count());
            to.putVarint(step.sinceIndex());
            to.putVarint(step.sinceLeaderless());
        });
    }

    static Shards decode(ByteSource source) {
        return new Shards(Fields.list(
                source, 3, from -> new Step(Fields.smallNumber(from), from.getVarint(), Fields.smallNumber(from))));
    }
}
