package io.quorate.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.CutShort;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.script.Calls;
import io.quorate.core.script.Library;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The journal undoes each kind of change to the variables of a library, and changes nothing else.
class JournalTest {
    /// Shows the state as text, in an order of its own.
    private static final String LIBRARY = """
        #!lua name=lib
        local n, t, list, none = 0, {a = 1, deep = {b = {c = 1}}}, {3, 1, 2}, nil
        local function counter() local c = 0 return function(by) c = c + by return c end end
        local count = counter()
        local function show(value)
            if type(value) == 'function' then return 'function' end
            if type(value) ~= 'table' then return tostring(value) end
            if value.encode then return value.encode(1 / 3) end
            local all = {}
            for key, field in pairs(value) do all[#all + 1] = show(key) .. '=' .. show(field) end
            table.sort(all)
            return '{' .. table.concat(all, ',') .. '}' .. show(getmetatable(value))
        end
        redis.register_function('show', function()
            return show {n, t, list, none, count(0), t.made and t.made(0)}
        end)
        redis.register_function('prepare', function(keys, args)
            t.late, t.made, t.json, t.args = {{1}}, counter(), cjson.new(), args
            t.keys = {[{1}] = true}
        end)
        redis.register_function('change', function(keys, args)
            %s
            while args[1] do end
        end)
        """;

    private final LuaInterpreter plain = new LuaInterpreter(64 << 20, 16 << 20);
    private final LuaInterpreter lua = new LuaInterpreter(64 << 20, 16 << 20, true);

    @AfterEach
    void stop() {
        plain.close();
        lua.close();
    }

    private static Library load(LuaInterpreter interpreter, String source) {
        return interpreter.load("lib", source.getBytes(ISO_8859_1));
    }

