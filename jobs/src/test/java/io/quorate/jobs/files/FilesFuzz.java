package io.quorate.jobs.files;

import io.quorate.jobs.run.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Any bytes as a file are read or refused. A CSV file that passed the survey gives the same rows in any number of
/// pieces. Run with `./quorate fuzz files`.
public final class FilesFuzz {
    private FilesFuzz() {}

    public static void fuzzerTestOneInput(byte[] bytes) throws IOException {
        Path file = Files.createTempFile("quorate-fuzz", "");
        try {
            InputFile input = Samples.input(Files.write(file, bytes));
            readJson(input);
            readCsv(input);
        } finally {
            Files.delete(file);
        }
    }

    private static void readJson(InputFile input) throws IOException {
        try {
            if (Samples.objects(input).stream().anyMatch(row -> !row.startsWith("{") || row.contains("\n"))) {
                throw new AssertionError("a row is not one line with an object");
            }
            if (Samples.objects(input).stream().anyMatch(row -> !row.equals("{}"))) Samples.json(input);
        } catch (Refusal expected) {
            // A refusal is a correct answer.
        }
    }

    private static void readCsv(InputFile input) throws IOException {
        var options = new FileOptions();
        CsvFile csv;
        try {
            csv = CsvFile.survey(input, options, 1);
        } catch (Refusal expected) {
            return;
        }
        csv.types().forEach(ColumnType::inSpark);
        if (!Samples.rows(csv, options, 1).equals(Samples.rows(csv, options, 5))) {
            throw new AssertionError("the pieces differ from the whole");
        }
    }
}
