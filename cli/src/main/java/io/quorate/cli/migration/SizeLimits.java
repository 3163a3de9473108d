package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The limits of a target's requests. A node closes the connection at a larger request, as Redis does, and that looks
/// like a failure that may pass. So such a request is refused here.
final class SizeLimits {
    /// No node's limits in bytes are lower.
    private static final int BYTES_MIN = 1 << 20;

    /// The overhead that a node counts for each argument, in bytes.
    private static final int ARGUMENT_BYTES = 32;

    private final Server server;
    private final Map<String, Long> known = new HashMap<>();

    SizeLimits(Server server) {
        this.server = server;
    }

    /// Null if the target reads the request.
    RespClient.@Nullable Refused refusal(String[] request) throws IOException {
        long longest = 0;
        long bytes = 0;
        for (String word : request) {
            longest = Math.max(longest, word.length());
            bytes += (long) word.length() + ARGUMENT_BYTES;
        }
        if (bytes <= BYTES_MIN) return null;
        if (longest > limit("proto-max-bulk-len")) return beyond("proto-max-bulk-len", "bytes");
        if (bytes > limit("limits.request-bytes")) return beyond("limits.request-bytes", "bytes");
        return request.length > limit("limits.arguments") ? beyond("limits.arguments", "words") : null;
    }

    private RespClient.Refused beyond(String setting, String unit) throws IOException {
        return new RespClient.Refused("ERR longer than the target's " + setting + ", " + limit(setting) + " " + unit);
    }

    private long limit(String setting) throws IOException {
        Long limit = known.get(setting);
        if (limit != null) return limit;
        try (RespClient client = server.connect(0)) {
            String value = client.ask("CONFIG", "GET", setting) instanceof List<?> pair && pair.size() == 2
                    ? String.valueOf(pair.getLast())
                    : "";
            long found = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : Long.MAX_VALUE;
            known.put(setting, found);
            return found;
        }
    }
}
