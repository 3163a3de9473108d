package io.quorate.jobs.run;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.spark.SparkException;

/// The wording of a job's failure: its cause in one line, without the layers that Spark wraps around it.
public final class Failures {
    private Failures() {}

    /// The message of a failure. A bug gets its stack trace, and so does every failure with `--verbose`.
    public static String describe(Throwable failure) {
        if (System.getProperty(Run.LOG_LEVEL) != null) return ExceptionUtils.getStackTrace(failure);
        List<Throwable> chain = ExceptionUtils.getThrowableList(failure);
        for (Throwable each : chain) {
            if (each instanceof Refusal) return oneLine(each);
            if (each instanceof OutOfMemoryError) {
                return "out of memory: give Spark more, for example with QUORATE_JAVA_OPTS=-Xmx8g";
            }
        }
        Throwable cause =
                chain.stream().filter(each -> !isWrapper(each)).findFirst().orElse(chain.get(chain.size() - 1));
        if (cause instanceof AccessDeniedException) return cause.getMessage() + ": permission denied";
        if (cause instanceof NoSuchFileException) return cause.getMessage() + ": no such file or folder";
        boolean isBug = cause instanceof NullPointerException
                || cause instanceof ClassCastException
                || cause instanceof LinkageError;
        return isBug ? "this is a bug: " + ExceptionUtils.getStackTrace(failure) : oneLine(cause);
    }

    private static boolean isWrapper(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause == null) return false;
        if (failure instanceof SparkException spark) {
            // This wrapper names the file.
            return !Objects.toString(spark.getCondition()).startsWith("FAILED_READ_FILE");
        }
        return cause.toString().equals(failure.getMessage());
    }

    /// The message, without the query plan or the stack trace that Spark appends.
    private static String oneLine(Throwable failure) {
        String message = Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
        return TextTable.printable(message.replaceFirst("(?s)(;\\R|\\R+== |\\R\\tat ).*", "")
                .replaceFirst("^\\[[A-Z_.0-9]+] ", "")
                .replaceAll(" ?SQLSTATE: \\w{5};?", "")
                .strip()
                .replaceAll("\\s*\\R\\s*", " "));
    }
}
