package io.quorate.core.leaderless;

import io.quorate.core.command.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Options that make a write depend on what its key holds. Replicas may decide differently about them, so a table
/// without leaders refuses them.
final class Conditions {
    private record Options(int from, List<String> words) {}

    private static final Options OF_EXPIRE = new Options(3, List.of("NX", "XX", "GT", "LT"));
    /// By command. Each word is an option wherever it stands, because arguments were checked before.
    private static final Map<String, Options> OPTIONS = new TreeMap<>();

    static {
        OPTIONS.put("set", new Options(3, List.of("NX", "XX", "IFEQ", "IFNE", "IFDEQ", "IFDNE", "GET")));
        OPTIONS.put("zadd", new Options(2, List.of("NX", "XX", "GT", "LT")));
        for (String expire : List.of("expire", "pexpire", "expireat", "pexpireat")) OPTIONS.put(expire, OF_EXPIRE);
    }

    private Conditions() {}

    /// Refuses a valid request that has such an option.
    static void refuseIn(Request request) {
        String word = in(request);
        if (word == null) return;
        throw new Refusal("ERR " + request.command.name().toUpperCase(Locale.ROOT) + " with " + word
                + " depends on the newest value, which only a leader knows for sure: use a table with replication=log");
    }

    /// The first such option of a request; null if there is none.
    static @Nullable String in(Request request) {
        Options options = OPTIONS.get(request.command.name());
        if (options == null) return null;
        boolean isAdd = request.command.name().equals("zadd");
        int end = isAdd ? Names.of(request).first() - 1 : request.arguments.length;
        for (int place = options.from(); place < end; place++) {
            for (String word : options.words()) if (is(request.arguments[place], word)) return word;
        }
        return null;
    }

    /// True if a `SET` keeps the deadline of its key.
    static boolean keepsDeadline(Request request) {
        if (!request.command.name().equals("set")) return false;
        for (int place = 3; place < request.arguments.length; place++) {
            if (is(request.arguments[place], "KEEPTTL")) return true;
        }
        return false;
    }

    /// True if an argument is a word, in any case.
    static boolean is(byte[] argument, String word) {
        if (argument.length != word.length()) return false;
        for (int i = 0; i < argument.length; i++) {
            int upper = argument[i] >= 'a' && argument[i] <= 'z' ? argument[i] - 32 : argument[i];
            if (upper != word.charAt(i)) return false;
        }
        return true;
    }
}
