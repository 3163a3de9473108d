package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.apache.spark.sql.SparkSession;

/// The outcome of `quorate batch ...`, run in this process. All runs share one Spark.
record Batch(int status, String out, String err) {
    static Batch run(String... arguments) {
        SparkSession.builder()
                .master("local[2]")
                .config("spark.ui.enabled", false)
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.sql.warehouse.dir", System.getProperty("java.io.tmpdir"))
                .getOrCreate();
        var out = new StringWriter();
        var err = new StringWriter();
        int status = Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new Batch(status, out.toString(), err.toString());
    }

    /// The lines of a successful run, with single blanks between the cells.
    List<String> lines() {
        assertThat(status).as(err).isZero();
        return out.lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
    }

    /// The only line of a failed run.
    String refusal() {
        assertThat(status).as(out).isNotZero();
        assertThat(err).hasLineCount(1);
        return err;
    }
}
