package io.quorate.core.script;

import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.WRITE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.FunctionDump;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// `FUNCTION`, `FCALL` and `FCALL_RO`.
public record FunctionCommands(Surroundings node, Interpreter interpreter, Libraries libraries, ScriptSpread spread) {
    private static final String HELP = """
        LOAD [REPLACE] <FUNCTION CODE>
            Create a new library with the given library name and code.
        DELETE <LIBRARY NAME>
            Delete the given library.
        LIST [LIBRARYNAME PATTERN] [WITHCODE]
            Return general information on all the libraries:
            * Library name
            * The engine used to run the Library
            * Library description
            * Functions list
            * Library code (if WITHCODE is given)
            It also possible to get only function that matches a pattern using LIBRARYNAME argument.
        STATS
            Return information about the current function running:
            * Function name
            * Command used to run the function
            * Duration in MS that the function is running
            If no function is running, return nil
            In addition, returns a list of available engines.
        KILL
            Kill the current running function.
        FLUSH [ASYNC|SYNC]
            Delete all the libraries.
            When called without the optional mode argument, the behavior is determined by the
            lazyfree-lazy-user-flush configuration directive. Valid modes are:
            * ASYNC: Asynchronously flush the libraries.
            * SYNC: Synchronously flush the libraries.
        DUMP
            Return a serialized payload representing the current libraries, can be restored using FUNCTION RESTORE command
        RESTORE <PAYLOAD> [FLUSH|APPEND|REPLACE]
            Restore the libraries represented by the given payload, it is possible to give a restore policy to
            control how to handle existing libraries (default APPEND):
            * FLUSH: delete all existing libraries.
            * APPEND: appends the restored libraries to the existing libraries. On collision, abort.
            * REPLACE: appends the restored libraries to the existing libraries, On collision, replace the old
              libraries with the new libraries (notice that even on this option there is a chance of failure
              in case of functions name collision with another library).\
        """;

    private static final String ONE_PART = "request_policy:all_shards";

    public List<Command> commands() {
        return List.of(
                ScriptCommands.runs("fcall", "7.0.0", KeyRange.Use.RW, "function")
                        .summary("Invokes a function.")
                        .examples("%function 1 %string %value")
                        .does(execution -> call(execution, false)),
                ScriptCommands.runs("fcall_ro", "7.0.0", KeyRange.Use.RO, "function")
                        .summary("Invokes a read-only function.")
                        .examples("%reading-function 1 %string")
                        .does(execution -> call(execution, true)),
                function());
    }

    private static Command.Declaration named(String name) {
        return ScriptCommands.named("function|" + name, "7.0.0");
    }

    private static Command.Declaration changing(String name) {
        return named(name)
                .flags(WRITE, NOSCRIPT)
                .tips(ONE_PART, "response_policy:all_succeeded")
                .traits(Trait.AUDITED);
    }

    private Command function() {
        return Command.named("function")
                .arity(-2)
                .group("scripting")
                .since("7.0.0")
                .complexity("Depends on subcommand.")
                .summary("A container for function commands.")
                .subcommand(changing("load")
                        .arity(-3)
                        .flags(DENYOOM)
                        .complexity("O(1) (considering compilation time is redundant)")
                        .summary("Creates a library.")
                        .syntax("[REPLACE] function-code")
                        .examples("REPLACE %library")
                        .reach(FunctionCommands::reachOfAdding)
                        .does(this::load))
                .subcommand(changing("delete")
                        .arity(3)
                        .summary("Deletes a library and its functions.")
                        .syntax("library-name")
                        .examples("%function")
                        .reach(_ -> Reach.WRITES_ALL)
                        .does(execution -> change(execution, set -> {
                            set.delete(text(execution, 2));
                            return Reply.OK;
                        })))
                .subcommand(changing("flush")
                        .arity(-2)
                        .complexity("O(N) where N is the number of functions deleted")
                        .summary("Deletes all libraries and functions.")
                        .syntax("[ASYNC | SYNC]")
                        .examples("", "ASYNC")
                        .reach(_ -> Reach.WRITES_ALL)
                        .does(this::flush))
                .subcommand(named("list")
                        .arity(-2)
                        .flags(NOSCRIPT)
                        .tips("nondeterministic_output_order")
                        .complexity("O(N) where N is the number of functions")
                        .summary("Returns information about all libraries.")
                        .syntax("[LIBRARYNAME library-name-pattern] [WITHCODE]")
                        .examples("", "LIBRARYNAME %function WITHCODE")
                        .does(this::list))
                .subcommand(named("dump")
                        .arity(2)
                        .flags(NOSCRIPT)
                        .complexity("O(N) where N is the number of functions")
                        .summary("Dumps all libraries into a serialized binary payload.")
                        .does(execution -> read(execution, set -> Reply.bulk(set.dump()))))
                .subcommand(changing("restore")
                        .arity(-3)
                        .flags(DENYOOM)
                        .complexity("O(N) where N is the number of functions on the payload")
                        .summary("Restores all libraries from a payload.")
                        .syntax("serialized-value [FLUSH | APPEND | REPLACE]")
                        .examples("%library-dump REPLACE")
                        .reach(FunctionCommands::reachOfAdding)
                        .does(this::restore))
                .subcommand(named("stats")
                        .arity(2)
                        .flags(NOSCRIPT, ALLOW_BUSY)
                        .tips("nondeterministic_output", ONE_PART, "response_policy:special")
                        .summary("Returns information about a function during execution.")
                        .does(execution -> read(
                                execution,
                                set -> spread.running(
                                        running -> stats(set, shownTo(execution, running)), execution.isAlone()))))
                .subcommand(named("kill")
                        .arity(2)
                        .flags(NOSCRIPT, ALLOW_BUSY)
                        .tips(ONE_PART, "response_policy:one_succeeded")
                        .traits(Trait.AUDITED)
                        .summary("Terminates a function during execution.")
                        .does(run -> spread.kill(true, run.isAlone())))
                .subcommand(HelpText.of("FUNCTION", "scripting", HELP, "7.0.0", Command.Category.SCRIPTING))
                .does(execution -> Reply.error(Errors.unknownSubcommand("function", execution.argument(1))));
    }

