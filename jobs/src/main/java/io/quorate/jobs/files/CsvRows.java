package io.quorate.jobs.files;

import com.univocity.parsers.common.TextParsingException;
import com.univocity.parsers.csv.CsvParser;
import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.run.Refusal;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.jspecify.annotations.Nullable;

/// The rows of a CSV file, with their lines, as Spark's parser reads them.
///
/// Empty rows are left out, except in a marked export.
final class CsvRows implements Closeable {
    /// Bounds the memory that a quote without an end can take.
    private static final int ROW_CHARS_MAX = 16_000_000;

    /// @param quoted the indexes of the cells in quotes
    /// @param isAfterGap whether an empty row precedes it
    record Row(long line, List<String> cells, BitSet quoted, boolean isAfterGap) {
        /// About the number of characters that the row has in its file.
        long chars() {
            return cells.stream().mapToLong(cell -> cell.length() + 1L).sum();
        }

        /// The number of cells up to the last one that is not empty.
        int extent() {
            int extent = cells.size();
            while (extent > 0 && isEmpty(cells.get(extent - 1))) extent--;
            return extent;
        }
    }

    /// The refusal of a row whose quotes break the dialect's rule.
    static final class BrokenQuotes extends Refusal {
        private BrokenQuotes(InputFile file, long line, String cause) {
            super(file.place(line) + ": " + cause + ": mend the line, or use --quotes doubled, backslash or none");
        }
    }

    private final InputFile file;
    private final CsvDialect dialect;
    private final long lastLine;
    private final LineFeeds text;
    private final CsvParser parser;
    /// The line in which the next row begins.
    private long line = 1;

    /// @param text the file's text from its beginning; closed with this object
    /// @param lastLine the last line in which a row may begin
    CsvRows(InputFile file, Reader text, CsvDialect dialect, long firstLine, long lastLine) throws IOException {
        this.file = file;
        this.dialect = dialect;
        this.lastLine = lastLine;
        var lines = new BufferedReader(text);
        while (line < firstLine && lines.readLine() != null) line++;
        this.text = new LineFeeds(lines);
        parser = new CsvParser(dialect.settings());
        parser.beginParsing(this.text);
    }

    /// The next row, or null at the end.
    @Nullable
    Row next() {
        String[] values;
        for (boolean isAfterGap = false; line <= lastLine && (values = parsed()) != null; isAfterGap = true) {
            var row = new Row(line++, new ArrayList<>(), new BitSet(), isAfterGap);
            for (String value : values) {
                if (dialect.quotes() == Quotes.NONE || !value.startsWith("\"")) {
                    row.cells().add(StringUtils.stripEnd(value, "\r"));
                    continue;
                }
                // The parser lets a value run to the end of the text, and that is a line feed.
                if (!value.endsWith("\"")) throw new BrokenQuotes(file, row.line(), "a quoted value is not closed");
                row.quoted().set(row.cells().size());
                row.cells().add(LineFeeds.restored(value.substring(1, value.length() - 1)));
                line += StringUtils.countMatches(value, '\n');
            }
            if (row.extent() > 0 || values.length == dialect.exportColumns()) return row;
        }
        return null;
    }

    /// True for a cell of blanks, and for Ctrl-Z, with which some programs on Windows end a file.
    static boolean isEmpty(String cell) {
        return cell.isBlank() || cell.equals("\u001a");
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    private String @Nullable [] parsed() {
        text.allow(ROW_CHARS_MAX);
        try {
            return parser.parseNext();
        } catch (TextParsingException failure) {
            if (text.isExhausted()) {
                throw new BrokenQuotes(file, line, "the row has over 16 million characters, or an open quote");
            }
            IOException cause = ExceptionUtils.throwableOfType(failure, IOException.class);
            if (cause != null) throw file.unreadable(cause);
            if (failure.getColumnIndex() >= CsvDialect.COLUMNS_MAX) throw file.refusal(line, "has too many values");
            throw new BrokenQuotes(file, line, "a quoted value is not closed, or has a bare quote in it");
        }
    }
}
