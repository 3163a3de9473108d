package io.quorate.sim.machine;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.script.Calls;
import io.quorate.core.script.Interpreter;
import io.quorate.core.script.Libraries;
import io.quorate.core.script.Library;
import io.quorate.core.script.Script;
import io.quorate.core.script.ScriptCache;
import io.quorate.core.script.ScriptCommands;
import io.quorate.core.script.ScriptSpread;
import io.quorate.core.script.Surroundings;
import io.quorate.core.shard.LongScript;
import io.quorate.core.shard.Rights;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardEnv;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The scripts of a simulated process: the product's commands, with a small language in place of Lua.
///
/// Each line of a script is a command. In it `K1` stands for the first key, and `A1` for the first argument. The script
/// returns the last reply, or the first error. The line `SLOW` takes longer than a turn of the shard's thread.
public final class SimScripts implements Interpreter, Surroundings {
    /// Time after which other requests are refused while a slow script runs.
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private final SimAside aside;
    private final ScriptCache cache = new ScriptCache();
    private final Libraries libraries = new Libraries(this, (_, _) -> true);
    private final ScriptSpread spread = new ScriptSpread(cache, this::forgetAll, () -> libraries, this::longScript);
    private final ScriptCommands scripts = new ScriptCommands(this, this, cache, spread);
    private @Nullable Shard shard;

    /// @param aside runs slow scripts
    public SimScripts(SimAside aside) {
        this.aside = aside;
    }

    private void forgetAll() {
        scripts.forgetAll();
    }

    /// Other commands and those for scripts.
    public List<Command> with(List<Command> others) {
        List<Command> all = new ArrayList<>(others);
        all.addAll(scripts.commands());
        return all;
    }

    /// Gives the scripts their shard, before its first request.
    public void serve(Shard its) {
        shard = its;
        its.longScript().refuseOthersAfter(PATIENCE);
    }

    /// Brings loaded scripts to other nodes: [ScriptSpread#join].
    public void join(
            ShardEnv env, Supplier<? extends Collection<NodeId>> others, Function<PeerService, PeerChannel> carriage) {
        spread.join(env, others, carriage);
    }

    // ---- What scripts need ----

    private Shard shard() {
        Shard its = shard;
        if (its == null) throw new IllegalStateException("a script runs before the shard");
        return its;
    }

    @Override
    public CommandTable commands() {
        return shard().commands();
    }

    @Override
    public boolean isIn(int partition, byte[] key) {
        return shard().isIn(partition, key);
    }

    @Override
    public boolean isWhole(int partition) {
        return shard().isWhole(partition);
    }

    @Override
    public Rights rights() {
        return shard().rights();
    }

    @Override
    public LongScript longScript() {
        return shard().longScript();
    }

    @Override
    public boolean isShown() {
        return false; // nobody monitors
    }

    @Override
    public void show(int database, byte[][] arguments) {}

    // ---- The language ----

    @Override
    public void compile(Script script) {}

    @Override
    public Reply run(Script script, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        Reply last = Reply.NULL;
        for (String line : new String(script.code(), StandardCharsets.UTF_8).split("\n", -1)) {
            if (line.equals("SLOW")) {
                aside.look();
                continue;
            }
            byte[][] words = line.isEmpty() ? new byte[0][] : words(line, keys, arguments);
            if (words.length > 0) last = calls.call(words);
            if (last instanceof Reply.Error) return last;
        }
        return last;
    }

    private static byte[][] words(String line, List<byte[]> keys, List<byte[]> arguments) {
        String[] texts = line.split(" ", -1);
        byte[][] words = new byte[texts.length][];
        for (int i = 0; i < texts.length; i++) {
            String text = texts[i];
            words[i] = switch (text) {
                case "K1", "K2" -> keys.get(text.charAt(1) - '1');
                case "A1" -> arguments.getFirst();
                default -> text.getBytes(StandardCharsets.UTF_8);
            };
        }
        return words;
    }

    @Override
    public void forget(Script script) {}

    // ---- Functions, which simulations do not use ----

    @Override
    public Library load(String name, byte[] source) {
        throw new UnsupportedOperationException("simulated nodes have no functions");
    }

    @Override
    public Reply call(Library library, String function, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        throw new UnsupportedOperationException("simulated nodes have no functions");
    }

    @Override
    public void forget(Library library) {}
}
