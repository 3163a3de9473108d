package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import io.quorate.verify.model.Register;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Clients that write a key of their own and then move or copy it to a register, which writes the register.
final class Moves {
    private final Chance chance;
    private final Requests requests;
    private final Registers registers;
    /// True if all keys are deleted now and then, so that there may be nothing to move.
    private final boolean hasFlushes;

    Moves(Chance chance, Requests requests, Registers registers, boolean hasFlushes) {
        this.chance = chance;
        this.requests = requests;
        this.registers = registers;
        this.hasFlushes = hasFlushes;
    }

    /// The replies to a client that moves a key.
    private static final class Told {
        boolean isWritten;
    }

    List<Exchange> move(int client) {
        String key = registers.anyKey();
        String value = requests.value();
        String source = "moved:" + requests.valueCount();
        var told = new Told();
        Exchange first = Exchange.of(reply -> told.isWritten = reply instanceof Reply.Simple, "SET", source, value);
        boolean renames = chance.oneIn(2);
        boolean replaces = chance.oneIn(2);
        Register.Operation write = replaces ? new Register.Write(value) : new Register.SetIfAbsent(value);
        String[] words = renames
                ? new String[] {replaces ? "RENAME" : "RENAMENX", source, key}
                : replaces ? new String[] {"COPY", source, key, "REPLACE"} : new String[] {"COPY", source, key};
        Function<Reply, Register.@Nullable Result> result = reply -> {
            if (isRefused(told, reply)) {
                if (told.isWritten && !hasFlushes && Replies.isComplaint(reply)) {
                    requests.violate(String.join(" ", words) + " was answered " + Replies.toString(reply));
                }
                return null;
            }
            if (!replaces) return new Register.Changed(Replies.number(reply) == 1);
            if (isNothingDone(reply)) requests.violate("COPY does not find its source " + source);
            return new Register.Done();
        };
        Exchange second = Requests.judged(registers.history(), client, key, write, result, words);
        return List.of(first, second, requests.plain("DEL", source));
    }

    /// True if nothing was moved: the source was refused, or may have been, or was deleted with all other keys.
    private boolean isRefused(Told told, Reply reply) {
        return reply instanceof Reply.Error || (!told.isWritten || hasFlushes) && isNothingDone(reply);
    }

    private static boolean isNothingDone(Reply reply) {
        return reply instanceof Reply.Int(long done) && done == 0;
    }
}
