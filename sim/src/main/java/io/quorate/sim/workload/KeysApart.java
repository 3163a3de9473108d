package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import io.quorate.verify.model.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands over registers in several partitions of a cluster: each register stays linearizable on its own.
final class KeysApart {
    private final Chance chance;
    private final Requests requests;
    private final Registers registers;

    KeysApart(Chance chance, Requests requests, Registers registers) {
        this.chance = chance;
        this.requests = requests;
        this.registers = registers;
    }

    /// Reads or deletes some registers.
    Exchange any(int client) {
        return chance.oneIn(2) ? read(client) : delete(client);
    }

    private Exchange read(int client) {
        List<String> keys = registers.keys();
        return recorded(client, keys, new Register.Read(), "MGET", (reply, place) -> {
            String key = keys.get(place);
            return new Register.Found(
                    registers.seen(key, Replies.value(Replies.elements(reply).get(place))));
        });
    }

    private Exchange delete(int client) {
        return recorded(
                client,
                registers.twoKeys(),
                new Register.Clear(),
                chance.oneIn(2) ? "DEL" : "UNLINK",
                (_, _) -> new Register.Done());
    }

    /// A command over several keys; if it is interrupted, the outcome is unknown for each key.
    ///
    /// @param answer gives the result for the key at a place
    private Exchange recorded(
            int client,
            List<String> keys,
            Register.Operation operation,
            String command,
            BiFunction<Reply, Integer, Register.Result> answer) {
        List<String> words = new ArrayList<>(keys);
        words.addFirst(command);
        Consumer<Reply> check = reply -> {
            if (Replies.isComplaint(reply)) requests.violate(words + " was answered " + Replies.toString(reply));
            if (Replies.isUncertain(reply)) requests.count("a command over several partitions is uncertain");
        };
        List<Exchange> all = new ArrayList<>(List.of(Exchange.of(check, words.toArray(String[]::new))));
        for (String key : keys) {
            Function<Reply, Register.@Nullable Result> result =
                    reply -> reply instanceof Reply.Error ? null : answer.apply(reply, keys.indexOf(key));
            all.add(Requests.judged(registers.history(), client, key, operation, result));
        }
        return Exchange.together(all);
    }
}
