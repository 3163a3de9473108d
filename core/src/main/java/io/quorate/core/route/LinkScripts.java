package io.quorate.core.route;

import io.quorate.core.shard.request.ScriptSource;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The scripts that have passed a link. Each request brings its scripts, but only the first one carries the source.
///
/// Both ends number the scripts alike, because a link delivers each request once and in order.
///
/// ```
/// new script:  | 0; 1 if the earlier scripts are forgotten; 2 if this one is not kept | hash | source |
/// known one:   | 3 + its number |
/// ```
final class LinkScripts {
    /// Bytes above which a link keeps no more scripts. All scripts of a library for job queues take about half as much.
    static final int BYTES_MAX = 1 << 20;

    /// Bytes of scripts that pass a full link before it begins anew. If it did so at once, a few scripts too many that
    /// are used in turn would make every request carry its source.
    static final int UNKEPT_BYTES_MAX = 8 * BYTES_MAX;

    private static final int NEXT = 0;
    private static final int FIRST = 1;
    private static final int UNKEPT = 2;
    private static final int KNOWN = 3;

    private LinkScripts() {}

    /// The sending end.
    static final class Encoder {
        private final Map<String, Integer> numbers = new LinkedHashMap<>();
        private long bytes;

        void put(ScriptSource script, ByteSink sink) {
            Integer number = numbers.get(script.hash());
            if (number != null) {
                sink.putVarint((long) KNOWN + number);
                return;
            }
            if (bytes > BYTES_MAX + UNKEPT_BYTES_MAX) {
                numbers.clear();
                bytes = 0;
            }
            boolean isKept = bytes <= BYTES_MAX;
            if (isKept) sink.putVarint(numbers.isEmpty() ? FIRST : NEXT);
            else sink.putVarint(UNKEPT);
            sink.putText(script.hash());
            sink.putSized(script.bytes());
            if (isKept) numbers.put(script.hash(), numbers.size());
            bytes += script.memoryBytes();
        }
    }

    /// The receiving end.
    static final class Decoder {
        private final List<ScriptSource> known = new ArrayList<>();

        /// @throws MalformedException if the bytes name no script
        ScriptSource get(ByteSource source) {
            long code = source.getVarint();
            if (code < 0 || code - KNOWN >= known.size()) throw new MalformedException("script " + code);
            if (code >= KNOWN) return known.get((int) code - KNOWN);
            if (code == FIRST) known.clear();
            var script = new ScriptSource(source.getText(), source.getSized());
            if (code != UNKEPT) known.add(script);
            return script;
        }
    }
}
