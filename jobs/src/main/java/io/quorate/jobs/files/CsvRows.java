package io.quorate.jobs.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.ProxyReader;
import org.jspecify.annotations.Nullable;

/// The rows of a CSV file, with their lines. Empty rows are left out.
final class CsvRows implements Closeable {
    /// Bounds the memory that a quote without an end can take.
    private static final int ROW_CHARS_MAX = 16_000_000;

    /// The start of a row.
    ///
    /// @param chars characters before it
    /// @param line its line, from 1
    record Start(long chars, long line) implements Serializable {
        static final Start FIRST = new Start(0, 1);
    }

    /// @param isAfterGap whether an empty row precedes it
    record Row(Start start, List<String> cells, boolean isAfterGap) {
        long line() {
            return start.line();
        }

        /// The number of cells up to the last one that is not empty.
        int extent() {
            int extent = cells.size();
            while (extent > 0 && isEmpty(cells.get(extent - 1))) extent--;
            return extent;
        }
    }

    private final InputFile file;
    private final Start first;
    private final long lastLine;
    private final CSVParser parser;
    private final Iterator<CSVRecord> records;
    private long line;
    private long rowChars;

    /// @param text the file's text from its beginning; closed with this object
    /// @param isPadded whether blanks around the cells are dropped
    /// @param lastLine the last line in which a row may begin
    CsvRows(InputFile file, Reader text, char separator, boolean isPadded, Start first, long lastLine)
            throws IOException {
        this.file = file;
        this.first = first;
        this.lastLine = lastLine;
        IOUtils.skipFully(text, first.chars());
        parser = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(isPadded)
                .get()
                .parse(new ProxyReader(text) {
                    @Override
                    protected void afterRead(int count) {
                        rowChars += count;
                        if (rowChars > ROW_CHARS_MAX) {
                            throw file.refusal(line, "the row has over 16 million characters; is a quote not closed?");
                        }
                    }
                });
        records = parser.iterator();
    }

    /// The next row, or null at the end.
    @Nullable
    Row next() {
        for (boolean isAfterGap = false; ; isAfterGap = true) {
            line = first.line() + parser.getCurrentLineNumber();
            rowChars = 0;
            if (line > lastLine || !hasNext()) return null;
            CSVRecord record = records.next();
            var start = new Start(first.chars() + record.getCharacterPosition(), line);
            var row = new Row(start, List.of(record.values()), isAfterGap);
            if (row.extent() > 0) return row;
        }
    }

    /// True for a cell of blanks, and for Ctrl-Z, with which some programs on Windows end a file.
    static boolean isEmpty(String cell) {
        return cell.isBlank() || cell.equals("\u001a");
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }

    private boolean hasNext() {
        try {
            return records.hasNext();
        } catch (UncheckedIOException failure) {
            IOException cause = Objects.requireNonNull(failure.getCause());
            if (!(cause instanceof CSVException)) throw file.unreadable(cause);
            throw file.refusal(line, "a quoted value is not closed, or has a quote in it that is not doubled");
        }
    }
}
