package io.quorate.jobs.files;

import com.univocity.parsers.csv.CsvFormat;
import com.univocity.parsers.csv.CsvParserSettings;
import com.univocity.parsers.csv.UnescapedQuoteHandling;
import java.io.Serializable;

/// The rules that divide the text of a CSV file into rows and cells.
///
/// @param isPadded whether blanks around the cells are dropped
/// @param exportColumns the number of columns of a marked export (see [CsvLines]); 0 for any other file
record CsvDialect(char separator, Quotes quotes, boolean isPadded, int exportColumns) implements Serializable {
    /// The parser allocates room for so many cells. Spark has the same limit.
    static final int COLUMNS_MAX = 20_480;

    private static final int BUFFER_CHARS = 1 << 14;

    /// The ways to write a quote inside a quoted value.
    enum Quotes {
        /// `""`, as in RFC 4180.
        DOUBLED,
        /// `\"`, as Spark writes it.
        BACKSLASH,
        /// No value is quoted: a quote is an ordinary character.
        NONE
    }

    boolean isExport() {
        return exportColumns > 0;
    }

    /// Settings of the parser. It keeps the quotes around a value, because the checks of a file need them.
    CsvParserSettings settings() {
        var settings = new CsvParserSettings();
        CsvFormat format = settings.getFormat();
        format.setLineSeparator("\n");
        format.setDelimiter(separator);
        if (quotes == Quotes.NONE) format.setQuote('\0');
        if (quotes == Quotes.BACKSLASH) format.setQuoteEscape('\\');
        settings.setKeepQuotes(true);
        settings.setUnescapedQuoteHandling(UnescapedQuoteHandling.RAISE_ERROR);
        settings.trimValues(isPadded);
        settings.setNullValue("");
        settings.setSkipEmptyLines(false);
        settings.setCommentProcessingEnabled(false);
        settings.setMaxCharsPerColumn(-1); // it would allocate any other limit at once
        settings.setMaxColumns(COLUMNS_MAX);
        settings.setInputBufferSize(BUFFER_CHARS);
        settings.setReadInputOnSeparateThread(false);
        return settings;
    }
}
