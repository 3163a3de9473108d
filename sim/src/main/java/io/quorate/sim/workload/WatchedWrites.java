package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.verify.model.Register;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Clients that watch a register, read it before and after, and then write it unless another client has written it
/// since.
final class WatchedWrites {
    private final Requests requests;
    private final Registers registers;
    /// True if only a change breaks a watch. In a cluster a change of leader does so, too, since other clients may have
    /// written meanwhile.
    private final boolean isBrokenByChangesOnly;

    WatchedWrites(Requests requests, Registers registers, boolean isBrokenByChangesOnly) {
        this.requests = requests;
        this.registers = registers;
        this.isBrokenByChangesOnly = isBrokenByChangesOnly;
    }

    /// The replies to a client that watches a key.
    private static final class Told {
        Optional<String> before = Optional.empty();
        boolean isWatching;
    }

    List<Exchange> watch(int client) {
        String key = registers.watchedKey();
        var told = new Told();
        Exchange before = requests.recorded(
                registers.history(),
                client,
                key,
                new Register.Read(),
                reply -> {
                    told.before = registers.seen(key, Replies.value(reply));
                    return new Register.Found(told.before);
                },
                "GET",
                key);
        Exchange begin = Exchange.of(reply -> told.isWatching = reply instanceof Reply.Simple, "WATCH", key);
        Exchange after = requests.recorded(
                registers.history(),
                client,
                key,
                new Register.Read(),
                reply -> {
                    Optional<String> value = registers.seen(key, Replies.value(reply));
                    if (told.isWatching) {
                        boolean stood = value.isPresent() && value.equals(told.before);
                        requests.followUp(client, writeIfUnchanged(client, key, value, stood));
                    }
                    return new Register.Found(value);
                },
                "GET",
                key);
        // An earlier watch whose second read failed is still active, and would fail this transaction because of another
        // key.
        return List.of(before, requests.plain("UNWATCH"), begin, after);
    }

    /// Writes a watched register, which must still have the value that was read.
    ///
    /// @param stood true if the value was the same before and after the watch began. A change that breaks the
    ///     watch then came after both reads, and since every value is written once, the register no longer has
    ///     that value
    private List<Exchange> writeIfUnchanged(int client, String key, Optional<String> expected, boolean stood) {
        String value = requests.value();
        Register.Operation write = expected.isPresent()
                ? new Register.CompareAndSet(expected.get(), value)
                : new Register.SetIfAbsent(value);
        Function<Reply, Register.@Nullable Result> result = reply -> {
            if (reply instanceof Reply.Array) return new Register.Changed(true);
            if (!(reply instanceof Reply.NullArray)) return null;
            requests.count("a watched key changed");
            return stood && isBrokenByChangesOnly ? new Register.Changed(false) : null;
        };
        Exchange end = Requests.judged(registers.history(), client, key, write, result, "EXEC");
        return List.of(requests.plain("MULTI"), requests.plain("SET", key, value), end);
    }
}
