package io.quorate.storage;

import org.jspecify.annotations.Nullable;

/// A data folder that a node cannot use, or a backup that cannot be made or restored.
///
/// The message is one line for an operator: the problem, the file or folder, and what to do.
public final class UnusableStoreException extends Exception {
    private static final long serialVersionUID = 1;

    private boolean isDamage;

    public UnusableStoreException(String message) {
        super(message);
    }

    public UnusableStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /// Marks the cause as files that are corrupt or missing.
    UnusableStoreException ofDamage() {
        isDamage = true;
        return this;
    }

    /// True if files are corrupt or missing, so that no setting and no other program would help.
    public boolean isDamage() {
        return isDamage;
    }
}
