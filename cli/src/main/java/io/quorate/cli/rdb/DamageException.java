package io.quorate.cli.rdb;

import java.io.EOFException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A file cannot be read on from some place.
public final class DamageException extends IOException {
    private static final long serialVersionUID = 1;

    /// @param why the place and the reason
    DamageException(String why, @Nullable Exception cause) {
        super(why, cause);
    }

    /// True if the bytes have ended, and were right so far.
    public boolean isCutOff() {
        return getCause() instanceof EOFException;
    }
}
