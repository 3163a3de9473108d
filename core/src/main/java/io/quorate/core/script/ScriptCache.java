package io.quorate.core.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.shard.request.ScriptSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The scripts that clients have sent. A client may name them by their hash from then on.
///
/// Scripts of `SCRIPT LOAD` stay until `SCRIPT FLUSH`. Of those that only `EVAL` has sent, the most recently used stay:
/// clients that write values into their scripts would otherwise fill the memory.
public final class ScriptCache {
    /// As in Redis 7.4.
    static final int EVALUATED_MAX = 500;

    /// All scripts by their sources, which saves hashing them again.
    private final Map<Text, Script> bySource = new LinkedHashMap<>();

    /// Scripts that only `EVAL` has sent, by their hashes. The least recently used is the first.
    private final SequencedMap<String, Script> evaluated = new LinkedHashMap<>(EVALUATED_MAX * 2, 0.75f, true);

    /// The other scripts, by their hashes.
    private final Map<String, Script> loaded = new LinkedHashMap<>();

    /// Compiled scripts that requests have brought, by their hashes, the least recently used first. Other requests do
    /// not find them, or one that is under way would undo `SCRIPT FLUSH`.
    private final SequencedMap<String, Script> brought = new LinkedHashMap<>(16, 0.75f, true);

    /// The memory of the scripts in each of the three maps above.
    private long evaluatedBytes;

    private long loadedBytes;
    private long broughtBytes;

    private final SentScripts sent = new SentScripts(this);

    /// The scripts that open connections hold, whether they are cached or not.
    public SentScripts sent() {
        return sent;
    }

    /// The script with a source that a request has brought.
    ///
    /// @throws Refusal if the script is invalid
    Script compiled(ScriptSource source, Interpreter interpreter) {
        Script script = brought.get(source.hash());
        if (script != null) return script;
        script = Script.of(source.bytes());
        interpreter.compile(script);
        brought.put(script.hash(), script);
        broughtBytes += script.bytes();
        while (isOverfull(brought.size(), broughtBytes, interpreter.sourceBytesMax())) {
            Script oldest = brought.sequencedValues().removeFirst();
            broughtBytes -= oldest.bytes();
            interpreter.forget(oldest);
        }
        return script;
    }

    /// The newest script always stays.
    private static boolean isOverfull(int count, long bytes, long bytesMax) {
        return count > EVALUATED_MAX || count > 1 && bytes > bytesMax;
    }

    /// The script with a source; null if it is unknown.
    @Nullable
    Script withSource(byte[] source) {
        Script script = bySource.get(new Text(source));
        return script == null ? null : withHash(script.hash());
    }

    /// The script with a hash; null if it is unknown.
    @Nullable
    Script withHash(String hash) {
        Script script = loaded.get(hash);
        return script != null ? script : evaluated.get(hash);
    }

    /// Number of scripts.
    public int count() {
        return bySource.size();
    }

    /// Keeps a script that `EVAL` has sent.
    ///
    /// @return the scripts that had to go
    List<Script> addEvaluated(Script script, long bytesMax) {
        evaluatedBytes += script.bytes();
        bySource.put(new Text(script.source()), script);
        evaluated.put(script.hash(), script);
        List<Script> gone = new ArrayList<>();
        while (isOverfull(evaluated.size(), evaluatedBytes, bytesMax)) {
            Script last = evaluated.sequencedValues().removeFirst();
            bySource.remove(new Text(last.source()));
            evaluatedBytes -= last.bytes();
            gone.add(last);
        }
        return gone;
    }

    /// Checks that a script may be kept until all are forgotten.
    ///
    /// @throws Refusal if such scripts would need more than so many bytes
    void checkRoomFor(Script script, long bytesMax) {
        if (loadedBytes + script.bytes() <= bytesMax || loaded.containsKey(script.hash())) return;
        throw new Refusal("ERR the scripts of SCRIPT LOAD may take at most " + bytesMax + " bytes: use EVAL, remove"
                + " them with SCRIPT FLUSH, or raise scripts.memory-bytes");
    }

    /// Keeps a script until all are forgotten.
    public void addLoaded(Script script) {
        if (evaluated.remove(script.hash()) != null) evaluatedBytes -= script.bytes();
        if (loaded.put(script.hash(), script) == null) loadedBytes += script.bytes();
        bySource.put(new Text(script.source()), script);
    }

    /// The scripts that stay until all are forgotten.
    Collection<Script> loaded() {
        return Collections.unmodifiableCollection(loaded.values());
    }

    /// Forgets all scripts.
    ///
    /// @return those that were known
    Collection<Script> clear() {
        List<Script> all = new ArrayList<>(bySource.values());
        all.addAll(brought.values());
        brought.clear();
        sent.clear();
        bySource.clear();
        evaluated.clear();
        loaded.clear();
        evaluatedBytes = 0;
        loadedBytes = 0;
        broughtBytes = 0;
        return all;
    }
}
