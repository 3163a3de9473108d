package io.quorate.core.shard.standalone;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.load.Gauge;
import io.quorate.core.shard.load.HotKeys;
import io.quorate.core.shard.load.Sample;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// The one partition of a single node, as `TABLE PARTITIONS` and `TABLE HOTKEYS` show it.
final class StandaloneLoads implements Distribution {
    private static final String NODE = "this node";

    private final Partition partition;
    private final ShardEnv env;
    private final Gauge gauge;
    private final HotKeys hotKeys;

    StandaloneLoads(Partition partition, ShardEnv env, HotKeys hotKeys) {
        this.partition = partition;
        this.env = env;
        this.hotKeys = hotKeys;
        gauge = new Gauge(partition, env, Rules.ALL);
    }

    /// To be called several times a second.
    void tick() {
        long _ = gauge.rate();
    }

    @Override
    public void survey(String table, Consumer<View> then) {
        Sample.take(partition, env.random(), () -> true, sample -> {
            Optional<LoadReport.Led> led = sample.map(
                    its -> new LoadReport.Led(partition.number(), 0, its.keyCount(), its.bytes(), gauge.rate(), false));
            var only = new Part("0", KeySpan.ALL, Optional.of(NODE), List.of(NODE), led, false);
            env.schedule(0, () -> then.accept(new View(List.of(only), hotKeys.report(table), List.of(), List.of())));
        });
    }

    @Override
    public void split(Table table, byte[] key, Consumer<TableCatalog.Outcome> then) {
        env.schedule(
                0,
                () -> then.accept(
                        new TableCatalog.Outcome.Refused(
                                "a single node keeps all keys in one partition, whatever their number: only a cluster splits")));
    }

    @Override
    public void weigh(ObjLongConsumer<String> sizes) {
        gauge.tick(() -> Long.MAX_VALUE);
        gauge.weigh(sizes);
    }
}
