package io.quorate.bench.load;

import java.net.InetSocketAddress;
import java.util.function.LongUnaryOperator;

/// A server and the keys that are sent to it: all keys, or in a cluster those that it leads.
///
/// @param server address of the server
/// @param count number of its keys, at least 1
/// @param keys maps an index among the server's own keys, 0 to `count` - 1, to the number of a key in the run's
///     [KeySpace]
public record Share(InetSocketAddress server, long count, LongUnaryOperator keys, Access access) {
    public Share {
        if (count < 1) throw new IllegalArgumentException(server + " has no keys: load more of them");
    }

    /// A share that is reached in plain text, as the default user.
    public Share(InetSocketAddress server, long count, LongUnaryOperator keys) {
        this(server, count, keys, Access.OPEN);
    }

    /// The same keys, reached in another way.
    public Share by(Access other) {
        return new Share(server, count, keys, other);
    }

    /// All keys on one server: the only one, or one that accepts requests for any key.
    public static Share all(InetSocketAddress server, KeySpace keys) {
        return new Share(server, keys.count(), LongUnaryOperator.identity());
    }
}
