package io.quorate.cli.migration;

import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Form;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Answers `DUMP`, `PTTL` and `PEXPIRETIME` for keys with salt, whose tables refuse these commands.
final class SaltedKeys {
    private SaltedKeys() {}

    static boolean isRefusal(@Nullable Object reply) {
        return reply instanceof RespClient.Refused(String why) && why.contains("' has salt");
    }

    /// The reply that a table without salt would give; the given one if there is no other.
    static @Nullable Object replyTo(String[] request, @Nullable Object given, Target target) throws IOException {
        if (!isRefusal(given)) return given;
        return switch (request[0]) {
            case "DUMP" -> dump(request[1], target);
            case "PTTL", "PEXPIRETIME" ->
                Long.valueOf(0).equals(target.ask("EXISTS", request[1])) ? Expiry.GONE : Expiry.NEVER;
            default -> given;
        };
    }

    private static @Nullable Object dump(String key, Target target) throws IOException {
        Object type = target.ask("TYPE", key);
        boolean isHash = "hash".equals(type);
        Object value = target.ask(isHash ? "HGETALL" : "set".equals(type) ? "SMEMBERS" : "GET", key);
        if (value == null || value instanceof RespClient.Refused) return value;
        List<?> parts = value instanceof List<?> all ? all : List.of(value);
        if (parts.isEmpty()) return null;
        DumpWriter dump = value instanceof String text
                ? DumpWriter.string(text.length())
                : DumpWriter.collection(isHash ? Form.HASH : Form.SET, isHash ? parts.size() / 2 : parts.size());
        for (Object part : parts) dump.put(Export.bytes(part));
        return Digest.text(dump.end().toByteArray());
    }
}
