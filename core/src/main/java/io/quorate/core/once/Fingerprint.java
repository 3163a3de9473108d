package io.quorate.core.once;

import io.quorate.core.command.Command;
import io.quorate.core.partition.KeyHash;
import java.nio.charset.StandardCharsets;

/// Tells the requests apart that come with one token. The result is stored, so it never changes.
public final class Fingerprint {
    private static final long ODD = 0x9E3779B97F4A7C15L;
    private static final int ROTATION = 29;

    private long value;

    /// Adds a command. The case of its name does not count.
    public void add(int database, Command command, byte[][] arguments) {
        add(database);
        add(arguments.length);
        add(KeyHash.of(command.name().getBytes(StandardCharsets.US_ASCII)));
        for (int i = 1; i < arguments.length; i++) add(KeyHash.of(arguments[i]));
    }

    private void add(long part) {
        value = Long.rotateLeft(value ^ part, ROTATION) * ODD + 1;
    }

    public long value() {
        return value;
    }
}
