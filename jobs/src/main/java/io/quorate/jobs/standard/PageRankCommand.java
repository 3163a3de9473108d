package io.quorate.jobs.standard;

import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.files.FileOptions;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.spark.api.java.JavaPairRDD;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import scala.Tuple2;

/// `quorate batch page-rank`.
@Command(name = "page-rank", description = "Ranks Debian's packages by the packages that depend on them.")
public final class PageRankCommand extends JobCommand {
    private static final int ROUNDS_MAX = 1_000;
    private static final String NAME_A_FILE = "or name a Packages file from a mirror of Debian";

    @Parameters(paramLabel = "FILE", description = "Packages files of Debian (default: all that apt knows).")
    private List<String> names = new ArrayList<>();

    @Option(names = "--limit", paramLabel = "N", description = "Number of packages to show (default: 10).")
    private int limit = 10;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Most rounds, if the ranks still change (default: 100).")
    private int roundsMax = 100;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkBounds("--limit", limit, SHOWN_ROWS_MAX);
        checkBounds("--rounds", roundsMax, ROUNDS_MAX);
        List<Tuple2<String, List<String>>> known = names.isEmpty() ? knownToApt() : List.of();
        try (Run run = start()) {
            JavaPairRDD<String, List<String>> graph = names.isEmpty()
                    ? run.context().parallelizePairs(known)
                    : new DataFiles(run, new FileOptions()).lines(names).mapPartitionsToPair(PackageIndex::read);
            PageRank rank = PageRank.of(graph, run.context(), roundsMax);
            double[] ranks = rank.ranks();
            if (ranks.length == 0) throw new Refusal(String.join(", ", names) + ": no line begins with 'Package:'");

            var table = new TextTable("package", "rank");
            IntStream.range(0, ranks.length)
                    .boxed()
                    .sorted(Comparator.comparingDouble(i -> -ranks[i]))
                    .limit(limit)
                    .forEach(
                            i -> table.add(rank.names().get(i), String.format(Locale.ROOT, "%.2f %%", 100 * ranks[i])));
            run.print(table.toString());
            run.report(Figures.count(ranks.length, "package") + " with " + Figures.count(rank.links(), "link") + ", "
                    + (rank.isStable() ? "stable" : "still changing") + " after "
                    + Figures.count(rank.rounds(), "round"));
        }
        return 0;
    }

    private static List<Tuple2<String, List<String>>> knownToApt() throws IOException, InterruptedException {
        Process apt;
        try {
            apt = new ProcessBuilder("apt-cache", "dumpavail")
                    .redirectError(Redirect.INHERIT)
                    .start();
        } catch (IOException missing) {
            throw new Refusal("apt-cache is not installed: install it, " + NAME_A_FILE, missing);
        }
        List<Tuple2<String, List<String>>> packages = new ArrayList<>();
        try (var index = apt.inputReader(StandardCharsets.UTF_8)) {
            PackageIndex.read(index.lines().iterator()).forEachRemaining(packages::add);
        }
        if (apt.waitFor() != 0 || packages.isEmpty()) {
            throw new Refusal("apt-cache lists no packages: run apt-get update, " + NAME_A_FILE);
        }
        return packages;
    }
}
