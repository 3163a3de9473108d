package io.quorate.cli.seeds;

import io.quorate.sim.cluster.scale.ScaleTrial;
import java.io.PrintWriter;
import java.util.Locale;

/// `quorate sim --scale`: prints the work of the control plane in a very large cluster.
public record ScaleTable(PrintWriter out) {
    private static final int NODES = 1_000;
    private static final int PARTITIONS = 16_384;

    public void run() {
        out.printf(Locale.ROOT, "%,d nodes in three zones, %,d partitions with three replicas%n", NODES, PARTITIONS);
        out.println(
                "event            rounds  changes   added  ms/decision  ms/change  most replicas  most led  metadata");
        new ScaleTrial(NODES, PARTITIONS, System::nanoTime).run(step -> {
            out.printf(
                    Locale.ROOT,
                    "%-16s %6d %8d %7d %12.1f %10.2f %14d %9d %6d kB%n",
                    step.event(),
                    step.rounds(),
                    step.changeCount(),
                    step.copyCount(),
                    (double) step.decisionNanos() / 1e6,
                    (double) step.changeNanos() / 1e6,
                    step.replicasMax(),
                    step.leadersMax(),
                    step.metadataBytes() / 1_000);
            out.flush();
        });
    }
}
