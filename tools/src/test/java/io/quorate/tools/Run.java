package io.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/// The outcome of a command that has run in this process.
public record Run(int status, String out, String err) {
    /// @param line words with blanks between them
    /// @param more further words, which may have blanks
    public static Run of(String line, String... more) {
        String[] words =
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new);
        var out = new StringWriter();
        var err = new StringWriter();
        int status = Main.commandLine(words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Run(status, out.toString(), err.toString());
    }

    /// The output of a command with `--json` that succeeds.
    public static Config json(String line, String... more) {
        Run run = of(line, Stream.concat(Stream.of(more), Stream.of("--json")).toArray(String[]::new));
        assertThat(run.status()).as(run.toString()).isZero();
        return ConfigFactory.parseString(run.out());
    }
}
