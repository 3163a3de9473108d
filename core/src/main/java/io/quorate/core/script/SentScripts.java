package io.quorate.core.script;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ScriptKeeper;
import io.quorate.core.shard.request.ScriptSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets a script that a connection has sent run for it anywhere, whatever the cache there contains.
///
/// Clients such as ioredis send a source once for each connection, even if that request fails, and cannot recover from
/// `-NOSCRIPT` inside `EXEC`. So the client's shard holds the source, and each request that names the hash brings it.
///
/// A script that another connection has sent may be known only to that connection's shard, and to the one that ran it.
/// So a shard that lacks a script asks all others before it routes the request.
public final class SentScripts implements ScriptKeeper {
    private static final Tag<Brought> STATE = new Tag<>();

    /// The sources that the newest request of a connection has brought. No earlier request runs here any more.
    private static final class Brought {
        private List<ScriptSource> sources = List.of();
        private long flushCount;
    }

    private static final Tag<Boolean> HAS_SOUGHT = new Tag<>();

    /// Gets scripts from other shards into the cache.
    @FunctionalInterface
    public interface Search {
        /// @param pause called if there is a shard to ask; its task runs when the search has ended
        /// @return false if there is none
        boolean begin(Set<String> hashes, Supplier<Runnable> pause);
    }

    private final ScriptCache cache;
    private Search search = (_, _) -> false;
    private final HeldScripts held = new HeldScripts();
    private long flushCount;

    /// The last argument of [#hashIn], and its result.
    private byte[] lastArgument = {};

    private String lastHash = "";

    SentScripts(ScriptCache cache) {
        this.cache = cache;
    }

    @Override
    public void note(Request request) {
        Connection connection = request.connection();
        if (!connection.isNode()) {
            List<ScriptSource> named = new ArrayList<>(0);
            for (Invocation part : MultiState.partsOf(request))
                note(connection.id(), part.command(), part.arguments(), named);
            request.bring(named);
        }
        Brought brought = connection.state(STATE, Brought::new);
        brought.sources = connection.isNode() ? request.address().scripts() : request.scripts();
        brought.flushCount = flushCount;
    }

    private void note(long connection, Command command, byte[][] arguments, List<ScriptSource> named) {
        switch (command.name()) {
            case "eval", "eval_ro" -> held.hold(connection, arguments[1]);
            case "script|load" -> held.hold(connection, arguments[2]);
            default -> {
                for (byte[] hash : hashesOf(command, arguments)) name(connection, hash, named);
            }
        }
    }

    public void searchWith(Search others) {
        search = others;
    }

    @Override
    public boolean seek(Request request, Supplier<Runnable> pause) {
        Connection connection = request.connection();
        boolean isQueued = MultiState.isOpen(connection) && !request.isExec();
        if (connection.isNode() || isQueued || request.find(HAS_SOUGHT) != null) return false;
        // Most requests name one script, and have it.
        if (!request.isExec()
                && request.scripts().size()
                        == hashesOf(request.command(), request.arguments()).size()) return false;
        Set<String> lacking = new LinkedHashSet<>(0);
        for (Invocation part : MultiState.partsOf(request)) {
            for (byte[] argument : hashesOf(part.command(), part.arguments())) {
                String hash = Script.hashIn(argument);
                if (!hash.isEmpty() && find(request.scripts(), hash) == null) lacking.add(hash);
            }
        }
        if (lacking.isEmpty()) return false;
        request.state(HAS_SOUGHT, () -> true);
        return search.begin(lacking, pause);
    }

    private static List<byte[]> hashesOf(Command command, byte[][] arguments) {
        return switch (command.name()) {
            case "evalsha", "evalsha_ro" -> List.of(arguments[1]);
            case "script|exists" -> Arrays.asList(arguments).subList(2, arguments.length);
            default -> List.of();
        };
    }

    /// As [Script#hashIn]. A request asks several times, and most name the same script as the one before.
    String hashIn(byte[] argument) {
        if (Arrays.equals(argument, lastArgument)) return lastHash;
        String hash = Script.hashIn(argument);
        if (hash.isEmpty()) return hash;
        lastArgument = argument;
        lastHash = hash;
        return hash;
    }

    /// A connection also holds the scripts that it has found in the cache: it may rely on `SCRIPT EXISTS`.
    private void name(long connection, byte[] argument, List<ScriptSource> named) {
        String hash = hashIn(argument);
        ScriptSource source = held.find(connection, hash);
        ScriptSource known = source == null ? known(hash) : null;
        if (known != null) source = held.hold(connection, known);
        if (source != null && find(named, hash) == null) named.add(source);
    }

    private static @Nullable ScriptSource find(List<ScriptSource> sources, String hash) {
        for (ScriptSource source : sources) if (source.hash().equals(hash)) return source;
        return null;
    }

    /// The source that the running request of a caller has brought; null if it has not, or a flush has come since.
    @Nullable
    ScriptSource broughtBy(Caller caller, String hash) {
        Brought brought = ((Connection) caller).find(STATE);
        return brought == null || brought.flushCount != flushCount ? null : find(brought.sources, hash);
    }

    /// The source under a hash, from the cache or from any connection; null if neither has it.
    @Nullable
    ScriptSource known(String hash) {
        Script cached = cache.withHash(hash);
        return cached == null ? held.find(hash) : new ScriptSource(cached.hash(), cached.source());
    }

    /// The source that any connection holds under a hash; null if there is none.
    @Nullable
    ScriptSource withHash(String hash) {
        return held.find(hash);
    }

    @Override
    public void forget(Connection connection) {
        held.release(connection.id());
    }

    void clear() {
        held.clear();
        flushCount++;
    }
}
