package io.quorate.server.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws the rules of `ACL SETUSER`, over the keys and channels of [GuardedCommands]. Some are malformed.
final class RandomRules {
    static final List<String> CATEGORIES = words("""
            keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow
            blocking dangerous connection transaction scripting""");

    private static final List<String> COMMANDS = words("""
            get set del mget mset copy rename sort sort_ro eval publish subscribe psubscribe multi exec hset hget lpush
            lpop lmove sadd zadd xadd xread select flushall keys ping client config object xinfo xgroup script function
            acl client|id client|kill client|setname config|get config|set object|encoding xinfo|stream xgroup|create
            script|load function|list acl|whoami acl|setuser pubsub|channels""");

    /// Rules for the first argument of a command without subcommands. Redis allows only `+`.
    private static final List<String> FIRST_ARGUMENTS = words("+select|0 +select|1 +get|a +ping|hello +GET|B");

    private static final List<String> KEYS = words("* a b c d [ab] [^a] [b-d] ? b* app:* app:? *:1 \\a a* ** A");
    private static final List<String> KEY_RIGHTS = words("~ ~ ~ %R~ %W~ %RW~ %WR~ %r~ %w~");
    private static final List<String> CHANNELS = words("* news news.* news.? n* [mn]ews other");

    private static final String HASH = "5e884898da28047151d0e56f8dc6292773603d0d6aabbdd62a11ef721d1542d8";
    private static final List<String> OF_USER = words("on off ON nopass resetpass >one >two >password <one > #" + HASH
            + " !" + HASH + " reset clearselectors sanitize-payload skip-sanitize-payload");

    private static final List<String> MALFORMED = Stream.concat(
                    words("""
                            nonsense + - +@ +@nonsense -@nonsense +nonsense +nonsense|get +config|nonsense +config| +|get
                            +config|get|x -select|0 -get|a %~a %X~a %R %Ra % ( (+get ) +get) (on) (>one) (reset) ((+get))
                            (nopass) (clearselectors) #abc !abc <absent get @read *""").stream(),
                    Stream.of("", "~a b", "&a b", "#" + HASH.toUpperCase(Locale.ROOT), "~a\0b", "+get "))
            .toList();

    private final SplittableRandom random;

    RandomRules(long seed) {
        random = new SplittableRandom(seed);
    }

    static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    /// The arguments of one `ACL SETUSER`, behind the name.
    List<String> next() {
        List<String> rules = new ArrayList<>();
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            switch (random.nextInt(20)) {
                case 0 -> rules.add(oneOf(MALFORMED));
                case 1, 2 -> rules.add(oneOf(OF_USER));
                case 3, 4, 5 -> rules.addAll(selector());
                default -> rules.add(right());
            }
        }
        return rules;
    }

    /// In one argument, or in one for each word.
    private List<String> selector() {
        String inside = Stream.generate(this::right).limit(random.nextInt(6)).collect(Collectors.joining(" "));
        return random.nextBoolean() ? List.of("(" + inside + ")") : words("(" + inside + ")");
    }

    private String right() {
        String sign = random.nextInt(3) == 0 ? "-" : "+";
        return switch (random.nextInt(20)) {
            case 0, 1 -> oneOf(words("+@all +@all allcommands +@ALL -@all nocommands"));
            case 2, 3, 4, 5 -> sign + "@" + inAnyCase(oneOf(CATEGORIES));
            case 6, 7, 8, 9 -> sign + inAnyCase(oneOf(COMMANDS));
            case 10 -> oneOf(FIRST_ARGUMENTS);
            case 11 -> oneOf(words("allkeys resetkeys allchannels resetchannels AllKeys"));
            case 12, 13 -> "&" + oneOf(CHANNELS);
            default -> oneOf(KEY_RIGHTS) + oneOf(KEYS);
        };
    }

    private String inAnyCase(String name) {
        return random.nextInt(10) == 0 ? name.toUpperCase(Locale.ROOT) : name;
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
