package io.quorate.core.command.element;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.number.ExtendedFloat;
import io.quorate.core.store.Key;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Commands that wait until their keys have data, such as `BLPOP`.
///
/// Such a command runs like any other. If it finds nothing, it returns [#reply], and runs again from the start after a
/// write to one of its keys. Inside `MULTI` and scripts it answers at once, as if its time were over.
public final class Blocking {
    private static final int MILLIS_PER_SECOND = 1_000;
    private static final BigInteger MILLIS_MAX = BigInteger.valueOf(Long.MAX_VALUE);
    private static final String OUT_OF_RANGE = "ERR timeout is out of range";

    private static final byte[][] NO_ARGUMENTS = {};

    private Blocking() {}

    /// The reply of a command that has found nothing.
    ///
    /// @param type of the data that the command waits for, or [Reply.Blocked#ANY_CHANGE]
    /// @param timeoutMillis 0 to wait for ever
    /// @param nothing the reply if the command must not wait
    public static Reply reply(Execution execution, List<Key> keys, int type, long timeoutMillis, Reply nothing) {
        return reply(execution, keys, type, timeoutMillis, nothing, NO_ARGUMENTS);
    }

    /// As above, with other arguments for the next runs: such as the ID for which `$` stood in the first run.
    public static Reply reply(
            Execution execution, List<Key> keys, int type, long timeoutMillis, Reply nothing, byte[][] arguments) {
        if (!execution.isAlone()) return nothing;
        List<byte[]> rows = keys.stream().map(key -> key.head().bytes()).toList();
        return new Reply.Blocked(rows, type, timeoutMillis, Reply.NULL_ARRAY, arguments);
    }

    /// The keys at a range of arguments.
    public static List<Key> keys(Execution execution, int from, int to) {
        return IntStream.range(from, to).mapToObj(execution::key).toList();
    }

    /// An argument that is a timeout in seconds, perhaps with a fraction.
    ///
    /// @return milliseconds, rounded up
    /// @throws Refusal if it is not a number, negative, or too large
    public static long seconds(Execution execution, int place) {
        @Nullable BigInteger millis;
        try {
            millis = ExtendedFloat.parse(execution.argument(place))
                    .times(MILLIS_PER_SECOND)
                    .ceiling();
        } catch (Refusal _) {
            throw new Refusal("ERR timeout is not a float or out of range");
        }
        if (millis == null || millis.compareTo(MILLIS_MAX) > 0) throw new Refusal(OUT_OF_RANGE);
        if (millis.signum() < 0) throw new Refusal("ERR timeout is negative");
        return inRange(execution, millis.longValueExact());
    }

    /// An argument that is a timeout in milliseconds.
    ///
    /// @throws Refusal if it is not a number, or negative
    public static long millis(Execution execution, int place) {
        long millis = Numbers.integer(execution.argument(place), "ERR timeout is not an integer or out of range");
        if (millis < 0) throw new Refusal("ERR timeout is negative");
        return inRange(execution, millis);
    }

    private static long inRange(Execution execution, long millis) {
        if (millis > Long.MAX_VALUE - execution.nowMillis()) throw new Refusal(OUT_OF_RANGE);
        return millis;
    }
}
