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
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets a script that a connection has sent run for it anywhere, whatever the cache there contains.
///
/// Clients such as ioredis send a source once for each connection, even if that request fails, and cannot recover from
/// `-NOSCRIPT` inside `EXEC`. So the client's shard holds the source, and each request that names the hash brings it.
public final class SentScripts implements ScriptKeeper {
    private static final Tag<Brought> STATE = new Tag<>();

    /// The sources that the newest request of a connection has brought. No earlier request runs here any more.
    private static final class Brought {
        private List<ScriptSource> sources = List.of();
        private long flushCount;
    }

    private final ScriptCache cache;
    private final HeldScripts held = new HeldScripts();
    private long flushCount;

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
            case "evalsha", "evalsha_ro" -> name(connection, arguments[1], named);
            case "script|exists" -> {
                for (int i = 2; i < arguments.length; i++) name(connection, arguments[i], named);
            }
            default -> {}
        }
    }

    /// A connection also holds the scripts that it has found in the cache: it may rely on `SCRIPT EXISTS`.
    private void name(long connection, byte[] argument, List<ScriptSource> named) {
        String hash = Script.hashIn(argument);
        ScriptSource source = held.find(connection, hash);
        Script cached = source == null ? cache.withHash(hash) : null;
        if (cached != null) source = held.hold(connection, new ScriptSource(cached.hash(), cached.source()));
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
