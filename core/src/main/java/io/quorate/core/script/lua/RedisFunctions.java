package io.quorate.core.script.lua;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.core.command.Reply;
import io.quorate.core.command.number.RealText;
import io.quorate.core.lua.Call;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.LuaError;
import io.quorate.core.lua.LuaString;
import io.quorate.core.lua.Table;
import io.quorate.core.lua.library.Exports;
import io.quorate.core.script.Script;
import org.jspecify.annotations.Nullable;

/// The library `redis`.
///
/// @see <a href="https://redis.io/docs/latest/develop/programmability/lua-api/">Redis, "Redis Lua API reference"</a>
final class RedisFunctions {
    /// The version that `INFO` gives, and the same as a number with a byte for each part.
    private static final String VERSION = "7.4.0";

    private static final double VERSION_NUMBER = 0x070400;
    private static final double LOG_NOTICE = 2;
    private static final double LOG_WARNING = 3;

    /// Bytes of a line of the log; what follows is left out.
    private static final int LOG_LINE_BYTES_MAX = 10_000;

    /// The work that a command counts as. Its time is unknown, so the clock is read after every few commands.
    private static final int COMMAND_STEPS = Lua.WATCH_STEPS / 4;

    private RedisFunctions() {}

    static Table of(Lua lua) {
        return common(new Exports(lua)
                        .function("call", call -> command(call, true))
                        .function("pcall", call -> command(call, false)))
                .function("setresp", RedisFunctions::setProtocol)
                .function("sha1hex", RedisFunctions::hash)
                .function("error_reply", RedisFunctions::errorReply)
                .function("status_reply", RedisFunctions::statusReply)
                .function("set_repl", RedisFunctions::setReplication)
                .value("REPL_NONE", 0.0)
                .value("REPL_AOF", 1.0)
                .value("REPL_SLAVE", 2.0)
                .value("REPL_REPLICA", 2.0)
                .value("REPL_ALL", 3.0)
                .function("acl_check_cmd", RedisFunctions::isAllowed)
                .function("breakpoint", call -> call.result(false))
                .function("debug", _ -> 0)
                .function("replicate_commands", call -> call.result(true))
                .table();
    }

    /// The library as the code of a library sees it.
    static Table forLoading(Lua lua) {
        return common(new Exports(lua).function("register_function", Registration::register))
                .table();
    }

    private static Exports common(Exports redis) {
        return redis.function("log", RedisFunctions::log)
                .value("LOG_DEBUG", 0.0)
                .value("LOG_VERBOSE", 1.0)
                .value("LOG_NOTICE", LOG_NOTICE)
                .value("LOG_WARNING", LOG_WARNING)
                .value("REDIS_VERSION_NUM", VERSION_NUMBER)
                .value("REDIS_VERSION", VERSION);
    }

    /// An error as the functions of `redis` raise it: a table.
    static LuaError error(Call call, String text) {
        return new LuaError(Conversions.error(call.lua(), "ERR " + text));
    }

    /// An argument as C's `int`; 0 if it is no number.
    private static int lenientInteger(Call call, int place) {
        Double number = call.lua().toNumber(call.get(place));
        return number == null ? 0 : number.intValue();
    }

    // ---- Commands ----

    private static int command(Call call, boolean raises) {
        Lua lua = call.lua();
        Run run = Run.of(lua);
        byte[][] arguments;
        try {
            arguments = arguments(call, run);
        } catch (LuaError invalid) {
            if (raises) throw invalid;
            return call.result(invalid.value());
        }
        lua.spend(COMMAND_STEPS);
        Reply reply = run.calls.call(arguments);
        Object value = Conversions.valueOf(lua, reply, run.protocol > 2);
        if (raises && reply instanceof Reply.Error) throw new LuaError(value);
        run.lastValue = value;
        run.lastReply = reply;
        return call.result(value);
    }

