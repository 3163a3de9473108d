package io.quorate.core.script;

import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.MAY_REPLICATE;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MANDATORY_KEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.SKIP_MONITOR;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.ScriptSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `EVAL`, `EVALSHA`, their read-only forms, and `SCRIPT`.
///
/// @param spread brings scripts to the other nodes of a cluster
public record ScriptCommands(Surroundings node, Interpreter interpreter, ScriptCache cache, ScriptSpread spread) {
    private static final String GROUP = "scripting";
    /// First argument of the commands that name a script by its hash.
    private static final String HASH = "sha1";

    /// Place of the number of keys.
    private static final int COUNT = 2;

    private static final String HELP = """
        DEBUG (YES|SYNC|NO)
            Set the debug mode for subsequent scripts executed.
        EXISTS <sha1> [<sha1> ...]
            Return information about the existence of the scripts in the script cache.
        FLUSH [ASYNC|SYNC]
            Flush the Lua scripts cache. Very dangerous on replicas.
            When called without the optional mode argument, the behavior is determined by the
            lazyfree-lazy-user-flush configuration directive. Valid modes are:
            * ASYNC: Asynchronously flush the scripts cache.
            * SYNC: Synchronously flush the scripts cache.
        KILL
            Kill the currently executing Lua script.
        LOAD <script>
            Load a script into the scripts cache without executing it.\
        """;

    public List<Command> commands() {
        return List.of(
                runs("eval", "2.6.0", KeyRange.Use.RW, "script")
                        .summary("Executes a server-side Lua script.")
                        .examples("%script 1 %string %value")
                        .does(execution -> eval(execution, false)),
                runs("evalsha", "2.6.0", KeyRange.Use.RW, HASH)
                        .summary("Executes a server-side Lua script by SHA1 digest.")
                        .examples("%sha 1 %string %value")
                        .does(execution -> evalHash(execution, false)),
                runs("eval_ro", "7.0.0", KeyRange.Use.RO, "script")
                        .summary("Executes a read-only server-side Lua script.")
                        .examples("%reading-script 1 %string")
                        .does(execution -> eval(execution, true)),
                runs("evalsha_ro", "7.0.0", KeyRange.Use.RO, HASH)
                        .summary("Executes a read-only server-side Lua script by SHA1 digest.")
                        .examples("%reading-sha 1 %string")
                        .does(execution -> evalHash(execution, true)),
                script());
    }

    static Command.Declaration named(String name, String since) {
        return Command.named(name).group(GROUP).since(since).categories(Command.Category.SCRIPTING);
    }

    /// A command that runs a script or a function.
    ///
    /// @param use [KeyRange.Use#RW] if it may write
    /// @param first the first argument, which names what runs
    static Command.Declaration runs(String name, String since, KeyRange.Use use, String first) {
        boolean mayWrite = use == KeyRange.Use.RW;
        String uses = mayWrite ? "RW and UPDATE" : "RO and ACCESS";
        return named(name, since)
                .arity(-3)
                .flags(NOSCRIPT, SKIP_MONITOR, NO_MANDATORY_KEYS, STALE, MOVABLEKEYS)
                .flags(mayWrite ? MAY_REPLICATE : READONLY)
                .keys(keys(
                        use,
                        first.equals(HASH)
                                ? ""
                                : "We cannot tell how the keys will be used so we assume the worst, " + uses))
                .complexity("Depends on the " + (first.equals(HASH) ? "script" : first) + " that is executed.")
                .syntax(first + " numkeys [key [key ...]] [arg [arg ...]]")
                .needsLeader(Reason.SCRIPT);
    }

    private static KeyRange keys(KeyRange.Use use, String notes) {
        EnumSet<KeyRange.Use> uses = EnumSet.of(use, KeyRange.Use.ACCESS);
        if (use == KeyRange.Use.RW) uses.add(KeyRange.Use.UPDATE);
        return new KeyRange(COUNT + 1, 0, 1, uses, notes, new KeyRange.Search.Counted(COUNT), Optional.empty());
    }

    private Command script() {
        return Command.named("script")
                .arity(-2)
                .group(GROUP)
                .since("2.6.0")
                .complexity("Depends on subcommand.")
                .summary("A container for Lua scripts management commands.")
                .subcommand(named("script|exists", "2.6.0")
                        .arity(-3)
                        .flags(NOSCRIPT)
                        .tips("request_policy:all_shards", "response_policy:agg_logical_and")
                        .complexity("O(N) with N being the number of scripts to check (so checking a single script is"
                                + " an O(1) operation).")
                        .summary("Determines whether server-side Lua scripts exist in the script cache.")
                        .syntax("sha1 [sha1 ...]")
                        .examples("%sha")
                        .traits(Trait.SAME_ANYWHERE)
                        .does(this::exists))
                .subcommand(named("script|debug", "3.2.0")
                        .arity(3)
                        .flags(NOSCRIPT)
                        .summary("Sets the debug mode of server-side Lua scripts.")
                        .syntax("<YES | SYNC | NO>")
                        .examples("NO")
                        .does(ScriptCommands::debug))
                .subcommand(HelpText.of("SCRIPT", GROUP, HELP, Command.Category.SCRIPTING))
                .subcommand(named("script|flush", "2.6.0")
                        .arity(-2)
                        .flags(NOSCRIPT)
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                        .complexity("O(N) with N being the number of scripts in cache")
                        .summary("Removes all server-side Lua scripts from the script cache.")
                        .syntax("[ASYNC | SYNC]")
                        .examples("", "ASYNC")
                        .traits(Trait.AUDITED)
                        .does(this::flush))
                .subcommand(named("script|kill", "2.6.0")
                        .arity(2)
                        .flags(NOSCRIPT, ALLOW_BUSY)
                        .tips("request_policy:all_shards", "response_policy:one_succeeded")
                        .summary("Terminates a server-side Lua script during execution.")
                        .traits(Trait.AUDITED)
                        .does(run -> spread.kill(false, run.isAlone())))
                .subcommand(named("script|load", "2.6.0")
                        .arity(3)
                        .flags(NOSCRIPT, STALE)
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                        .complexity("O(N) with N being the length in bytes of the script body.")
                        .summary("Loads a server-side Lua script to the script cache.")
                        .syntax("script")
                        .examples("%script")
                        .traits(Trait.SAME_ANYWHERE)
                        .does(this::load))
                .does(execution -> Reply.error(Errors.unknownSubcommand("script", execution.argument(1))));
    }

