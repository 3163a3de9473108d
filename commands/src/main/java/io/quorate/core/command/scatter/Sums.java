package io.quorate.core.command.scatter;

import io.quorate.core.command.Reply;
import java.util.List;

/// Adds up the numbers that several partitions return.
public final class Sums {
    private Sums() {}

    /// @param replies numbers only
    static Reply of(List<Reply> replies) {
        long sum = 0;
        for (Reply reply : replies) sum += valueOf(reply);
        return Reply.integer(sum);
    }

    public static long valueOf(Reply number) {
        return ((Reply.Int) number).value();
    }
}
