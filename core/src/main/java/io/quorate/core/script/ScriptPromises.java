package io.quorate.core.script;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.request.ScriptSource;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tells which requests run a script that promises not to write: those with the flag `no-writes`.
///
/// @param libraries the libraries of this node
public record ScriptPromises(ScriptCache cache, Supplier<Libraries> libraries) {
    /// True if a request runs a script without writes, or one that is refused because it is invalid or unknown.
    ///
    /// @param arguments the name first, as many as the command needs
    public boolean isWithoutWrites(Command command, byte[][] arguments) {
        return switch (command.name()) {
            case "eval" -> isWithoutWrites(arguments[1]);
            case "evalsha" -> isHashWithoutWrites(Script.hashIn(arguments[1]));
            case "fcall" -> isFunctionWithoutWrites(new String(arguments[1], StandardCharsets.UTF_8));
            default -> false;
        };
    }

    private boolean isHashWithoutWrites(String hash) {
        ScriptSource held = cache.sent().withHash(hash);
        return held == null ? isWithoutWrites(cache.withHash(hash)) : isWithoutWrites(held.bytes());
    }

    private boolean isWithoutWrites(byte[] source) {
        Script known = cache.withSource(source);
        try {
            return isWithoutWrites(known == null ? Script.of(source) : known);
        } catch (Refusal _) {
            return true;
        }
    }

    private static boolean isWithoutWrites(@Nullable Script script) {
        return script == null || !script.mayWrite();
    }

    private boolean isFunctionWithoutWrites(String name) {
        Library library;
        try {
            library = libraries.get().withFunction(name);
        } catch (Refusal _) {
            return true;
        }
        return library == null
                || Objects.requireNonNull(library.functions().get(name)).flags().contains(Script.Flag.NO_WRITES);
    }
}
