package io.quorate.cli.tutorial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The commands and outputs in a document. In blocks that are indented by four blanks, a line that begins with `$ `
/// is a command, and the lines after it are its output. A last line `...` means that more output follows.
final class Tutorial {
    private static final String INDENT = "    ";
    private static final String PROMPT = "$ ";
    /// The last section needs Spark, so a test of examples/daily-report plays it.
    private static final String ON_SPARK = "## The daily report";

    /// A command.
    ///
    /// @param line number of its line, from 1
    /// @param shown the output in the document, line by line
    record Step(int line, String command, List<String> shown) {}

    private Tutorial() {}

    static List<Step> read(Path document) throws IOException {
        List<Step> steps = new ArrayList<>();
        List<String> lines = Files.readAllLines(document);
        boolean isOutput = false;
        for (int i = 0; i < lines.size() && !lines.get(i).equals(ON_SPARK); i++) {
            String line = lines.get(i);
            if (!line.startsWith(INDENT)) {
                isOutput = false;
            } else if (line.startsWith(INDENT + PROMPT)) {
                String command = line.substring(INDENT.length() + PROMPT.length());
                steps.add(new Step(i + 1, command, new ArrayList<>()));
                isOutput = true;
            } else if (isOutput) {
                steps.getLast().shown().add(line.substring(INDENT.length()));
            } else {
                throw new IOException(document + ", line " + (i + 1) + ": output of no command: " + line);
            }
        }
        return steps;
    }
}
