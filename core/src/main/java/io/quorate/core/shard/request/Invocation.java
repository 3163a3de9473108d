package io.quorate.core.shard.request;

import io.quorate.core.command.Command;
import io.quorate.core.store.Key;
import java.util.ArrayList;
import java.util.List;

/// A command with its arguments and prefixes: a request of its own, or a part of a transaction.
///
/// @param arguments the name first, without the prefixes
public record Invocation(Command command, byte[][] arguments, RequestOptions options) {
    /// The keys that the command names, in its database.
    public List<Key> keys() {
        int[] places = command.keyPlaces(arguments);
        List<Key> keys = new ArrayList<>(places.length);
        for (int place : places) keys.add(Key.of(options.database(), arguments[place]));
        return keys;
    }
}
