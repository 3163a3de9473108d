package io.quorate.core.once;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Tells the requests apart that come with one token. The result is stored, so it never changes.
public final class Fingerprint {
    private static final long ODD = 0x9E3779B97F4A7C15L;
    private static final int ROTATION = 29;

    private long value;

    /// Adds a command. The case of its name does not count. `EVAL` counts as `EVALSHA` of its script, because clients
    /// send either, as the node's cache of scripts requires.
    public void add(int database, Command command, byte[][] arguments) {
        boolean isEval = command.name().equals("eval");
        String name = isEval ? "evalsha" : command.name();
        add(database);
        add(arguments.length);
        add(name);
        int next = 1;
        if (isEval) add(Digests.sha1Hex(arguments[next++]));
        else if (name.equals("evalsha")) add(Errors.quoted(arguments[next++]).toLowerCase(Locale.ROOT));
        for (; next < arguments.length; next++) add(KeyHash.of(arguments[next]));
    }

    private void add(String word) {
        add(KeyHash.of(word.getBytes(StandardCharsets.US_ASCII)));
    }

    private void add(long part) {
        value = Long.rotateLeft(value ^ part, ROTATION) * ODD + 1;
    }

    public long value() {
        return value;
    }
}
