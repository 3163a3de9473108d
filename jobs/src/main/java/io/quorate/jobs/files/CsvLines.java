package io.quorate.jobs.files;

import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.jspecify.annotations.Nullable;

/// Lines of CSV output, after RFC 4180. A spreadsheet does not take their text for a formula.
final class CsvLines {
    private static final Pattern FORMULA = Pattern.compile("\\s*+[-+=@]|[\t\r]");
    private static final Pattern NUMBER = Pattern.compile("-\\d+(\\.\\d+)?(E-?\\d+)?|-Infinity");

    private CsvLines() {}

    /// A line, without its end. Text that begins like a formula gets an apostrophe in front.
    static String of(@Nullable String[] cells) {
        @Nullable Object[] guarded = new Object[cells.length];
        for (int i = 0; i < cells.length; i++) {
            String cell = cells[i];
            boolean isFormula = cell != null
                    && FORMULA.matcher(cell).lookingAt()
                    && !NUMBER.matcher(cell).matches();
            guarded[i] = isFormula ? "'" + cell : cell;
        }
        return CSVFormat.RFC4180.format(guarded);
    }
}
