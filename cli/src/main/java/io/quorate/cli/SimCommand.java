package io.quorate.cli;

import io.quorate.cli.explore.Explorer;
import io.quorate.cli.progress.Progress;
import io.quorate.cli.seeds.CostTable;
import io.quorate.cli.seeds.DetectorTable;
import io.quorate.cli.seeds.FailoverTable;
import io.quorate.cli.seeds.MutationTable;
import io.quorate.cli.seeds.Profile;
import io.quorate.cli.seeds.Replay;
import io.quorate.cli.seeds.ScaleTable;
import io.quorate.cli.seeds.Seed;
import io.quorate.cli.seeds.Storm;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.core.rule.Rule;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// `quorate sim`: runs the node's own code against simulated faults.
@Command(
        name = "sim",
        description = {
            "Runs the node's own code in a simulated world: clients, power cuts, torn writes, failing disks and"
                    + " networks.",
            "One number, the seed, decides everything: the same seed runs the same way every time.",
            "Status 1 if a check failed; the command that replays the failure is printed."
        })
final class SimCommand extends BaseCommand {
    /// The mode: exactly one of these options.
    static final class What {
        @Option(
                names = "--seed",
                paramLabel = "S",
                converter = SeedText.class,
                description = "Replay one seed, any 64-bit number: 42, -7, 0xcafe. Prints `trace <hash>`.")
        private @Nullable Long seed;

        @Option(names = "--seeds", paramLabel = "N", description = "Run N new seeds on all cores.")
        private @Nullable Integer seeds;

        @Option(
                names = "--storms",
                paramLabel = "P=N",
                split = ",",
                converter = ProfileName.class,
                description = "Like --seeds for several profiles in turn, such as log=500,all=25. One process"
                        + " compiles the code once for all.")
        private @Nullable Map<Profile, Integer> storms;

        @Option(
                names = "--mutations",
                description = "Switch off each rule in turn, and check that the simulator notices.")
        private boolean mutations;

        @Option(
                names = "--detector",
                description = "Measure the failure detector: false alarms and the time to notice a crash.")
        private boolean detector;

        @Option(
                names = "--failover",
                paramLabel = "N",
                description = "Kill N leaders of clusters of 3 and of 5 nodes, and measure how soon writes continue.")
        private @Nullable Integer failover;

        @Option(
                names = "--cost",
                description = "Count the messages, bytes and syncs of a write, a read and an idle minute in a cluster.")
        private boolean cost;

        @Option(
                names = "--scale",
                description = "Run placement and the controller for 1,000 nodes and 16,384 partitions.")
        private boolean scale;

        @Option(
                names = "--explore",
                description = {
                    "Explore everything that can happen to a small cluster, in every order.",
                    "With --without: until a check fails; the steps that lead there are printed."
                })
        private boolean explore;

        @Option(
                names = "--explore-mutations",
                description = "Explore with each rule of the log protocol switched off in turn.")
        private boolean exploreMutations;
    }

