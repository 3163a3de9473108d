package io.quorate.spark.write;

import io.quorate.client.Request;
import io.quorate.spark.store.RowKind;
import java.util.ArrayList;
import java.util.List;

/// One row on its way to the store.
///
/// @param arguments of the command that writes it, behind the key: fields and values, a text of JSON, or the id of an
///     entry with its fields and values
/// @param nulls the fields of a hash whose columns are null
record Change(byte[] key, List<byte[]> arguments, List<byte[]> nulls) {
    /// The commands that write the row.
    ///
    /// @param replaces whether all that the key holds is deleted first
    List<Request> requests(RowKind kind, boolean replaces) {
        if (kind == RowKind.JSON) return List.of(request("SET", arguments));
        Request write = request(kind == RowKind.HASH ? "HSET" : "XADD", arguments);
        if (replaces) return List.of(Request.of("DEL", key), write);
        return nulls.isEmpty() ? List.of(write) : List.of(write, request("HDEL", nulls));
    }

    long byteCount() {
        long count = key.length;
        for (byte[] argument : arguments) count += argument.length + Integer.BYTES;
        return count;
    }

    private Request request(String command, List<byte[]> words) {
        var all = new ArrayList<byte[]>(words.size() + 1);
        all.add(key);
        all.addAll(words);
        return Request.of(command, all);
    }
}
