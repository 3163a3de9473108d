package io.quorate.jobs.files;

import java.io.Serializable;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;

/// A file of text whose encoding has been checked.
record TextFile(InputFile file, String encoding) implements Serializable {
    /// The rows, counted as the input of the present task.
    static <T> Iterator<T> counted(Stream<T> rows) {
        var input = TaskContext.get().taskMetrics().inputMetrics();
        return rows.peek(row -> input.incRecordsRead(1)).iterator();
    }
}
