package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The parts that all kinds of requests share: unique values, recorded requests, the next requests of each client, and
/// the first violation.
final class Requests {
    private final Chance chance;
    private final Trace trace;
    private final int valueBytesMax;
    /// The requests that a client must send next.
    private final Map<Integer, List<Exchange>> followUps = new TreeMap<>();
    private long lastValue;
    private @Nullable String violation;

    /// @param valueBytesMax approximate length of the longest values
    Requests(Chance chance, Trace trace, int valueBytesMax) {
        this.chance = chance;
        this.trace = trace;
        this.valueBytesMax = valueBytesMax;
    }

    /// A value that no other write of the run has.
    String value() {
        String unique = "v" + ++lastValue;
        int padding = chance.oneIn(3) ? chance.below(valueBytesMax) : 0;
        return unique + "_".repeat(padding);
    }

    /// Number of values so far.
    long valueCount() {
        return lastValue;
    }

    /// A request to which any reply is right, except that the request is invalid.
    Exchange plain(String... words) {
        return Exchange.of(
                reply -> {
                    if (Replies.isComplaint(reply)) violate("answered " + Replies.toString(reply));
                },
                words);
    }

    /// A request that is recorded as an operation of a history.
    ///
    /// @param result converts a reply without an error
    <O, R> Exchange recorded(
            History<O, R> history, int client, String key, O operation, Function<Reply, R> result, String... words) {
        Consumer<Reply> check = reply -> {
            if (!(reply instanceof Reply.Error(String text))) return;
            if (Replies.isUncertain(reply)) trace.count("write answered as uncertain");
            if (text.startsWith("MISCONF")) trace.count("write refused by a full disk");
            if (Replies.isComplaint(reply)) violate(String.join(" ", words) + " was answered -" + text);
        };
        Function<Reply, @Nullable R> judge = reply -> reply instanceof Reply.Error ? null : result.apply(reply);
        return Exchange.together(List.of(Exchange.of(check, words), judged(history, client, key, operation, judge)));
    }

    /// A request that is recorded as an operation of a history, and whose caller judges its errors.
    ///
    /// @param result converts a reply that is not uncertain; gives null if the operation has not taken effect
    /// @param words the request; none if the exchange follows another one in [Exchange#together]
    static <O, R> Exchange judged(
            History<O, R> history,
            int client,
            String key,
            O operation,
            Function<Reply, @Nullable R> result,
            String... words) {
        Invocation<O> invocation = history.invoke(client, key, operation);
        Consumer<Reply> onReply = reply -> {
            if (Replies.isUncertain(reply)) {
                history.unknown(invocation);
                return;
            }
            R found = result.apply(reply);
            if (found == null) history.fail(invocation);
            else history.complete(invocation, found);
        };
        return new Exchange(
                Exchange.request(words), onReply, () -> history.unknown(invocation), () -> history.retract(invocation));
    }

    /// Sets the requests that a client must send next.
    void followUp(int client, List<Exchange> exchanges) {
        followUps.put(client, exchanges);
    }

    /// Takes the requests that a client must send next; null if there are none.
    @Nullable
    List<Exchange> takeFollowUp(int client) {
        return followUps.remove(client);
    }

    /// A client has lost its connection.
    void disconnected(int client) {
        followUps.remove(client);
    }

    /// Counts a rare event.
    void count(String rare) {
        trace.count(rare);
    }

    /// Reports a violation; the first one is kept.
    void violate(String what) {
        if (violation == null) violation = what;
    }

    Optional<String> violation() {
        return Optional.ofNullable(violation);
    }
}
