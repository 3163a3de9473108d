package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The payload of `FUNCTION DUMP`: the code of each library.
public final class FunctionDump {
    /// Precedes each library, as in a file of Redis.
    private static final int LIBRARY = 0xF5;

    private FunctionDump() {}

    public static byte[] of(Collection<byte[]> libraries) {
        var sink = new ByteSink(64);
        for (byte[] code : libraries) {
            sink.putByte(LIBRARY);
            PackedStrings.putString(sink, code, 0, code.length);
        }
        return Dump.payloadOf(sink, Dump.VERSION);
    }

    /// The libraries of a payload.
    ///
    /// @param payload one that [Dump#isWhole(byte\[\])]
    /// @throws MalformedException if it holds anything else
    public static List<byte[]> libraries(byte[] payload) {
        var source = new ByteSource(payload, 0, payload.length - Dump.FOOTER_BYTES);
        List<byte[]> libraries = new ArrayList<>();
        while (source.remaining() > 0) {
            if (source.getByte() != LIBRARY) {
                throw new MalformedException("given type is not a function");
            }
            libraries.add(PackedStrings.string(source));
        }
        return libraries;
    }
}
