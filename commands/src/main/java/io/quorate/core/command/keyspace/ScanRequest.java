package io.quorate.core.command.keyspace;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import java.nio.charset.StandardCharsets;

/// The arguments of a `SCAN`.
///
/// @param from the place in the order of keys at which to begin
/// @param count approximate number of keys to look at
/// @param filter selects the keys of the reply
public record ScanRequest(long from, int count, HeadFilter filter) {
    /// The keys that a request may list. The last `MATCH` counts, as in [#of].
    static Reach reachOf(byte[][] arguments) {
        Reach reach = Reach.READS_ALL;
        for (int place = 2; place + 1 < arguments.length; place += 2) {
            if (Execution.says(arguments[place], "MATCH")) reach = Reach.reading(arguments[place + 1]);
        }
        return reach;
    }

    /// Parses the arguments.
    ///
    /// @param isExact whether the cursor is a place, as nodes send it to each other
    /// @throws Refusal if they are invalid
    public static ScanRequest of(Execution execution, boolean isExact, ValueTypes types) {
        byte[] cursor = execution.argument(1);
        long from = isExact ? ScanCursor.exactPlaceOf(cursor) : ScanCursor.placeOf(cursor);
        long count = KeyCursor.COUNT_DEFAULT;
        Glob glob = Glob.ALL;
        int type = HeadFilter.ANY_TYPE;
        for (int place = 2; place < execution.count(); place += 2) {
            if (place + 1 == execution.count()) throw new Refusal(Errors.unknownScanOption(execution.argument(place)));
            if (execution.says(place, "COUNT")) {
                count = execution.integer(place + 1);
                if (count < 1) throw new Refusal(Errors.SYNTAX);
            } else if (execution.says(place, "MATCH")) {
                glob = new Glob(execution.argument(place + 1));
            } else if (execution.says(place, "TYPE")) {
                ValueType named = types.named(new String(execution.argument(place + 1), StandardCharsets.ISO_8859_1));
                type = named == null ? HeadFilter.NO_TYPE : named.code();
            } else {
                throw new Refusal(Errors.unknownScanOption(execution.argument(place)));
            }
        }
        return new ScanRequest(from, (int) Math.min(count, KeyCursor.COUNT_MAX), new HeadFilter(glob, type));
    }
}
