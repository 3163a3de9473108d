package io.quorate.core.script.lua;

import io.quorate.core.command.Reply;
import io.quorate.core.lua.Lua;
import io.quorate.core.script.Calls;
import io.quorate.core.store.TooLargeException;
import org.jspecify.annotations.Nullable;

/// The state of the library `redis` in one run.
final class Run {
    static final Lua.Key<Run> KEY = new Lua.Key<>();

    final Calls calls;
    final ScriptHost host;
    private final long takenBytesMax;

    /// The protocol version in which the script sees replies.
    int protocol = 2;

    /// The functions that the code of a library has registered; null in any other run.
    @Nullable
    Registration registration;

    /// The value that the last command has given to the script, and the reply that it was made of.
    @Nullable
    Object lastValue;

    Reply lastReply = Reply.NULL;

    Run(Calls calls, ScriptHost host, ScriptBounds bounds) {
        this.calls = calls;
        this.host = host;
        takenBytesMax = bounds.takenBytesMax();
    }

    static Run of(Lua lua) {
        return lua.attachment(KEY, () -> {
            throw new IllegalStateException("Lua runs without a script");
        });
    }

    /// Checks the size of a command or a result. One string may occur in it many times.
    void checkTaken(long bytes) {
        if (bytes > takenBytesMax) {
            throw TooLargeException.of("may take at most " + takenBytesMax + " bytes out of Lua at a time");
        }
    }
}
