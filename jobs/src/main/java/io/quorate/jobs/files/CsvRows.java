package io.quorate.jobs.files;

import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.run.Refusal;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/// The rows of a CSV file, with their lines. Empty rows are left out, except in a marked export.
///
/// The parsers of Commons CSV and of Spark do not tell which cells were quoted, and the checks of a file need that.
final class CsvRows implements Closeable {
    /// Bounds the memory that a quote without an end can take.
    private static final int ROW_CHARS_MAX = 16_000_000;

    private static final int BUFFER_CHARS = 1 << 14;
    private static final int END = -1;

    /// The start of a row.
    ///
    /// @param chars characters before it
    /// @param line its line, from 1
    record Start(long chars, long line) implements Serializable {
        static final Start FIRST = new Start(0, 1);
    }

    /// @param quoted the indexes of the cells in quotes
    /// @param isAfterGap whether an empty row precedes it
    record Row(Start start, List<String> cells, BitSet quoted, boolean isAfterGap) {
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

    /// The refusal of a row whose quotes break the dialect's rule.
    static final class BrokenQuotes extends Refusal {
        private BrokenQuotes(InputFile file, long line, String cause) {
            super(file.place(line) + ": " + cause + ": mend the line, or use --quotes doubled, backslash or none");
        }
    }

    private final InputFile file;
    private final Reader text;
    private final CsvDialect dialect;
    private final long lastLine;
    private final StringBuilder cell = new StringBuilder();
    private final char[] buffer = new char[BUFFER_CHARS];
    private int position;
    private int limit;
    /// The place of the next character.
    private long chars;

    private long line;
    /// The start of the present row.
    private Start start;

    /// @param text the file's text from its beginning; closed with this object
    /// @param lastLine the last line in which a row may begin
    CsvRows(InputFile file, Reader text, CsvDialect dialect, Start first, long lastLine) throws IOException {
        this.file = file;
        this.text = text;
        this.dialect = dialect;
        this.lastLine = lastLine;
        start = first;
        chars = first.chars();
        line = first.line();
        IOUtils.skipFully(text, chars);
    }

    /// The next row, or null at the end.
    @Nullable
    Row next() {
        for (boolean isAfterGap = false; line <= lastLine && peek() != END; isAfterGap = true) {
            start = new Start(chars, line);
            List<String> cells = new ArrayList<>();
            var quoted = new BitSet();
            do {
                if (dialect.isPadded()) skipBlanks();
                boolean isQuoted = dialect.quotes() != Quotes.NONE && skip('"');
                if (isQuoted) quoted.set(cells.size());
                cells.add(isQuoted ? quotedCell() : plainCell());
            } while (skip(dialect.separator()));
            skip('\r');
            skip('\n');
            var row = new Row(start, cells, quoted, isAfterGap);
            if (row.extent() > 0 || cells.size() == dialect.exportColumns()) return row;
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

    private String plainCell() {
        cell.setLength(0);
        while (!isAtEndOfCell()) cell.append(take());
        return dialect.isPadded() ? cell.toString().stripTrailing() : cell.toString();
    }

    private String quotedCell() {
        cell.setLength(0);
        while (true) {
            if (peek() == END) throw new BrokenQuotes(file, start.line(), "a quoted value is not closed");
            char c = take();
            if (c == '"' && !(dialect.quotes() == Quotes.DOUBLED && skip('"'))) break;
            boolean isEscape = c == '\\' && dialect.quotes() == Quotes.BACKSLASH && (peek() == '"' || peek() == '\\');
            cell.append(isEscape ? take() : c);
        }
        skipBlanks();
        if (isAtEndOfCell()) return cell.toString();
        throw new BrokenQuotes(file, start.line(), "a quoted value is not closed, or has a bare quote in it");
    }

    private boolean isAtEndOfCell() {
        int c = peek();
        return c == dialect.separator() || c == '\n' || c == '\r' || c == END;
    }

    private void skipBlanks() {
        while (!isAtEndOfCell() && Character.isWhitespace(peek())) take();
    }

    private boolean skip(char expected) {
        if (peek() != expected) return false;
        take();
        return true;
    }

    /// The character that [#peek] has shown.
    private char take() {
        char c = buffer[position++];
        if (++chars - start.chars() > ROW_CHARS_MAX) {
            throw new BrokenQuotes(file, start.line(), "the row has over 16 million characters, or an open quote");
        }
        if (c == '\n' || c == '\r' && peek() != '\n') line++;
        return c;
    }

    private int peek() {
        if (position == limit) {
            try {
                limit = Math.max(0, text.read(buffer));
                position = 0;
            } catch (IOException failure) {
                throw file.unreadable(failure);
            }
        }
        return position < limit ? buffer[position] : END;
    }
}