    private static String call(LuaInterpreter interpreter, Library library, String function, byte[]... arguments) {
        return text(interpreter.call(library, function, List.of(), List.of(arguments), Calls.NONE));
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> new String(bulk.bytes(), bulk.offset(), bulk.length(), ISO_8859_1);
            case Reply.Int number -> String.valueOf(number.value());
            case Reply.Array array -> text(array.elements());
            case Reply.Pairs pairs -> "map " + text(pairs.elements());
            case Reply.Members members -> "set " + text(members.elements());
            default -> reply.toString();
        };
    }

    private static String text(List<Reply> replies) {
        return replies.stream().map(JournalTest::text).toList().toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        n = n + 1
        none = {n} n = n + 1
        count(1)
        t.made(1)
        t.a = t.a + 1
        t.a, t.deep = nil, nil
        t.deep.b.c = t.deep.b.c + 1
        t.late[1][1] = t.late[1][1] + 1
        t.args[#t.args + 1] = 'x'
        next(t.keys)[1] = 2
        t[t.deep] = true t[1.5] = false
        for i = 1, 1000 do list[#list + 1] = i end
        t.new = t.new or {0} t.new[1] = t.new[1] + 1
        local c = 0 t.made = function(by) c = c + by n = n + by return c end t.made(1)
        table.insert(list, 4)
        table.insert(list, 1, 4)
        table.insert(list, 9, 4)
        table.insert(list, '2', 4)
        list[-1] = 1 table.insert(list, -1, 4) list[1] = 0
        table.remove(list)
        table.remove(list, 1)
        table.sort(list)
        table.sort(list, function(a, b) return a > b end)
        rawset(t, 'a', t.a + 1)
        setmetatable(list, {1})
        setmetatable({}, {__newindex = t}).a = 7
        local meta = {} local fresh = setmetatable({}, meta) meta.__newindex = t fresh.a = 7
        loadstring('local t = ... t.a = t.a + 1')(t)
        coroutine.wrap(function() t.a = t.a + 1 n = n + 1 coroutine.yield() end)()
        pcall(function() t.a = t.a + 1 error('x') end)
        t.json.encode_number_precision(t.json.encode_number_precision() - 1)
        """)
    void aDroppedRunLeavesNothing(String change) {
        Library library = load(lua, LIBRARY.formatted(change));
        Library model = load(plain, LIBRARY.formatted(change));
        assertThat(call(lua, library, "prepare")).isEqualTo(call(plain, model, "prepare"));
        lua.journal().settle(true);
        String first = call(plain, model, "show");
        for (int round = 0; round < 3; round++) {
            // A run of two calls is dropped after its end.
            call(lua, library, "change");
            call(lua, library, "change");
            lua.journal().settle(false);
            assertThat(call(lua, library, "show")).isEqualTo(call(plain, model, "show"));

            int[] looks = {0};
            lua.limit((_, _) -> looks[0]++ > 100 ? new CutShort() : null);
            assertThatThrownBy(() -> call(lua, library, "change", new byte[0])).isInstanceOf(CutShort.class);
            lua.limit((_, _) -> null);
            assertThat(call(lua, library, "show")).isEqualTo(call(plain, model, "show"));

            assertThat(call(lua, library, "change")).isEqualTo(call(plain, model, "change"));
            assertThat(lua.journal().hasFoundHiddenState()).isFalse();
            lua.journal().settle(true);
            assertThat(call(lua, library, "show"))
                    .isEqualTo(call(plain, model, "show"))
                    .isNotEqualTo(first);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        local n = 1 local function get() return n end                     | return get()                  | false
        local r = redis                                                   | local t = {} t.a = 1 return r | false
        local n = 1                                                       | n = n + 1                     | true
        local n = 1 local function add() return function() n = 2 end end  | add()()                       | true
        local t = {}                                                      | return t                      | true
        """)
    void onlyLibrariesWithVariablesHaveState(String top, String body, boolean hasState) {
        load(plain, "#!lua name=lib\nlocal n, r, get redis.register_function('f', function() n, r, get = 1 end)");
        load(plain, "#!lua name=lib\n" + top + " redis.register_function('f', function() " + body + " end)");
        assertThat(plain.journal().hasFoundState()).isEqualTo(hasState);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        coroutine.create(function() end)                               | true
        coroutine.wrap(function() end)                                 | true
        ('a'):gmatch('.')                                              | true
        {cjson.new(), redis, redis.call, string.find, table.insert, _G} | false
        {(ipairs {}), (pairs {}), ipairs, unpack, getmetatable('')}    | false
        """)
    void stateOutOfReachIsFound(String value, boolean isHidden) {
        Library library = load(lua, LIBRARY.formatted("none = " + value));
        assertThat(call(lua, library, "change")).isEqualTo(text(Reply.NULL));
        assertThat(lua.journal().hasFoundHiddenState()).isEqualTo(isHidden);
    }

    @Test
    void aCallCopiesNothingOfALargeState() {
        Library library = load(lua, LIBRARY.formatted("for i = 1, #keys * 200000 + 1 do list[#list + 1] = {i} end"));
        lua.call(library, "change", List.of(new byte[0]), List.of(), Calls.NONE);
        lua.journal().settle(true);
        Library memory = load(lua, "#!lua name=m\nredis.register_function('f', function() return gcinfo() end)");
        long beforeKib = Long.parseLong(call(lua, memory, "f"));
        for (int i = 0; i < 10; i++) call(lua, library, "change");
        assertThat(Long.parseLong(call(lua, memory, "f"))).isLessThan(beforeKib + 64);
    }

    @Test
    void barriersChangeNoResultAndNoError() throws Exception {
        var comparison = new FutureTask<>(this::compareAllScripts);
        Thread.ofPlatform().stackSize(64 << 20).start(comparison); // as the threads that run scripts
        assertThat(comparison.get()).isGreaterThan(200);
    }

    private int compareAllScripts() throws IOException {
        int compared = 0;
        for (String script : ScriptComparisonTest.entries("scripts.txt")) {
            if (script.matches("(?s).*(_G|gcinfo|collectgarbage|os\\.clock).*")) continue; // they see the journal
            String source =
                    "#!lua name=lib\nredis.register_function('f', function(KEYS, ARGV, ...) " + script + "\nend)";
            assertThat(result(lua, source)).as(script).isEqualTo(result(plain, source));
            compared++;
        }
        return compared;
    }

    private static String result(LuaInterpreter interpreter, String source) {
        try {
            return call(interpreter, load(interpreter, source), "f", new byte[] {'a'}, new byte[] {'b'});
        } catch (Refusal refused) {
            return text(refused.reply());
        }
    }

    @Test
    void largeCodeRunsAsBefore() {
        String longList = "local l = {" + "1,".repeat(30_000) + "} t.a = #l";
        String manyConstants =
                IntStream.range(0, 400).mapToObj(i -> "t.k" + i + " = " + i).collect(Collectors.joining(" "));
        String longJump = "for i = 1, 2 do " + "t.a = i ".repeat(20_000) + "end";
        String manyRegisters = "t.a = #{select(1" + ", 1".repeat(242) + ")}";
        for (String change : List.of(longList, manyConstants, longJump, manyRegisters)) {
            Library library = load(lua, LIBRARY.formatted(change));
            assertThat(lua.journal().hasFoundHiddenState())
                    .isEqualTo(List.of(longJump, manyRegisters).contains(change));
            Library model = load(plain, LIBRARY.formatted(change));
            assertThat(call(lua, library, "change")).isEqualTo(call(plain, model, "change"));
            assertThat(call(lua, library, "show")).isEqualTo(call(plain, model, "show"));
        }
    }
}
