package io.quorate.core.commitlog;

/// Synced records of the log cannot be read. The shard must not start, because it would silently lack acknowledged
/// writes. The message is a single line with the place, the damage and the way out.
public final class DamagedLogException extends Exception {
    private static final long serialVersionUID = 1;

    DamagedLogException(String message) {
        super(message);
    }

    DamagedLogException(String message, Disk.UnreadableException cause) {
        super(message, cause);
    }

    /// False if the disk has refused to read, so that the records themselves may be whole.
    public boolean isCertain() {
        return getCause() == null;
    }
}
