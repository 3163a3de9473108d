package io.quorate.server.stats;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/// The commands with a long run time, newest first, for `SLOWLOG`. The shards of a node share it.
public final class SlowLog {
    /// As in Redis: the last place of a longer request gives the number of omitted arguments.
    private static final int ARGUMENTS_MAX = 32;
    /// As in Redis: a longer argument ends with the number of omitted bytes.
    private static final int ARGUMENT_BYTES_MAX = 128;

    /// A slow run.
    ///
    /// @param id ascending, never used twice
    /// @param unixSeconds time of its end
    /// @param micros run time on the shard's thread
    /// @param arguments the request, shortened
    /// @param address of the client
    /// @param clientName name set by `CLIENT SETNAME`
    public record Entry(
            long id, long unixSeconds, long micros, List<byte[]> arguments, String address, String clientName) {}

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long nextId;

    /// Adds a run, then drops the oldest ones above `countMax`.
    public synchronized void add(
            long unixSeconds, long micros, byte[][] arguments, String address, String clientName, long countMax) {
        entries.addFirst(new Entry(nextId++, unixSeconds, micros, shortened(arguments), address, clientName));
        while (entries.size() > countMax) entries.removeLast();
    }

    /// The newest entries, at most `countMax`.
    public synchronized List<Entry> newest(long countMax) {
        return entries.stream().limit(countMax).toList();
    }

    public synchronized int size() {
        return entries.size();
    }

    /// Removes all entries.
    public synchronized void reset() {
        entries.clear();
    }

    private static List<byte[]> shortened(byte[][] arguments) {
        int kept = Math.min(arguments.length, ARGUMENTS_MAX);
        List<byte[]> result = new ArrayList<>(kept);
        for (int i = 0; i < kept; i++) {
            boolean isRest = i == ARGUMENTS_MAX - 1 && arguments.length > ARGUMENTS_MAX;
            result.add(
                    isRest
                            ? text("... (" + (arguments.length - ARGUMENTS_MAX + 1) + " more arguments)")
                            : shortened(arguments[i]));
        }
        return result;
    }

    private static byte[] shortened(byte[] argument) {
        if (argument.length <= ARGUMENT_BYTES_MAX) return argument;
        byte[] rest = text("... (" + (argument.length - ARGUMENT_BYTES_MAX) + " more bytes)");
        byte[] result = Arrays.copyOf(argument, ARGUMENT_BYTES_MAX + rest.length);
        System.arraycopy(rest, 0, result, ARGUMENT_BYTES_MAX, rest.length);
        return result;
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
