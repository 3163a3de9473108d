package io.quorate.sim.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.lock.Fence;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.program.Engine.Place;
import io.quorate.sim.workload.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The run of one request on a [Database], and the test of its reply.
///
/// The [Engine] runs the commands. Where a server has a choice, the step follows the reply that was given, and tests
/// that
/// the choice was possible: `SPOP` removes the members that it has returned, and `XADD *` and `LOCK` run at the time
/// that
/// their replies show. A reply is null if it is not known.
final class Step {
    /// Hybrid times for each request, one for each collection that it creates.
    private static final int TIMES_PER_REQUEST = 64;

    private static final String SCRATCH_KEY = "scratch";

    private final Engine engine;
    private final long nowMillis;
    private final NavigableMap<Integer, List<RowKey>> watches;
    private final List<String> messages = new ArrayList<>();
    private RowVersion rows;
    private int database;

    /// Depends only on the request, so that requests which commute give equal rows in either order.
    private long timeCount;

    /// The error of the last command; null if it has succeeded.
    private @Nullable Answer failure;

    /// @param number that of the request
    Step(Engine engine, Database before, long nowMillis, int number, int database) {
        this.engine = engine;
        this.nowMillis = nowMillis;
        this.database = database;
        rows = before.rows();
        watches = new TreeMap<>(before.watches());
        timeCount = (long) number * TIMES_PER_REQUEST;
    }

    /// The state after the commands so far.
    Database after() {
        return new Database(rows, watches);
    }

    /// The messages that were published.
    List<String> messages() {
        return messages;
    }

    void watch(int number, List<String> keys) {
        watches.put(
                number,
                keys.stream()
                        .map(key -> Key.of(database, key.getBytes(ISO_8859_1)).head())
                        .toList());
    }

    /// Ends a watch, and returns true if none of its keys was written.
    boolean unwatch(int number) {
        return watches.remove(number) != null;
    }

    /// @return true if the reply is right, or not known
    boolean run(Request request, @Nullable Answer given) {
        return run(request, given, Place.ALONE);
    }

    private boolean run(Request request, @Nullable Answer given, Place place) {
        return switch (request) {
            case Request.Command(List<String> words) -> run(words, given, place);
            case Request.Script script -> runScript(script.commands().toList(), given);
            case Request.Discarded _ -> given == null || given.equals(Answer.OK);
            case Request.Multi(List<Request> parts, boolean _) -> {
                boolean isRight = given == null || given.elements().size() == parts.size();
                for (int i = 0; i < parts.size(); i++)
                    isRight &= run(parts.get(i), given == null ? null : given.at(i), Place.MULTI);
                yield isRight;
            }
        };
    }

    private boolean runScript(List<Request.Command> body, @Nullable Answer given) {
        for (Request.Command command : body.subList(0, body.size() - 1)) {
            var _ = run(command.words(), null, Place.SCRIPT);
            if (failure != null) return given == null || given.code().equals(failure.code());
        }
        return run(body.getLast().words(), given, Place.SCRIPT);
    }

    private boolean run(List<String> sent, @Nullable Answer given, Place place) {
        failure = null;
        if (sent.getFirst().equals("FENCED") && isFenced(sent, given))
            return given == null || given.code().equals("-FENCED");
        if (sent.getFirst().equals("WITHRECEIPT") && given != null && !given.isError())
            return given.elements().size() == 2 && run(sent.subList(1, sent.size()), given.at(0), place);
        List<String> words = Meaning.of(sent);
        Command command = engine.find(words);
        if (command == null || !Meaning.usesData(command)) return runWithoutData(words, given);
        if (given == null) {
            var _ = execute(words, nowMillis, place);
            return true;
        }
        return switch (sent.getFirst()) {
            case "RANGE" -> isRange(sent, read(words), given);
            case "CLUSTER" -> isOfSlot(sent, read(words), given);
            case "COUNTER" -> execute(words, nowMillis, place).isNumber() && given.equals(Answer.OK);
            case "RANDOMKEY" -> isPicked(words, given, "KEYS", "*");
            case "SRANDMEMBER" -> isPicked(words, given, "SMEMBERS", words.get(1));
            case "HRANDFIELD" -> isPicked(words, given, words.size() > 3 ? "HGETALL" : "HKEYS", words.get(1));
            case "ZRANDMEMBER" ->
                words.size() > 3
                        ? isPicked(words, given, "ZRANGE", words.get(1), "0", "-1", "WITHSCORES")
                        : isPicked(words, given, "ZRANGE", words.get(1), "0", "-1");
            case "SPOP" -> pop(words, given);
            case "SCAN", "SSCAN", "HSCAN", "ZSCAN" -> isFirstPage(words, given);
            case "DUMP" -> isDump(words.get(1), given);
            default -> Leeway.allows(words, execute(words, millisOf(words, given), place), given);
        };
    }

