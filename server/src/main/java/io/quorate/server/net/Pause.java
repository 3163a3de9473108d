package io.quorate.server.net;

import io.netty.channel.EventLoop;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/// `CLIENT PAUSE`: for some time no requests are started, or none that write.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class Pause {
    /// The requests that are held back.
    public enum Scope {
        /// Commands that write, and `EXEC` of a transaction with such commands. As in Redis, also `PUBLISH`, `SPUBLISH`
        /// and `PFCOUNT`.
        WRITE,
        ALL
    }

    private final EventLoop loop;
    private final Runnable whenOver;
    private BiPredicate<Command, byte[][]> isWithoutWrites = (_, _) -> false;
    private Scope scope = Scope.WRITE;
    private long untilNanos;
    private boolean isActive;

    Pause(EventLoop loop, Runnable whenOver) {
        this.loop = loop;
        this.whenOver = whenOver;
    }

    /// Lets requests go on that promise not to write, although their commands could.
    ///
    /// @param isPromised takes a command and the arguments
    public void letThrough(BiPredicate<Command, byte[][]> isPromised) {
        isWithoutWrites = isPromised;
    }

    /// Begins a pause, or extends the running one. As in Redis, a pause never becomes shorter or narrower.
    public void begin(Scope wanted, long millis) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        scope = isActive && scope == Scope.ALL ? Scope.ALL : wanted;
        untilNanos = isActive && untilNanos - until > 0 ? untilNanos : until;
        isActive = true;
        loop.schedule(this::endIfDue, Math.max(1, untilNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    /// Ends the pause.
    public void end() {
        if (!isActive) return;
        isActive = false;
        // Not inside the request that ends the pause: its own connection is still being read.
        loop.execute(whenOver);
    }

    private void endIfDue() {
        if (isActive && System.nanoTime() - untilNanos >= 0) end();
    }

    /// True if a pause is running.
    boolean isActive() {
        return isActive;
    }

    /// True if the pause holds a request back. Invalid requests are refused at once, as in Redis.
    boolean holds(Shard shard, Connection connection, byte[][] request) {
        byte[][] arguments;
        try {
            arguments = shard.parser().parse(request, 0).arguments();
        } catch (Refusal _) {
            return false;
        }
        Command named = shard.commands().find(arguments[0]);
        if (named == null) return false;
        Command command = CommandTable.resolve(named, arguments);
        if (!command.accepts(arguments.length)) return false;
        connection.client().asksFor(command);
        return shard.rights().allows(connection, command, arguments) && holds(command, arguments, connection);
    }

    private boolean holds(Command command, byte[][] arguments, Connection connection) {
        return isActive
                && (scope == Scope.ALL
                        || isOfWrites(command, arguments)
                        || command.name().equals("exec")
                                && MultiState.of(connection).queued().stream()
                                        .anyMatch(part -> isOfWrites(part.command(), part.arguments())));
    }

    private boolean isOfWrites(Command command, byte[][] arguments) {
        return command.is(Command.Flag.WRITE)
                || command.is(Command.Flag.MAY_REPLICATE) && !isWithoutWrites.test(command, arguments);
    }
}
