package io.quorate.core.runtime;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.node.Node;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.shard.load.RequestSampler;
import io.quorate.core.shard.load.SampledRequests;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Makes one shard's [UseReport] for each round of the controller.
final class ShardUses {
    private final Node node;
    private final RequestSampler sampler;
    private final ToLongFunction<WatchedPrefix> sizes;
    private Supplier<UseReport.Work> work = () -> UseReport.Work.UNKNOWN;
    private List<WatchedPrefix> watched = List.of();

    /// @param sizes the bytes of a prefix in the partitions that the shard leads
    ShardUses(Node node, RequestSampler sampler, ToLongFunction<WatchedPrefix> sizes) {
        this.node = node;
        this.sampler = sampler;
        this.sizes = sizes;
    }

    void follow(Supplier<UseReport.Work> source) {
        work = source;
    }

    /// The prefixes of a placement that the controller has last declined to gather.
    List<WatchedPrefix> declined(int placement) {
        return watched.stream()
                .filter(its -> its.placement() == placement && its.objection() != WatchedPrefix.Objection.NONE)
                .toList();
    }

    UseReport report(List<WatchedPrefix> asked) {
        watched = asked;
        SampledRequests sample = sampler.take();
        Metadata metadata = node.metadata();
        List<UseReport.Figures> figures = new ArrayList<>();
        for (WatchedPrefix each : asked) {
            boolean needsSize =
                    !each.prefix().isEmpty() && !gatheredIn(each.placement()).hasName(each.prefix());
            figures.add(sample.figures(each, needsSize ? sizes.applyAsLong(each) : 0));
        }
        return new UseReport(
                metadata.members().takesPart(node.shard().node()) ? work.get() : UseReport.Work.UNKNOWN,
                sample.groups(this::gatheredIn),
                figures,
                sample.divisible(
                        metadata.members().takingPart().size()
                                * metadata.shards().count(),
                        this::gatheredIn),
                sample.clients(node.shard().node()));
    }

    private PrefixSet gatheredIn(int id) {
        Placement placement = node.metadata().placements().byId().get(id);
        return placement == null ? PrefixSet.NONE : placement.spans().gathered().next();
    }
}