    // ---- Running scripts ----

    private Reply eval(Execution execution, boolean isReadOnly) {
        int keyCount = keyCount(execution);
        return run(execution, cached(execution.argument(1)), keyCount, isReadOnly);
    }

    /// @throws Refusal if the script is invalid
    private Script cached(byte[] source) {
        Script script = cache.withSource(source);
        if (script == null) {
            script = Script.of(source);
            interpreter.compile(script);
            cache.addEvaluated(script, interpreter.sourceBytesMax()).forEach(interpreter::forget);
        }
        return script;
    }

    /// Caches a script that another shard has found, as if `EVAL` had sent it here.
    public void adopt(byte[] source) {
        try {
            var _ = cached(source);
        } catch (Refusal _) {
            // A connection there holds it although it is invalid.
        }
    }

    private Reply evalHash(Execution execution, boolean isReadOnly) {
        String hash = cache.sent().hashIn(execution.argument(1));
        if (hash.isEmpty()) throw noScript();
        int keyCount = keyCount(execution);
        @Nullable Script script = find(execution, hash);
        if (script == null) {
            spread.ask(); // perhaps its message was lost
            throw noScript();
        }
        return run(execution, script, keyCount, isReadOnly);
    }

    /// The script with a hash, from the cache or from the request; null if neither has it.
    private @Nullable Script find(Execution execution, String hash) {
        Script script = cache.withHash(hash);
        ScriptSource brought = script == null ? cache.sent().broughtBy(execution.caller(), hash) : null;
        try {
            return brought == null ? script : cache.compiled(brought, interpreter);
        } catch (Refusal _) {
            return null; // as in Redis, which does not keep an invalid script
        }
    }

    private static Refusal noScript() {
        return new Refusal("NOSCRIPT No matching script. Please use EVAL.");
    }

    private static int keyCount(Execution execution) {
        return keyCount(execution, Errors.NOT_AN_INTEGER);
    }

    /// @param notANumber the error if the number of keys is none
    static int keyCount(Execution execution, String notANumber) {
        long count = Numbers.integer(execution.argument(COUNT), notANumber);
        if (count > execution.count() - COUNT - 1) {
            throw new Refusal("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) throw new Refusal("ERR Number of keys can't be negative");
        return (int) count;
    }

    private Reply run(Execution execution, Script script, int keyCount, boolean isReadOnly) {
        if (isReadOnly && script.flags().isPresent() && script.mayWrite()) {
            throw new Refusal("ERR Can not execute a script with write flag using *_ro command.");
        }
        execution.beginScript(false, script.hash());
        List<byte[]> values = Arrays.asList(execution.arguments());
        int firstKey = COUNT + 1;
        int firstArgument = firstKey + keyCount;
        return interpreter.run(
                script,
                values.subList(firstKey, firstArgument),
                values.subList(firstArgument, values.size()),
                new ScriptCalls(node, execution, isReadOnly || !script.mayWrite(), script.flags()));
    }

    // ---- SCRIPT ----

    private Reply load(Execution execution) {
        Script script = cache.withSource(execution.argument(2));
        if (script == null) script = Script.of(execution.argument(2));
        cache.checkRoomFor(script, interpreter.sourceBytesMax());
        interpreter.compile(script);
        cache.addLoaded(script);
        return spread.load(script, Reply.bulk(script.hash()), execution.isAlone());
    }

    private Reply exists(Execution execution) {
        List<Reply> replies = new ArrayList<>();
        for (int i = 2; i < execution.count(); i++) {
            replies.add(find(execution, Script.hashIn(execution.argument(i))) == null ? Reply.ZERO : Reply.ONE);
        }
        return Reply.array(replies);
    }

    private Reply flush(Execution execution) {
        boolean isValid = execution.count() == 2
                || execution.count() == 3 && (execution.says(2, "ASYNC") || execution.says(2, "SYNC"));
        if (!isValid) throw new Refusal("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        forgetAll();
        return spread.flush(execution.isAlone());
    }

    /// Forgets all scripts of this node.
    public void forgetAll() {
        cache.clear().forEach(interpreter::forget);
    }

    private static Reply debug(Execution execution) {
        if (execution.says(2, "NO")) return Reply.OK;
        if (execution.says(2, "YES") || execution.says(2, "SYNC")) {
            throw new Refusal("ERR there is no debugger for scripts: use redis.log, or a Redis for development");
        }
        throw new Refusal("ERR Use SCRIPT DEBUG YES/SYNC/NO");
    }
}
