package io.quorate.jobs.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.SparkSession;
import picocli.CommandLine;

/// The run of a job. Results go to standard output; notes, the progress bar and the report go to standard error.
public final class Run implements AutoCloseable {
    /// The system property with the level of Spark's log; log4j2.properties reads it.
    static final String LOG_LEVEL = "quorate.spark.log";

    private static final String SHUFFLE_PARTITIONS = "spark.sql.shuffle.partitions";
    /// Spark's default of 200 partitions costs seconds on a few cores. Partitions that outgrow memory spill to disk.
    private static final int PARTITIONS_PER_CORE = 4;

    /// A result, with the figures of the work for it.
    public record Measured<T>(T result, Figures figures) {}

    private final SparkSession spark;
    private final boolean ownsContext;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Meter meter = new Meter();
    private final ProgressBar bar;
    private final boolean isTerminal = isTerminal();

    private Run(SparkSession spark, boolean ownsContext, CommandLine command) {
        this.spark = spark;
        this.ownsContext = ownsContext;
        out = command.getOut();
        err = command.getErr();
        bar = new ProgressBar(err);
        spark.sparkContext().addSparkListener(meter);
        if (isTerminal) spark.sparkContext().addSparkListener(bar);
    }

    /// Starts Spark. If Spark runs in this process already, the run gets a new session of it.
    public static Run start(SparkOptions options, CommandLine command) throws IOException {
        SparkConf conf = options.toConf(command.getCommandName());
        boolean isFirst = SparkSession.getDefaultSession().isEmpty();
        SparkSession spark = SparkSession.builder().config(conf).getOrCreate();
        if (!isFirst) {
            spark = spark.newSession();
            for (var setting : conf.getAll()) {
                boolean isOfSession =
                        !setting._1().startsWith("spark.") || spark.conf().isModifiable(setting._1());
                if (isOfSession) spark.conf().set(setting._1(), setting._2());
            }
        }
        if (spark.sparkContext().isLocal() && !conf.contains(SHUFFLE_PARTITIONS)) {
            long cores = spark.sparkContext().defaultParallelism();
            spark.conf().set(SHUFFLE_PARTITIONS, cores * PARTITIONS_PER_CORE);
        }
        var run = new Run(spark, isFirst, command);
        if (!options.isLocal()) {
            run.note("submitted as " + spark.sparkContext().applicationId() + "; tasks wait for free executors");
        }
        return run;
    }

    public SparkSession spark() {
        return spark;
    }

    public JavaSparkContext context() {
        return JavaSparkContext.fromSparkContext(spark.sparkContext());
    }

    /// Does a part of the job, and measures it.
    public <T> Measured<T> measure(Supplier<T> work) {
        Figures before = figures();
        T result = work.get();
        return new Measured<>(result, figures().minus(before));
    }

    /// Prints a result.
    public void print(String text) {
        clearBar();
        out.println(text);
        out.flush();
    }

    /// Prints a remark that is no part of the result, such as the way in which a file was read.
    public void note(String text) {
        clearBar();
        err.println(text);
        err.flush();
    }

    /// Prints the last line: the result in a few words, and the figures of the whole run.
    public void report(String result) {
        note(result + "; " + figures().line());
    }

    @Override
    public void close() {
        clearBar();
        spark.sparkContext().removeSparkListener(meter);
        spark.sparkContext().removeSparkListener(bar);
        if (ownsContext) spark.stop();
    }

    @SuppressWarnings("SystemConsoleNull") // Console.isTerminal needs Java 22; on 25 a console means a terminal
    private static boolean isTerminal() {
        return System.console() != null;
    }

    /// The figures of the run so far.
    public Figures figures() {
        awaitEvents();
        return meter.figures();
    }

    /// Leaves the input that was read so far out of the figures, because it was only a sample.
    public void forgetReads() {
        awaitEvents();
        meter.forgetReads();
    }

    private void clearBar() {
        if (!isTerminal) return;
        awaitEvents();
        bar.clear();
    }

    /// Waits for the listeners, which get Spark's events on a thread of their own.
    private void awaitEvents() {
        try {
            spark.sparkContext().listenerBus().waitUntilEmpty();
        } catch (TimeoutException late) {
            err.println("Spark's events are late: the figures may be too low");
        }
    }
}
