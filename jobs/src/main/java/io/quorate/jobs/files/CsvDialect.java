package io.quorate.jobs.files;

import java.io.Serializable;

/// The rules that divide the text of a CSV file into rows and cells.
///
/// @param isPadded whether blanks around the cells are dropped
/// @param exportColumns the number of columns of a marked export (see [CsvLines]); 0 for any other file
record CsvDialect(char separator, Quotes quotes, boolean isPadded, int exportColumns) implements Serializable {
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
}
