package io.quorate.server.command;

import io.quorate.core.control.placement.Rearrangement;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A [stored key][Key#isStored] that only a cluster has, in its metadata.
///
/// @param current reads the value that holds, on a node of a cluster
public record ClusterSetting<T>(
        Key<T> key, Function<Host, T> current, BiFunction<Membership, T, Rearrangement> change) {
    public static final List<ClusterSetting<?>> ALL = List.of(
            new ClusterSetting<>(
                    Keys.PIPELINE_ORDER,
                    host -> host.tables().setting().pipelineOrder(),
                    (_, order) -> new Rearrangement.OrderPipelines(order)),
            new ClusterSetting<>(
                    Keys.GATHER,
                    host -> host.membership().orElseThrow().gatherMode(),
                    (_, mode) -> new Rearrangement.Gather(mode)),
            new ClusterSetting<>(
                    Keys.WEIGHT,
                    host -> host.membership()
                            .flatMap(Membership::weight)
                            .map(Integer::longValue)
                            .orElseGet(() -> host.configuration().get(Keys.WEIGHT)),
                    (cluster, weight) -> new Rearrangement.Weigh(cluster.self(), weight.intValue())));

    static ClusterSetting<?> of(Key<?> key) {
        return ALL.stream()
                .filter(setting -> setting.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(key.name() + " is not kept in the metadata"));
    }

    Configuration into(Configuration own, Host host) {
        return own.with(key, current.apply(host));
    }

    Rearrangement wishOf(Membership cluster, Configuration configuration) {
        return change.apply(cluster, configuration.get(key));
    }
}
