package io.quorate.doctor.eventlog;

/// An attempt of a task. Figures that the log lacks are 0.
///
/// @param index number of the task's partition
/// @param executor id of the executor that ran the task
/// @param startMillis milliseconds since 1970
/// @param endMillis not before the start
/// @param input read from files, tables or the cache
/// @param shuffled read from the shuffle of earlier stages
/// @param shuffleBytesWritten for later stages, compressed
/// @param resultBytes sent to the driver
/// @param spill moved to disk for lack of memory
public record Task(
        int index,
        String executor,
        long startMillis,
        long endMillis,
        long gcMillis,
        Amount input,
        Amount shuffled,
        long shuffleBytesWritten,
        long resultBytes,
        Spill spill) {
    /// An amount of data.
    public record Amount(long bytes, long rows) {}

    /// The size of spilled data in memory, and on disk.
    public record Spill(long memoryBytes, long diskBytes) {}

    /// A copy with a later end, in milliseconds since 1970.
    Task until(long millis) {
        return new Task(
                index,
                executor,
                startMillis,
                millis,
                gcMillis,
                input,
                shuffled,
                shuffleBytesWritten,
                resultBytes,
                spill);
    }

    /// The duration in milliseconds.
    public long millis() {
        return endMillis - startMillis;
    }
}