    /// Parses a seed, and explains the format if it is invalid.
    static final class SeedText implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return Seed.parse(text);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
        }
    }

    /// Parses the name of a profile.
    static final class ProfileName implements ITypeConverter<Profile> {
        @Override
        public Profile convert(String text) {
            for (Profile each : Profile.values()) if (each.toString().equals(text)) return each;
            String known = Stream.of(Profile.values()).map(Profile::toString).collect(Collectors.joining(", "));
            throw new TypeConversionException("profile: " + text + " (must be one of " + known + ")");
        }
    }

    @ArgGroup(multiplicity = "1")
    private What what = new What();

    @Option(
            names = "--profile",
            paramLabel = "P",
            converter = ProfileName.class,
            description =
                    "The simulated system: node, one node with its disk (the default); log, a cluster that replicates"
                            + " logs; commands, a cluster whose nodes run commands; tables, one with changing tables;"
                            + " quorum, a cluster with a table that has no leaders; watermark, one whose watermarks are asked for;"
                            + " lock, session, once and transactions, clusters whose clients use these; clocks, clusters with wrong clocks;"
                            + " moves, one whose keys move; programs, one that must answer as one Redis;"
                            + " outage, one that loses nodes; admin, one with careless operators;"
                            + " all, whole nodes under all workloads and faults.")
    private Profile profile = Profile.NODE;

    @Option(
            names = "--first-seed",
            paramLabel = "S",
            converter = SeedText.class,
            description = "With --seeds or --storms: run the seeds from S on, instead of fresh ones.")
    private @Nullable Long firstSeed;

    @Option(
            names = "--without",
            paramLabel = "RULE",
            description = "With --seed or --explore: switch off one rule, to see which check notices."
                    + " ${COMPLETION-CANDIDATES}")
    private @Nullable Rule without;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "With --explore: continue with larger and larger scopes for this long.")
    private int minutes;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = out();
        if (without != null && what.seed == null && !what.explore) {
            throw wrong("--without: " + without + " (needs --seed or --explore)");
        }
        if (firstSeed != null && what.seeds == null && what.storms == null) {
            throw wrong("--first-seed: " + firstSeed + " (needs --seeds or --storms)");
        }
        Profile tried = what.explore ? Profile.LOG : profile;
        if (without != null && !tried.plan().rules().contains(without)) {
            throw wrong("--without: " + without + " (must be a rule that the profile " + tried + " tests, such as "
                    + tried.plan().rules().getFirst() + ")");
        }
        if (minutes != 0 && (!what.explore || minutes < 0)) {
            throw wrong("--minutes: " + minutes + " (needs --explore, and must be at least 1)");
        }
        if (what.detector) {
            new DetectorTable(Progress.isTerminal(), out).run();
            return 0;
        }
        if (what.scale) {
            new ScaleTable(out).run();
            return 0;
        }
        if (what.cost) {
            new CostTable(out).run();
            return 0;
        }
        if (what.failover != null) {
            if (what.failover < 1) {
                throw wrong("--failover: " + what.failover + " (must be at least 1)");
            }
            new FailoverTable(what.failover, Progress.isTerminal(), out).run();
            return 0;
        }
        if (what.storms != null) return storm(what.storms, out) ? 0 : 1;
        if (what.explore || what.exploreMutations) return explore(new Explorer(out)) ? 0 : 1;
        boolean isGood = what.mutations
                ? new MutationTable(profile, Progress.isTerminal(), out).run()
                : what.seeds != null
                        ? storm(profile, what.seeds, out)
                        : Replay.run(profile, Objects.requireNonNull(what.seed), Optional.ofNullable(without), out);
        out.flush();
        return isGood ? 0 : 1;
    }

    private boolean storm(Profile of, int seedCount, PrintWriter out) throws InterruptedException {
        OptionalLong first = firstSeed == null ? OptionalLong.empty() : OptionalLong.of(firstSeed);
        return new Storm(of, seedCount, first, Progress.isTerminal(), out).run();
    }

    private boolean storm(Map<Profile, Integer> seedCounts, PrintWriter out) throws InterruptedException {
        if (spec().commandLine().getParseResult().hasMatchedOption("--profile"))
            throw wrong("--profile: " + profile + " (--storms names its profiles)");
        if (spec().findOption("--storms").stringValues().size() > 2 * seedCounts.size())
            throw wrong("--storms: a profile is named twice");
        seedCounts.forEach((each, count) -> {
            if (count < 1) {
                throw wrong("--storms: " + each + "=" + count + " (must be at least 1)");
            }
        });
        boolean isGood = true;
        for (Map.Entry<Profile, Integer> storm : seedCounts.entrySet()) {
            out.println(storm.getValue() + (firstSeed == null ? " fresh" : " fixed") + " seeds of the profile "
                    + storm.getKey());
            boolean isPassed = storm(storm.getKey(), storm.getValue(), out);
            out.println(isPassed ? "storm passed" : "storm failed");
            out.flush();
            isGood &= isPassed;
        }
        return isGood;
    }

    /// With a rule switched off, a violation is expected; the exit status is still 1.
    private boolean explore(Explorer explorer) {
        if (what.exploreMutations) return explorer.runMutations();
        return without == null ? explorer.run(Duration.ofMinutes(minutes)) : !explorer.runWithout(without);
    }
}
