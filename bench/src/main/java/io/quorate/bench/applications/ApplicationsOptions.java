package io.quorate.bench.applications;

import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Sample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The scope and the duration of an [ApplicationsBenchmark].
///
/// @param scripts the folder `bench/applications` of a checkout
/// @param baseline path of the script of another build
/// @param redis the program `redis-server`
/// @param stores names of stores; empty for the default cluster, one partition of the baseline, and Redis
/// @param plan its warm-up is run once for the rows that share keys, and once for the others
/// @param settle time that a cluster gets to adapt to a load
/// @param fillKeys number of other keys that the default cluster gets at the end; 0 for none
public record ApplicationsOptions(
        Path scripts,

        Optional<String> baseline,
        String redis,

        List<String> stores,
        Plan plan,
        Duration settle,
        long fillKeys) {

    public ApplicationsOptions {

        stores = List.copyOf(stores);
        Options.atLeast("--settle", Sample.seconds(settle), 0.001);
        Options.atLeast("--value-bytes", plan.valueBytes(), 1);
        Options.atLeast("--fill", (double) fillKeys, 0);
        baseline.ifPresent(Options::baseline);
    }

    List<ApplicationRow> rows() {
        List<ApplicationRow> rows = Names.select("--only", plan.only(), ApplicationRow.values());
        Options.require(
                fillKeys == 0 || rows.getFirst().sharesKeys(),
                "--fill needs a queue or the index, such as --only bullmq");
        return rows;
    }

    List<Layout> layouts() {
        if (stores.isEmpty())
            return baseline.isPresent()
                    ? List.of(Layout.DEFAULT, Layout.BASELINE_ONE, Layout.REDIS)
                    : List.of(Layout.DEFAULT, Layout.REDIS);
        List<Layout> layouts = Names.select("--stores", stores, Layout.values());
        Options.require(
                baseline.isPresent() || layouts.stream().noneMatch(Layout::isBaseline),
                "--stores: baseline-one and baseline-spread need --baseline");
        Options.require(fillKeys == 0 || layouts.contains(Layout.DEFAULT), "--fill needs the store default");
        return layouts;
    }
}
