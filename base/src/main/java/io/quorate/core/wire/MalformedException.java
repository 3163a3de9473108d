package io.quorate.core.wire;

/// Thrown for bytes that cannot be decoded: damaged, malicious, or of an unknown version.
public final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MalformedException(String message) {
        super(message);
    }
}
