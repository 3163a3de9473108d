package io.quorate.jobs.files;

import io.quorate.jobs.run.Refusal;
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Day;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that settle what a file itself leaves open. They hold for all input files of a job.
public final class FileOptions implements Serializable {
    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of the input files, such as windows-1252 (default: UTF-8, or that of a byte order mark).")
    @Nullable
    String encoding;

    @Option(
            names = "--separator",
            paramLabel = "CHAR",
            description = "Separator of CSV input: a character, or tab (default: detected).")
    @Nullable
    String separator;

    @Option(
            names = "--quotes",
            paramLabel = "doubled|backslash|none",
            description =
                    "How CSV input writes a quote in a quoted value; none if it quotes no value (default: detected).")
    CsvDialect.@Nullable Quotes quotes;

    @Option(
            names = "--decimal",
            paramLabel = "point|comma",
            description = "Decimal mark of CSV input (default: detected).")
    @Nullable
    DecimalMark decimal;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description = "Line with the column names of CSV input; 0 for none (default: detected).")
    @Nullable
    Integer headerLine;

    @Option(names = "--last-line", paramLabel = "N", description = "Last line with data of CSV input.")
    @Nullable
    Long lastLine;

    @Option(
            names = "--text",
            paramLabel = "COLUMN",
            split = ",",
            description = "Columns of input files that stay text although they look like numbers or dates.")
    List<String> textColumns = new ArrayList<>();

    @Option(
            names = "--number",
            paramLabel = "COLUMN",
            split = ",",
            description = "Columns of CSV or JSON input that are numbers, however they are written: 250 equals 250.0.")
    List<String> numberColumns = new ArrayList<>();

    @Option(
            names = "--date-order",
            paramLabel = "dmy|mdy|ymd",
            description = "Order of day, month and year in dates such as 01/02/26 (default: shown by the column).")
    Day.@Nullable Order dateOrder;

    /// The options of a job that reads only plain text.
    ///
    /// @param encoding null for UTF-8
    public static FileOptions withEncoding(@Nullable String encoding) {
        var options = new FileOptions();
        options.encoding = encoding;
        return options;
    }

    /// The options that settle the types of columns.
    public Choices choices() {
        return new Choices(textColumns, numberColumns, dateOrder, true);
    }

    /// Refuses impossible values.
    void check() {
        for (String column : numberColumns) {
            if (isText(column)) throw new Refusal("--text and --number both name the column " + column);
        }
        if (encoding != null && !(encoding.matches("\\w[\\w.:+-]*") && Charset.isSupported(encoding))) {
            throw new Refusal("--encoding " + encoding + ": unknown encoding");
        }
        if (separator != null && !separator.matches("tab|\\\\t|[^\"\r\n]")) {
            throw new Refusal("--separator " + separator + ": must be tab, or one character other than a quote");
        }
        if (headerLine != null && headerLine < 0) throw new Refusal("--header-line: must be at least 0");
        if (lastLine != null && lastLine < Math.max(1, headerLine == null ? 0 : headerLine)) {
            throw new Refusal("--last-line: must be at least 1, and not before --header-line");
        }
    }

    /// True if an option is given that only CSV files have a use for.
    boolean isAboutCsv() {
        return separator != null || quotes != null || decimal != null || headerLine != null || lastLine != null;
    }

    /// True if the user has named a column with `--text`.
    boolean isText(String column) {
        return choices().isText(column);
    }

    /// The separators that a file may have.
    String separators() {
        if (separator == null) return ",;\t|";
        return separator.length() == 1 ? separator : "\t";
    }

    long lastLineOrMax() {
        return lastLine == null ? Long.MAX_VALUE : lastLine;
    }
}
