package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.Consent;
import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Scalability;
import io.quorate.doctor.eventlog.EventLogs;
import io.quorate.doctor.report.SvgReport;
import io.quorate.doctor.report.TextReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate batch`: commands for jobs of Apache Spark.
///
/// Only the doctor runs here. The script `quorate` fetches Spark, and starts the jobs on its class path.
@Command(
        name = "batch",
        description = "Runs SQL and standard jobs on Apache Spark, and examines any job of Spark.",
        footer = {
            "",
            "Jobs need Apache Spark: set SPARK_HOME, or run fetch-spark once.",
            "A checkout downloads its own on first use."
        })
final class BatchCommand extends CommandGroup {
    /// The command with its jobs, followed by the doctor.
    static CommandLine withJobs() {
        var batch = new CommandLine(new BatchCommand());
        add(batch, "sql", "Runs a query over tables, and over Parquet, CSV and JSON files.");
        add(batch, "word-count", "Counts words without and with a combiner.");
        add(batch, "join", "Joins by shuffle and by broadcast.");
        add(batch, "page-rank", "Ranks Debian's packages by the packages that depend on them.");
        add(batch, "active-users", "Counts the users of each day, although logins are late.");
        add(batch, "export", "Exports a table or a file to Parquet.");
        return batch.addSubcommand("fetch-spark", new FetchSpark()).addSubcommand("doctor", new Doctor());
    }

    private static void add(CommandLine batch, String name, String description) {
        Callable<Integer> refusal = () -> {
            throw withoutScript(name);
        };
        CommandSpec job = CommandSpec.wrapWithoutInspection(refusal).name(name);
        job.usageMessage().description(description);
        job.parser().unmatchedArgumentsAllowed(true);
        batch.addSubcommand(name, job);
    }

    private static UnsupportedOperationException withoutScript(String name) {
        return new UnsupportedOperationException("needs Apache Spark, which only the start script finds: run"
                + " bin/quorate batch " + name + " of the tarball, or ./quorate batch " + name + " in a checkout");
    }

    /// The help of `quorate batch fetch-spark`.
    @Command(
            name = "fetch-spark",
            description = {
                "Downloads Apache Spark for the jobs, 280 MB.",
                "It comes from Maven Central, or the mirror in ~/.m2/settings.xml.",
                "The tarball verifies the checksums, and keeps Spark in ~/.cache/quorate,",
                "or in $XDG_CACHE_HOME/quorate."
            })
    static final class FetchSpark extends BaseCommand {
        @Override
        public Integer call() {
            throw withoutScript("fetch-spark");
        }
    }

    /// `quorate batch doctor`.
    @Command(
            name = "doctor",
            description = {
                "Says where the time of a Spark job goes, and what more cores would bring.",
                "Reads the event log of any job: run it with spark.eventLog.enabled=true. Logs of the same job on three"
                        + " or more numbers of cores also show when more cores begin to slow it down."
            })
    static final class Doctor extends BaseCommand {
        @Parameters(
                paramLabel = "LOG",
                arity = "1..*",
                description = "An event log, compressed or not; a folder of logs; or a zip file of the history server.")
        private List<Path> logs;

        @Option(names = "--svg", paramLabel = "FILE", description = "Also write the charts to this .svg file.")
        private @Nullable Path svg;

        @CommandLine.Mixin
        private Consent consent;

        @Override
        public Integer call() throws IOException {
            // `--svg logs/*` must not overwrite the first log.
            if (svg != null
                    && Files.isRegularFile(svg)
                    && !svg.toString().toLowerCase(Locale.ROOT).endsWith(".svg")) {
                throw wrong("--svg: " + svg + " exists, and is no .svg file");
            }
            if (svg != null) consent.requireToReplace(svg);
            PrintWriter err = err();
            List<Diagnosis> diagnoses = new ArrayList<>();
            for (Path log : logs) {
                EventLogs.read(
                        log,
                        run -> diagnoses.add(Diagnosis.of(run)),
                        failure -> err.println("skipped " + Failure.describe(failure)));
            }
            List<Scalability> fits = Scalability.of(diagnoses);
            List<String> reports = new ArrayList<>();
            for (Diagnosis diagnosis : diagnoses) reports.add(TextReport.of(diagnosis));
            for (Scalability fit : fits) reports.add(TextReport.of(fit));
            if (fits.isEmpty()) {
                reports.add("Logs of one job on three or more numbers of cores show when more cores slow it down.\n");
            }
            PrintWriter out = out();
            out.print(String.join("\n\n", reports));
            out.flush();
            if (svg != null) Files.writeString(svg, SvgReport.of(diagnoses, fits));
            return 0;
        }
    }
}
