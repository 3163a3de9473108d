package io.quorate.core.command.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.RedisVersion;
import io.quorate.core.command.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclarationsTest {
    /// Tips that differ between Redis 7.4 and Debian's 7.0, by command.
    private static final Map<String, String> TIPS_SINCE = Map.of(
            "msetnx", "[]",
            "randomkey", "[nondeterministic_output, request_policy:all_shards, response_policy:special]",
            "scan", "[nondeterministic_output, request_policy:special, response_policy:special]");

    /// Arities of 7.4 for commands that have fewer options in Debian's 7.0.
    private static final Map<String, Long> ARITIES_SINCE = Map.of("zrank", -3L, "zrevrank", -3L);

    /// Scripts may call these since 7.2, where they do not wait.
    private static final Set<String> SCRIPTED_SINCE =
            Set.of("blpop", "brpop", "blmove", "brpoplpush", "bzpopmin", "bzpopmax");

    @Tag("slow")
    @Test
    void eachCommandIsDeclaredAsRedisDeclaresIt(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            for (Command command : new CommandTable(DataCommands.all(CommandLimits.of(1))).listed()) {
                if (isNewer(command)) continue;
                Reply.Array answer = (Reply.Array) redis.run("COMMAND", "INFO", command.name());
                if (answer.elements().getFirst() instanceof Reply.Array(List<Reply> info))
                    compare(command, info, redis.version());
                else
                    assertThat(!redis.version().isFollowed()
                                    && command.docs().since().equals("7.4.0"))
                            .as("Redis has no %s", command.name())
                            .isTrue();
            }
        }
    }

    /// `DELEX` and `DELIFEQ` differ: their replies tell whether a guess of the value is right, so they count as reads.
    @Tag("slow")
    @Test
    void newerCommandsAreDeclaredAsTheNewestRedisDeclaresThem(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.startOf("QUORATE_NEWEST_REDIS", folder)) {
            for (Command command : DataCommands.all(CommandLimits.of(1))) {
                if (!isNewer(command) || command.name().startsWith("del")) continue;
                Reply.Array answer = (Reply.Array) redis.run("COMMAND", "INFO", command.name());
                compare(command, ((Reply.Array) answer.elements().getFirst()).elements(), redis.version());
            }
        }
    }

    private static boolean isNewer(Command command) {
        return command.docs().since().matches("[89]\\..*");
    }

    private static void compare(Command command, List<Reply> info, RedisVersion version) {
        String changed = version.isFollowed() ? "" : command.name(); // the key of the exceptions above
        assertThat(text(info.get(0))).isEqualTo(command.name());
        assertThat((long) command.arity())
                .as(command.name())
                .isEqualTo(ARITIES_SINCE.getOrDefault(changed, number(info.get(1))));
        assertThat(sorted(command.flags().stream()
                        .filter(flag -> flag != Command.Flag.MAY_REPLICATE) // Redis has it, too, and does not print it
                        .map(Command.Flag::printed)
                        .toList()))
                .as(command.name())
                .isEqualTo(sorted(texts(info.get(2)).stream()
                        .filter(flag -> !flag.equals("noscript") || !SCRIPTED_SINCE.contains(changed))
                        .toList()));
        assertThat(command.aclCategories().stream()
                        .map(Command.Category::printed)
                        .toList())
                .as(command.name())
                .isEqualTo(texts(info.get(6)));
        assertThat(sorted(command.tips()))
                .as(command.name())
                .isEqualTo(TIPS_SINCE.getOrDefault(changed, sorted(texts(info.get(7)))));
        // The destination of SINTERSTORE counts as read in Redis 7.0.
        UnaryOperator<String> asSince = keys -> changed.equals("sinterstore") ? keys.replace("RW", "OW") : keys;
        assertThat(command.keys().stream().map(DeclarationsTest::print).toList())
                .as(command.name())
                .isEqualTo(elements(info.get(8)).stream()
                        .map(DeclarationsTest::printSpecification)
                        .map(asSince)
                        .toList());
        assertThat(command.subcommands()).as(command.name()).hasSameSizeAs(elements(info.get(9)));
        for (Reply theirs : elements(info.get(9))) {
            Command ours = command.subcommands().stream()
                    .filter(sub -> sub.name().equals(text(elements(theirs).getFirst())))
                    .findAny()
                    .orElseThrow();
            compare(ours, elements(theirs), version);
        }
    }

    @Test
    void everyCommandSaysWhatItIsFor() {
        List<Command> all = new ArrayList<>(new CommandTable(DataCommands.all(CommandLimits.of(1))).listed());
        for (int i = 0; i < all.size(); i++) all.addAll(all.get(i).subcommands());
        for (Command command : all) {
            assertThat(command.docs().summary()).as(command.name()).endsWith(".");
            assertThat(command.docs().syntax().isEmpty())
                    .as("%s has arguments and documents them", command.name())
                    .isEqualTo(argumentCount(command) == 0
                            || !command.subcommands().isEmpty());
        }
    }

    /// Most arguments after the name; 1 stands for any number.
    private static int argumentCount(Command command) {
        int words = command.name().contains("|") ? 2 : 1;
        return command.arity() < 0 ? 1 : command.arity() - words;
    }

    private static String print(KeyRange range) {
        String uses = sorted(range.uses().stream().map(KeyRange.Use::printed).toList());
        return switch (range.search()) {
            case KeyRange.Search.Regular _ -> printRegular(range);
            case KeyRange.Search.Counted(int place) -> uses + " as many as " + place + " says from " + range.first();
            case KeyRange.Search.Keyword(String word, int from, int part) ->
                uses + " behind " + word + " from " + from + " to " + (part == 0 ? 0 : -1) + " of " + part;
            case KeyRange.Search.Behind _, KeyRange.Search.Formed _ -> uses + " unknown " + range.notes();
        };
    }

    private static String printRegular(KeyRange range) {
        long last = range.last() < 0 ? range.last() : range.last() - range.first();
        return sorted(range.uses().stream().map(KeyRange.Use::printed).toList()) + " from " + range.first() + " to "
                + last + " by " + range.step() + " " + range.notes();
    }

    private static String printSpecification(Reply specification) {
        Reply begin = at(at(specification, "begin_search"), "spec");
        Reply range = at(at(specification, "find_keys"), "spec");
        boolean hasNotes = text(elements(specification).getFirst()).equals("notes");
        String uses = sorted(texts(at(specification, "flags")));
        if (text(at(at(specification, "begin_search"), "type")).equals("keyword")) {
            return uses + " behind " + text(at(begin, "keyword")) + " from " + number(at(begin, "startfrom")) + " to "
                    + number(at(range, "lastkey")) + " of " + number(at(range, "limit"));
        }
        switch (text(at(at(specification, "find_keys"), "type"))) {
            case "unknown" -> {
                return uses + " unknown " + text(at(specification, "notes"));
            }
            case "keynum" -> {
                long place = number(at(begin, "index"));
                return uses + " as many as " + place + " says from " + (place + number(at(range, "firstkey")));
            }
            default -> {}
        }
        return sorted(texts(at(specification, "flags"))) + " from " + number(at(begin, "index")) + " to "
                + number(at(range, "lastkey")) + " by " + number(at(range, "keystep")) + " "
                + (hasNotes ? text(at(specification, "notes")) : "");
    }

    /// The value of a name in a flat array of alternating names and values.
    private static Reply at(Reply pairs, String name) {
        List<Reply> elements = elements(pairs);
        for (int i = 0; i < elements.size(); i += 2) {
            if (text(elements.get(i)).equals(name)) return elements.get(i + 1);
        }
        throw new AssertionError("no " + name + " in " + pairs);
    }

    private static String sorted(List<String> words) {
        return new TreeSet<>(words).toString();
    }

    private static List<Reply> elements(Reply reply) {
        return ((Reply.Array) reply).elements();
    }

    private static List<String> texts(Reply reply) {
        return elements(reply).stream().map(DeclarationsTest::text).toList();
    }

    private static long number(Reply reply) {
        return ((Reply.Int) reply).value();
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String text) -> text;
            case Reply.Bulk(byte[] bytes, int offset, int length) ->
                new String(bytes, offset, length, StandardCharsets.UTF_8);
            default -> throw new AssertionError(reply);
        };
    }
}
