package io.quorate.core.store;

/// A transaction reads or writes more bytes than the node can keep in memory several times over. It is refused
/// as a whole, and none of its writes take effect.
///
/// Like [NotResidentException], it can be thrown at any depth of a command, and has no stack trace.
public final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private TooLargeException(String what) {
        super(what, null, false, false);
    }

    /// The refusal of a command that would read more than so many bytes.
    public static TooLargeException read(long bytesMax) {
        return new TooLargeException("may read at most " + bytesMax + " bytes at a time");
    }

    /// The refusal of a command that has reached another bound.
    ///
    /// @param bound continues the name of the command, as in "may run for at most 5 s"
    public static TooLargeException of(String bound) {
        return new TooLargeException(bound);
    }

    static TooLargeException written(long bytesMax) {
        return new TooLargeException("may write at most " + bytesMax + " bytes at a time");
    }
}