    /// The reply tells of a node or a connection, and may be anything but an error.
    private boolean runWithoutData(List<String> words, @Nullable Answer given) {
        if (words.getFirst().equals("SELECT")) database = Integer.parseInt(words.get(1));
        if (Meaning.publishes(words)) messages.add(words.getLast());
        return given == null || Meaning.isSuccess(given);
    }

    // ---- The engine ----

    private Answer execute(List<String> words, long millis, Place place) {
        long time = HybridTime.of(millis, 0) + timeCount;
        Engine.Outcome outcome = engine.run(rows, database, time, place, words);
        failure = outcome.answer().isError() ? outcome.answer() : null;
        if (outcome.writes().changes().isEmpty()) return outcome.answer();
        timeCount += outcome.writes().time() - time + 1;
        if (!watches.isEmpty() && !Meaning.isDoubtfulChange(words)) {
            Set<RowKey> changed = rows.changedBy(outcome.writes()).keySet();
            watches.values().removeIf(heads -> heads.stream().anyMatch(changed::contains));
        }
        rows = rows.after(outcome.writes());
        return outcome.answer();
    }

    /// The reply to a command, whose writes are dropped.
    private Answer read(List<String> words) {
        return read(rows, words);
    }

    private Answer read(RowVersion version, List<String> words) {
        return engine.run(version, database, time(), Place.MULTI, words).answer();
    }

    private long time() {
        return HybridTime.of(nowMillis, 0) + timeCount;
    }

    // ---- Choices of the server ----

    /// The time at which a command has run, if its reply shows it and its writes depend on it.
    private long millisOf(List<String> words, Answer given) {
        if (words.getFirst().equals("LOCK") && given.isNumber()) return given.number();
        boolean isNewId = Meaning.hasChoice(words) && given.text().matches("[0-9]{13}-[0-9]+");
        return isNewId ? Long.parseLong(given.text().substring(0, given.text().indexOf('-'))) : nowMillis;
    }

    /// The token of a free lock passes only until the lock is forgotten, which a move of its table may bring about.
    private boolean isFenced(List<String> words, @Nullable Answer given) {
        var fence = new Fence(words.get(1).getBytes(ISO_8859_1), Long.parseLong(words.get(2)));
        Command.Body check = execution -> {
            fence.check(execution.transaction(), database);
            return Reply.OK;
        };
        if (engine.run(rows, database, time(), Exchange.bytes(words), check)
                .answer()
                .isError()) return true;
        return given != null
                && given.code().equals("-FENCED")
                && read(List.of("LOCKS", words.get(1))).elements().isEmpty();
    }

    /// True for as many elements as the model picks, each of which exists. Only a negative count allows repetitions.
    ///
    /// @param whole the command that reads all elements
    private boolean isPicked(List<String> words, Answer given, String... whole) {
        Answer expected = read(words);
        if (expected.isError() || expected.isNil()) return Leeway.allows(words, expected, given);
        Answer all = read(List.of(whole));
        if (!expected.isArray()) return all.elements().contains(given);
        int width = words.size() > 3 ? 2 : 1;
        return given.isArray()
                && given.elements().size() == expected.elements().size()
                && Leeway.isPart(given, all, width)
                && (words.get(2).startsWith("-") || Leeway.isDistinct(given, width));
    }

