package io.quorate.core.script.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.core.command.Reply;
import io.quorate.core.command.number.RealText;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.LuaError;
import io.quorate.core.lua.LuaString;
import io.quorate.core.lua.Numerals;
import io.quorate.core.lua.Scratch;
import io.quorate.core.lua.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts replies into values of Lua and back, by the rules of Redis for protocol versions 2 and 3. Strings share
/// their bytes with the replies. An object makes one reply.
///
/// @see <a href="https://redis.io/docs/latest/develop/programmability/lua-api/#data-type-conversion">Redis, "Data type
/// conversion"</a>
final class Conversions {
    static final LuaString ERR = LuaString.constant("err");
    static final LuaString OK = LuaString.constant("ok");
    private static final LuaString COUNTED = LuaString.constant("ignore_error_stats_update");
    private static final LuaString DOUBLE = LuaString.constant("double");
    private static final LuaString BIG_NUMBER = LuaString.constant("big_number");
    private static final LuaString MAP = LuaString.constant("map");
    private static final LuaString SET = LuaString.constant("set");
    private static final LuaString VERBATIM = LuaString.constant("verbatim_string");
    private static final LuaString FORMAT = LuaString.constant("format");
    private static final LuaString STRING = LuaString.constant("string");

    /// Most levels of a table that becomes a reply. Nodes forward no deeper ones.
    private static final int DEPTH_MAX = 100;

    /// The memory of a reply without its text.
    private static final int REPLY_BYTES = 48;

    /// The memory of a byte of a status or an error, which become Java's strings.
    private static final int LINE_COPIES = 4;

    private final Lua lua;
    private final Run run;
    private final Scratch memory;
    private long takenBytes;

    private Conversions(Lua lua, Run run) {
        this.lua = lua;
        this.run = run;
        memory = new Scratch(lua);
    }

    // ---- From replies ----

    /// A reply as a script gets it.
    ///
    /// @param isThree true if the script has chosen protocol version 3
    static @Nullable Object valueOf(Lua lua, Reply reply, boolean isThree) {
        return switch (reply) {
            case Reply.Bulk(byte[] bytes, int offset, int length) ->
                length == bytes.length ? lua.string(bytes) : lua.string(bytes, offset, offset + length);
            case Reply.Int number -> Double.valueOf((double) number.value());
            case Reply.Simple simple -> wrapped(lua, OK, string(lua, simple.text()));
            case Reply.Error error -> {
                Table table = error(lua, error.text());
                table.set(lua, COUNTED, true);
                yield table;
            }
            case Reply.Null _, Reply.NullArray _ -> isThree ? null : Boolean.FALSE;
            case Reply.Array array -> list(lua, array.elements(), isThree);
            case Reply.Pairs pairs -> isThree ? map(lua, MAP, pairs.elements()) : list(lua, pairs.elements(), false);
            case Reply.Members all -> isThree ? map(lua, SET, all.elements()) : list(lua, all.elements(), false);
            case Reply.Couples couples -> list(lua, isThree ? inTwos(couples.elements()) : couples.elements(), isThree);
            case Reply.ByKey all -> isThree ? map(lua, MAP, all.elements()) : list(lua, inTwos(all.elements()), false);
            case Reply.Real real ->
                isThree ? wrapped(lua, DOUBLE, real.value()) : string(lua, RealText.of(real.value()));
            case Reply.Decimal(String text) -> isThree ? wrapped(lua, DOUBLE, Double.valueOf(text)) : string(lua, text);
            case Reply.Bool(boolean truth) -> isThree ? (Object) truth : Double.valueOf(truth ? 1 : 0);
            case Reply.Verbatim verbatim -> {
                if (!isThree) yield string(lua, verbatim.text());
                Table parts = wrapped(lua, STRING, string(lua, verbatim.text()));
                parts.set(lua, FORMAT, string(lua, verbatim.format()));
                yield wrapped(lua, VERBATIM, parts);
            }
            case Reply.Closing closing -> valueOf(lua, closing.reply(), isThree);
            case Reply.Switching switching -> valueOf(lua, switching.reply(), isThree);
            case Reply.Push _, Reply.Shared _, Reply.Sequence _, Reply.Later _, Reply.Blocked _, Reply.Continued _ ->
                throw new LuaError(error(lua, "ERR This Redis command is not allowed from script"));
        };
    }

    private static LuaString string(Lua lua, String text) {
        return lua.string(text.getBytes(UTF_8));
    }

    /// @param text with its code, as in [Reply.Error]
    static Table error(Lua lua, String text) {
        return wrapped(lua, ERR, string(lua, text));
    }

    /// A table with one field.
    static Table wrapped(Lua lua, LuaString name, Object value) {
        var table = new Table(lua, 0, 1);
        table.set(lua, name, value);
        return table;
    }