    private static byte[][] arguments(Call call, Run run) {
        if (call.count() == 0) throw error(call, "Please specify at least one argument for this redis lib call");
        byte[][] arguments = new byte[call.count()][];
        long bytes = 0;
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = switch (call.get(i + 1)) {
                case LuaString string -> string.array();
                case Double number -> bytes(number);
                case null, default -> throw error(call, "Lua redis lib command arguments must be strings or integers");
            };
            bytes += arguments[i].length;
        }
        run.checkTaken(bytes);
        call.lua().spendOnBytes(bytes);
        return arguments;
    }

    /// A number as an argument. A whole number is written as an integer, which has no sign at 0.
    private static byte[] bytes(double number) {
        boolean isNegativeNan = Double.isNaN(number) && Double.doubleToRawLongBits(number) < 0;
        return (isNegativeNan ? "-nan" : RealText.of(number == 0 ? 0 : number)).getBytes(US_ASCII);
    }

    private static int isAllowed(Call call) {
        Run run = Run.of(call.lua());
        byte[][] arguments = arguments(call, run);
        if (!run.calls.knows(arguments)) throw error(call, "Invalid command passed to redis.acl_check_cmd()");
        call.lua().spend(COMMAND_STEPS);
        return call.result(run.calls.mayCall(arguments));
    }

    // ---- Replies ----

    private static @Nullable LuaString onlyString(Call call) {
        return call.count() == 1 && call.get(1) instanceof LuaString string ? string : null;
    }

    private static int wrongArguments(Call call) {
        return call.result(error(call, "wrong number or type of arguments").value());
    }

    private static int errorReply(Call call) {
        LuaString given = onlyString(call);
        if (given == null) return wrongArguments(call);
        String text = given.text().startsWith("-") ? given.text().substring(1) : given.text();
        int space = text.indexOf(' ');
        int begin = space + 1;
        int end = text.length();
        while (begin < end && isLineBreak(text.charAt(begin))) begin++;
        while (end > begin && isLineBreak(text.charAt(end - 1))) end--;
        String whole = (space < 0 ? "ERR " : text.substring(0, space + 1)) + text.substring(begin, end);
        return call.result(
                Conversions.wrapped(call.lua(), Conversions.ERR, call.lua().string(whole)));
    }

    private static boolean isLineBreak(char c) {
        return c == '\r' || c == '\n';
    }

    private static int statusReply(Call call) {
        LuaString given = onlyString(call);
        return given == null
                ? wrongArguments(call)
                : call.result(Conversions.wrapped(call.lua(), Conversions.OK, given));
    }

    // ---- The rest ----

    private static int hash(Call call) {
        if (call.count() != 1) throw error(call, "wrong number of arguments");
        LuaString text = call.lua().toText(call.get(1));
        byte[] bytes = text == null ? new byte[0] : text.array();
        call.lua().spend(64L + bytes.length);
        return call.result(call.lua().string(Script.hash(bytes)));
    }

    private static int setProtocol(Call call) {
        if (call.count() != 1) throw error(call, "redis.setresp() requires one argument.");
        int wanted = lenientInteger(call, 1);
        if (wanted != 2 && wanted != 3) throw error(call, "RESP version must be 2 or 3.");
        Run.of(call.lua()).protocol = wanted;
        return 0;
    }

    /// All of a script's writes are always replicated, and a script that asks for less is told so.
    private static int setReplication(Call call) {
        if (call.count() != 1) throw error(call, "redis.set_repl() requires one argument.");
        int wanted = lenientInteger(call, 1);
        if ((wanted & ~3) != 0) {
            throw error(call, "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        if (wanted != 3) throw error(call, "redis.set_repl() is not possible: all writes are replicated");
        return 0;
    }

    private static int log(Call call) {
        Lua lua = call.lua();
        if (call.count() < 2) throw error(call, "redis.log() requires two arguments or more.");
        if (lua.toNumber(call.get(1)) == null) throw error(call, "First argument must be a number (log level).");
        int level = lenientInteger(call, 1);
        if (level < 0 || level > LOG_WARNING) throw error(call, "Invalid log level.");
        if (level < LOG_NOTICE) return 0;
        var text = new StringBuilder();
        for (int place = 2; place <= call.count() && text.length() < LOG_LINE_BYTES_MAX; place++) {
            LuaString part = lua.toText(call.get(place));
            if (part == null) continue;
            int length = Math.min(part.length(), LOG_LINE_BYTES_MAX - text.length());
            text.append(place > 2 ? " " : "").append(new String(part.array(), 0, length, UTF_8));
        }
        lua.spend(text.length());
        Run.of(lua).host.log(level == LOG_WARNING, text.toString());
        return 0;
    }
}