    /// A function runs with the rights of its caller, so a user who replaces or deletes one decides what happens to
    /// the keys of others.
    private static Reach reachOfAdding(byte[][] arguments) {
        boolean replaces = Arrays.stream(arguments, 2, arguments.length)
                .anyMatch(word -> Execution.says(word, "REPLACE") || Execution.says(word, "FLUSH"));
        return replaces ? Reach.WRITES_ALL : Reach.NOTHING;
    }

    private static String text(Execution execution, int place) {
        return new String(execution.argument(place), StandardCharsets.UTF_8);
    }

    private Reply change(Execution execution, Function<LibrarySet, Reply> edit) {
        ClusterLibraries cluster = spread.clusterLibraries();
        // A transaction may still run again or be refused, so its changes wait for the run that counts.
        return cluster == null && execution.isAlone()
                ? libraries.change(edit, execution.nowMillis())
                : LibraryEdits.of(execution, libraries, cluster).add(edit);
    }

    /// Reads the libraries, with the changes of the earlier commands of a transaction.
    private Reply read(Execution execution, Function<LibrarySet, Reply> question) {
        return execution.held() instanceof LibraryEdits edits
                ? edits.add(question)
                : question.apply(libraries.present());
    }

    // ---- Changes ----

    private Reply load(Execution execution) {
        boolean mayReplace = false;
        for (int i = 2; i < execution.count() - 1; i++) {
            if (!execution.says(i, "REPLACE")) {
                throw new Refusal("ERR Unknown option given: " + Errors.quoted(execution.argument(i)));
            }
            mayReplace = true;
        }
        boolean replaces = mayReplace;
        byte[] source = execution.argument(execution.count() - 1);
        return change(execution, set -> Reply.bulk(set.load(source, replaces)));
    }

    private Reply flush(Execution execution) {
        if (execution.count() > 3) throw unknown(execution);
        if (execution.count() == 3 && !execution.says(2, "ASYNC") && !execution.says(2, "SYNC")) {
            throw new Refusal("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        return change(execution, set -> {
            set.clear();
            return Reply.OK;
        });
    }

    private static Refusal unknown(Execution execution) {
        return new Refusal("ERR unknown subcommand or wrong number of arguments for '"
                + Errors.quoted(execution.argument(1)) + "'. Try FUNCTION HELP.");
    }

