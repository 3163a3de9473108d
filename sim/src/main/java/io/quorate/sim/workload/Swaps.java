package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.verify.model.Counter;
import io.quorate.verify.model.Register;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Transactions that write a register and increment a counter, both or neither.
final class Swaps {
    private final Requests requests;
    private final Registers registers;
    private final Counters counters;

    Swaps(Requests requests, Registers registers, Counters counters) {
        this.requests = requests;
        this.registers = registers;
        this.counters = counters;
    }

    List<Exchange> swap(int client) {
        String register = registers.anyKey();
        String counter = counters.anyKey();
        String value = requests.value();
        Function<Reply, Register.@Nullable Result> former = reply ->
                reply instanceof Reply.Array(List<Reply> both) ? new Register.Found(Replies.value(both.get(0))) : null;
        Function<Reply, @Nullable Long> sum =
                reply -> reply instanceof Reply.Array(List<Reply> both) ? Replies.number(both.get(1)) : null;
        Exchange end = Exchange.together(List.of(
                Requests.judged(registers.history(), client, register, new Register.GetAndSet(value), former, "EXEC"),
                Requests.judged(counters.history(), client, counter, new Counter.Add(1), sum)));
        return List.of(
                requests.plain("MULTI"),
                requests.plain("SET", register, value, "GET"),
                requests.plain("INCR", counter),
                end);
    }
}