    private boolean pop(List<String> words, Answer given) {
        if (!isPicked(words, given, "SMEMBERS", words.get(1))) return false;
        List<String> members = given.isArray() ? given.texts() : List.of(given.text());
        if (given.isError() || given.isNil() || members.isEmpty()) return true;
        List<String> removal =
                Stream.concat(Stream.of("SREM", words.get(1)), members.stream()).toList();
        return execute(removal, nowMillis, Place.MULTI).isNumber();
    }

    /// The first call of a scan gives all elements, or a cursor with some of them.
    private boolean isFirstPage(List<String> words, Answer given) {
        Answer first = read(words);
        if (first.isError()) return Leeway.allows(words, first, given);
        List<Answer> all = scanned(words);
        int width = List.of("HSCAN", "ZSCAN").contains(words.getFirst()) ? 2 : 1;
        if (!given.at(1).isArray()) return false;
        return given.at(0).text().equals("0")
                ? Leeway.isSameSet(Answer.array(all), given.at(1), width)
                : Leeway.isPart(given.at(1), Answer.array(all), width);
    }

    /// As [#isFirstPage], for one key.
    boolean isScanned(List<String> words, String key, Answer given) {
        if (!given.at(1).isArray()) return false;
        boolean exists = scanned(words).contains(Answer.value(key));
        return given.at(1).texts().contains(key)
                ? exists
                : !exists || !given.at(0).text().equals("0");
    }

    /// The elements of all pages of a scan.
    private List<Answer> scanned(List<String> words) {
        List<String> call = new ArrayList<>(words);
        int cursorPlace = words.getFirst().equals("SCAN") ? 1 : 2;
        List<Answer> all = new ArrayList<>();
        do {
            Answer page = read(call);
            all.addAll(page.at(1).elements());
            call.set(cursorPlace, page.at(0).text());
        } while (!call.get(cursorPlace).equals("0"));
        return all;
    }

    /// A value has many dumps. So the given one is restored, and compared with the value.
    private boolean isDump(String key, Answer given) {
        String type = read(List.of("TYPE", key)).text();
        if (type.equals("+none")) return given.isNil();
        List<String> restore = List.of("RESTORE", SCRATCH_KEY, "0", given.text());
        RowVersion restored = rows.after(
                engine.run(rows, database, time(), Place.MULTI, restore).writes());
        // Redis keeps a count in a HyperLogLog.
        boolean isHll = read(List.of("GETRANGE", key, "0", "3")).text().equals("HYLL");
        Kind kind = isHll ? Kind.HLL : Kind.ofType(type.substring(1));
        return read(restored, List.of("TYPE", SCRATCH_KEY)).text().equals(type)
                && Leeway.allows(kind.reading(key), read(kind.reading(key)), read(restored, kind.reading(SCRATCH_KEY)));
    }

    // ---- Listings that the engine lacks ----

    /// `RANGE` with all keys and their values. It is refused if the table has lost its order meanwhile.
    private boolean isRange(List<String> words, Answer keys, Answer given) {
        if (given.text().startsWith("-ERR table '" + words.get(1) + "' keeps its keys in no order")) return true;
        List<Answer> expected = new ArrayList<>();
        for (String key : keys.texts().stream().sorted().toList())
            expected.addAll(
                    List.of(Answer.value(key), read(List.of("MGET", key)).at(0)));
        int limit = Integer.parseInt(words.get(words.indexOf("LIMIT") + 1));
        return given.equals(Answer.array(expected.subList(0, Math.min(expected.size(), 2 * limit))));
    }

    private static boolean isOfSlot(List<String> words, Answer keys, Answer given) {
        int slot = Integer.parseInt(words.get(2));
        List<Answer> its = keys.elements().stream()
                .filter(key -> HashSlot.of(key.text().getBytes(ISO_8859_1)) == slot)
                .toList();
        return words.get(1).equals("COUNTKEYSINSLOT")
                ? given.isNumber() && given.number() == its.size()
                : Leeway.isSameSet(Answer.array(its), given, 1);
    }
}
