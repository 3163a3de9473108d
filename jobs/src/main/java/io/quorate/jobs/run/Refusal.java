package io.quorate.jobs.run;

/// A failure that the user can mend. Its message names the cause, and is shown without a stack trace.
public class Refusal extends RuntimeException {
    public Refusal(String message) {
        super(message);
    }

    public Refusal(String message, Throwable cause) {
        super(message, cause);
    }
}