    /// Pushes a list of strings, and returns it.
    static Table pushStrings(Lua lua, List<byte[]> strings) {
        Table list = pushList(lua, strings.size());
        for (int i = 0; i < strings.size(); i++) list.set(lua, i + 1, lua.string(strings.get(i)));
        return list;
    }

    private static Table pushList(Lua lua, int length) {
        var list = new Table(lua, length, 0);
        lua.push(list);
        return list;
    }

    private static @Nullable Object list(Lua lua, List<Reply> elements, boolean isThree) {
        Table list = pushList(lua, elements.size());
        int index = 0;
        for (Reply element : elements) list.set(lua, ++index, valueOf(lua, element, isThree));
        return lua.pop();
    }

    /// @param kind [#MAP] for keys and values in turn, or [#SET] for members
    private static Table map(Lua lua, LuaString kind, List<Reply> elements) {
        Table map = pushList(lua, 0);
        boolean hasValues = kind.equals(MAP);
        for (int i = 0; i < elements.size(); i += hasValues ? 2 : 1) {
            Object key = valueOf(lua, elements.get(i), true);
            map.set(lua, key, hasValues ? valueOf(lua, elements.get(i + 1), true) : true);
        }
        var _ = lua.pop();
        return wrapped(lua, kind, map);
    }

    private static List<Reply> inTwos(List<Reply> elements) {
        List<Reply> twos = new ArrayList<>();
        for (int i = 0; i + 1 < elements.size(); i += 2) twos.add(Reply.array(elements.subList(i, i + 2)));
        return twos;
    }

    // ---- To replies ----

    /// The value on top of the stack as a reply to the client.
    static Reply replyOf(Lua lua, Run run) {
        Object value = lua.pop();
        lua.push(value);
        return new Conversions(lua, run).replyOf(value, 0);
    }

    @SuppressWarnings("ReferenceEquality") // the very string that a command has given
    private Reply replyOf(@Nullable Object value, int depth) {
        if (depth == DEPTH_MAX) return Reply.error("ERR reached lua stack limit");
        take(value instanceof LuaString string ? string.length() : 0);
        return switch (value) {
            // A string that is passed on may be a copy, which need not outlive the run.
            case LuaString string when string == run.lastValue && run.lastReply instanceof Reply.Bulk -> run.lastReply;
            case LuaString string -> Reply.bulk(string.array());
            case Double number -> Reply.integer(Numerals.toLong(number));
            case Boolean truth -> run.protocol > 2 ? new Reply.Bool(truth) : truth ? Reply.ONE : Reply.NULL;
            case Table table -> ofTable(table, depth + 1);
            case null, default -> Reply.NULL;
        };
    }

    private void take(int textBytes) {
        takenBytes += REPLY_BYTES + textBytes;
        run.checkTaken(takenBytes);
        memory.grow(REPLY_BYTES);
    }

    private Reply ofTable(Table table, int depth) {
        if (table.get(ERR) instanceof LuaString error) return Reply.error(line(text(error, error.lengthInC())));
        if (table.get(OK) instanceof LuaString status) return new Reply.Simple(line(text(status, status.lengthInC())));
        if (table.get(DOUBLE) instanceof Double number) return new Reply.Real(number);
        if (table.get(BIG_NUMBER) instanceof LuaString digits) return Reply.bulk(line(text(digits, digits.length())));
        if (table.get(VERBATIM) instanceof Table parts
                && parts.get(FORMAT) instanceof LuaString format
                && parts.get(STRING) instanceof LuaString string) {
            return new Reply.Verbatim(text(format, format.lengthInC()), text(string, string.length()));
        }
        if (table.get(MAP) instanceof Table map) return new Reply.Pairs(entries(map, true, depth));
        if (table.get(SET) instanceof Table set) return new Reply.Members(entries(set, false, depth));
        List<Reply> elements = new ArrayList<>();
        for (Object element; (element = table.get(elements.size() + 1)) != null; ) {
            elements.add(replyOf(element, depth));
        }
        return Reply.array(elements);
    }

    private List<Reply> entries(Table table, boolean hasValues, int depth) {
        List<Reply> entries = new ArrayList<>();
        for (int place = table.next(lua, 0); place >= 0; place = table.next(lua, place + 1)) {
            Object value = table.value(place);
            entries.add(replyOf(table.key(place), depth));
            if (hasValues) entries.add(replyOf(value, depth));
        }
        return entries;
    }

    private String text(LuaString string, int length) {
        take(length);
        memory.grow((long) LINE_COPIES * length);
        return new String(string.array(), 0, length, UTF_8);
    }

    static String line(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }
}
