package io.quorate.jobs.files;

import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Serializable;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;
import org.jspecify.annotations.Nullable;

/// A file of text whose encoding has been checked.
record TextFile(InputFile file, String encoding) implements Serializable {
    private static final int BUFFER_CHARS = 1 << 16;

    /// Reads a whole file, and refuses it at the first line that is not text in its encoding.
    ///
    /// @param given the encoding that the user has named; null for UTF-8. A byte order mark overrules both
    static TextFile checked(InputFile file, @Nullable String given) {
        try {
            String encoding = file.markedEncoding().orElse(given == null ? InputFile.UTF_8 : given);
            try (var text = new LineNumberReader(file.openText(encoding))) {
                char[] chars = new char[BUFFER_CHARS];
                for (int count; (count = text.read(chars)) >= 0; ) {
                    String read = new String(chars, 0, count);
                    int invalid = read.indexOf(InputFile.INVALID);
                    if (invalid < 0) continue;
                    // The reader has also counted the line ends behind that place.
                    long behind = (read.substring(invalid) + " ").lines().count() - 1;
                    throw file.refusal(
                            text.getLineNumber() + 1L - behind,
                            "is not text in " + encoding + ": save the file as UTF-8, or name its encoding, as in"
                                    + " --encoding windows-1252");
                }
            }
            return new TextFile(file, encoding);
        } catch (IOException failure) {
            throw file.unreadable(failure);
        }
    }

    /// The rows, counted as the input of the present task.
    static <T> Iterator<T> counted(Stream<T> rows) {
        var input = TaskContext.get().taskMetrics().inputMetrics();
        return rows.peek(row -> input.incRecordsRead(1)).iterator();
    }
}