    private Reply restore(Execution execution) {
        if (execution.count() > 4) throw unknown(execution);
        boolean isFlush = execution.count() == 4 && execution.says(3, "FLUSH");
        boolean isReplace = execution.count() == 4 && execution.says(3, "REPLACE");
        if (execution.count() == 4 && !isFlush && !isReplace && !execution.says(3, "APPEND")) {
            throw new Refusal("ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        }
        byte[] payload = execution.argument(2);
        if (!Dump.isWhole(payload)) throw new Refusal("ERR DUMP payload version or checksum are wrong");
        List<byte[]> sources;
        try {
            sources = FunctionDump.libraries(payload);
        } catch (MalformedException malformed) {
            throw new Refusal("ERR " + malformed.getMessage());
        }
        return change(execution, set -> {
            set.restore(sources, isFlush, isReplace);
            return Reply.OK;
        });
    }

    // ---- Reading ----

    private Reply list(Execution execution) {
        boolean hasCode = false;
        byte[] pattern = {'*'};
        boolean hasPattern = false;
        for (int i = 2; i < execution.count(); i++) {
            if (!hasCode && execution.says(i, "WITHCODE")) {
                hasCode = true;
            } else if (!hasPattern && execution.says(i, "LIBRARYNAME")) {
                if (i == execution.count() - 1) throw new Refusal("ERR library name argument was not given");
                pattern = execution.argument(++i);
                hasPattern = true;
            } else {
                throw new Refusal("ERR Unknown argument " + Errors.quoted(execution.argument(i)));
            }
        }
        Glob glob = new Glob(pattern);
        boolean showsCode = hasCode;
        return read(execution, set -> list(set, glob, showsCode));
    }

    private static Reply list(LibrarySet set, Glob glob, boolean hasCode) {
        List<Reply> all = new ArrayList<>();
        for (Library library : set.all()) {
            byte[] name = library.name().getBytes(StandardCharsets.UTF_8);
            if (glob.matches(name, 0, name.length)) all.add(describe(library, hasCode));
        }
        return Reply.array(all);
    }

    private static Reply describe(Library library, boolean hasCode) {
        List<Reply> functions = new ArrayList<>();
        for (Library.Function function : library.functions().values()) {
            List<Reply> flags = new ArrayList<>();
            for (Script.Flag flag : function.flags()) flags.add(new Reply.Simple(flag.word()));
            functions.add(new NamedValues()
                    .with("name", function.name())
                    .with("description", function.description().map(Reply::bulk).orElse(Reply.NULL))
                    .with("flags", new Reply.Members(flags))
                    .reply());
        }
        NamedValues all = new NamedValues()
                .with("library_name", library.name())
                .with("engine", "LUA")
                .with("functions", Reply.array(functions));
        if (hasCode) all.with("library_code", library.source());
        return all.reply();
    }

    private static Reply describe(LongScript.Running script) {
        return new NamedValues()
                .with("name", script.name())
                .with("command", Reply.bulks(List.of(script.request())))
                .with("duration_ms", script.duration().toMillis())
                .reply();
    }

    /// The keys and arguments of the call are left out, unless the user may read all keys.
    private Reply shownTo(Execution execution, Reply running) {
        if (!(running instanceof Reply.Pairs(List<Reply> fields))
                || node.rights().accountOf(execution.caller()).mayReadAll()) return running;
        return new Reply.Pairs(fields.stream()
                .map(field -> field instanceof Reply.Array(List<Reply> call) ? Reply.array(call.subList(0, 2)) : field)
                .toList());
    }

    /// The description of the function that runs on a shard; nil if none does, and an error if a script does.
    static Reply running(LongScript script) {
        Reply wrong = script.wrongKind(true);
        return wrong != null
                ? wrong
                : script.running().map(FunctionCommands::describe).orElse(Reply.NULL);
    }

    private static Reply stats(LibrarySet set, Reply running) {
        if (running instanceof Reply.Error) return running;
        Reply counts = new NamedValues()
                .with("libraries_count", set.all().size())
                .with("functions_count", set.functionCount())
                .reply();
        return new NamedValues()
                .with("running_script", running)
                .with("engines", new NamedValues().with("LUA", counts).reply())
                .reply();
    }

    // ---- Calls ----

    private Reply call(Execution execution, boolean isReadOnly) {
        String name = text(execution, 1);
        Library library = execution.held() instanceof LibraryEdits edits
                ? edits.preview().withFunction(name)
                : libraries.withFunction(name);
        if (library == null) throw new Refusal("ERR Function not found");
        int keyCount = ScriptCommands.keyCount(execution, "ERR Bad number of keys provided");
        Set<Script.Flag> flags =
                Objects.requireNonNull(library.functions().get(name)).flags();
        boolean mayWrite = !flags.contains(Script.Flag.NO_WRITES);
        if (isReadOnly && mayWrite) {
            throw new Refusal("ERR Can not execute a script with write flag using *_ro command.");
        }
        execution.beginScript(true, name);
        List<byte[]> values = Arrays.asList(execution.arguments());
        int firstArgument = 3 + keyCount;
        return interpreter.call(
                library,
                name,
                values.subList(3, firstArgument),
                values.subList(firstArgument, values.size()),
                new ScriptCalls(node, execution, !mayWrite, Optional.of(flags)));
    }
}
