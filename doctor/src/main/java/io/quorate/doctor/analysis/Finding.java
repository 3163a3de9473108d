package io.quorate.doctor.analysis;

/// A cause of lost time.
///
/// @param weight orders the findings of one kind: milliseconds or bytes
/// @param evidence sentences with the figures of the log
/// @param advice sentences that say what to change
public record Finding(Kind kind, long weight, String evidence, String advice) {
    /// The causes, in the order of a report.
    public enum Kind {
        OPEN_TASKS("Tasks that did not end"),
        LOST_EXECUTORS("Lost executors"),
        SKEWED_KEYS("Skewed keys"),
        UNEVEN_INPUT("Uneven input"),
        STRAGGLER("Straggler"),
        UNSPLIT_INPUT("Input that was not split"),
        FEW_TASKS("Too few tasks"),
        SPILL("Spill to disk"),
        GARBAGE_COLLECTION("Garbage collection"),
        COLLECT("Data collected to the driver"),
        SHUFFLED_JOIN("Join that should be broadcast"),
        FAILED_TASKS("Failed tasks"),
        SMALL_JOB("Job too small for a cluster");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
