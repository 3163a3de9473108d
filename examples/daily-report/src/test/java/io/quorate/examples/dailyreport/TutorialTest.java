package io.quorate.examples.dailyreport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Plays the last section of docs/start/tutorial.md, and compares the output. The jobs run in this process, to start
/// Spark only once. The module `cli` plays the other sections.
class TutorialTest {
    private static final Path DOCUMENT = Path.of(System.getProperty("quorate.root"), "docs/start/tutorial.md");
    private static final String SQL = "./quorate batch sql ";

    @RegisterExtension
    final Store store = new Store();

    @Test
    void theOutputOfTheDailyReportIsReal() throws IOException, InterruptedException {
        String text = Files.readString(DOCUMENT);
        List<String> steps =
                List.of(text.substring(text.indexOf("\n## The daily report\n")).split("\n    \\$ ", -1));
        assertThat(steps).hasSizeGreaterThan(10);
        for (String step : steps.subList(1, steps.size())) {
            String command = step.lines().findFirst().orElseThrow();
            if (command.equals("./quorate dev")) continue; // the cluster runs already
            List<String> shown = step.lines()
                    .skip(1)
                    .takeWhile(line -> line.startsWith("    "))
                    .map(line -> line.substring(4))
                    .toList();
            assertThat(comparable(type(command))).as(command).isEqualTo(comparable(String.join("\n", shown)));
        }
    }

    private String type(String command) throws IOException, InterruptedException {
        var text = new StringWriter();
        var screen = new PrintWriter(text, true);
        if (command.equals("./quorate example daily-report")) {
            Main.run(new String[] {store.address()}, screen::println);
        } else if (command.startsWith(SQL)) {
            Main.session();
            String query = command.substring(SQL.length() + 1, command.length() - 1);
            io.quorate.jobs.Main.commandLine()
                    .setOut(screen)
                    .setErr(screen)
                    .execute("sql", query, "--address", store.address());
        } else {
            var shell = new ProcessBuilder("sh", "-c", command.replace("-p 7001", "-p " + store.port()));
            shell.environment().put("FAKETTY", "1"); // for the format that redis-cli uses on a terminal
            Process process = shell.redirectErrorStream(true).start();
            screen.print(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            assertThat(process.waitFor()).as(command).isZero();
        }
        return text.toString();
    }

    /// The output without what differs from run to run: the present time, and the figures of a job.
    private static String comparable(String output) {
        return output.strip()
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|\\b1\\d{12}\\b", "<time>")
                .replaceAll("; read .*", "; <figures>");
    }
}
