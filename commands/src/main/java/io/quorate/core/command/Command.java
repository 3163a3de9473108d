package io.quorate.core.command;

import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The single declaration of a command, read by parsing, routing, `COMMAND`, the manual and the tests.
///
/// @param name lower case; `container|sub` for a subcommand
/// @param arity number of arguments, the name included; negative: at least that many
/// @param flags properties of the command, such as whether it writes and where it may run
/// @param traits more properties, which `COMMAND` does not print
/// @param keys positions of its keys among the arguments, and how it uses them
/// @param channels positions of its shard channels: clients with a map of the slots route by them, this node does not
/// @param reach finds the keys that a request is about without naming them; empty if rights on keys do not apply
/// @param categories ACL categories that do not follow from the flags: see [#aclCategories()]
/// @param tips hints for clients and proxies, as Redis names them
/// @param events the keyspace events that it causes
/// @param leaderless how tables without leaders treat it
/// @param docs documentation for users
/// @param isScripting true for the commands that run or manage scripts and functions
/// @param subcommands empty unless the command is a container
/// @param isListed whether `COMMAND` and the manual list the command
/// @param apart splits a request whose keys lie in several partitions of a cluster; if empty, such a request is refused
/// @param body the implementation; that of a container replies when no subcommand matches
public record Command(
        String name,
        int arity,
        Set<Flag> flags,
        Set<Trait> traits,
        List<KeyRange> keys,
        List<KeyRange> channels,
        Optional<Reach.Finder> reach,
        Set<Category> categories,
        List<String> tips,
        Events events,
        Leaderless leaderless,
        CommandDocs docs,
        boolean isScripting,
        List<Command> subcommands,
        boolean isListed,
        Optional<Course.Maker> apart,
        Body body) {

    /// Properties of a command. `COMMAND` prints the flags that Redis has under the same names, in this order.
    public enum Flag {
        /// May write.
        WRITE,
        /// Writes nothing, apart from deletes of expired keys.
        READONLY,
        /// May add data: refused while its table is full.
        DENYOOM,
        /// For operators.
        ADMIN,
        /// Publishes messages, or subscribes to them.
        PUBSUB,
        /// Not inside scripts.
        NOSCRIPT,
        /// May block its connection.
        BLOCKING,
        /// Allowed while the node loads its data.
        LOADING,
        /// Allowed on a replica that has lost its leader.
        STALE,
        /// Hidden from `MONITOR` and the slow log.
        SKIP_MONITOR,
        /// Hidden from the slow log.
        SKIP_SLOWLOG,
        /// Takes constant or logarithmic time.
        FAST,
        /// Allowed before `AUTH`.
        NO_AUTH,
        /// Runs other commands, which may write, or sends something to other nodes.
        MAY_REPLICATE,
        /// Has keys only if the arguments name some.
        NO_MANDATORY_KEYS,
        /// Refused while a replica loads new data and still serves the old.
        NO_ASYNC_LOADING,
        /// Refused inside `MULTI`, and the transaction is then aborted.
        NO_MULTI,
        /// Runs at once inside `MULTI` instead of being queued: acts on the transaction or the connection itself.
        UNQUEUED,
        /// The positions of its keys depend on the arguments.
        MOVABLEKEYS,
        /// Allowed while a script runs for too long.
        ALLOW_BUSY,
        /// Precedes another command and changes how it runs.
        PREFIX,
        /// Sent by nodes only: clients are told that there is no such command.
        INTERNAL;

        /// The flag as `COMMAND` prints it.
        public String printed() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Properties that Redis has no flag for, and that one part of a node asks about.
    public enum Trait {
        /// Looks at its keys without using them, as in Redis: eviction and idle times do not count it.
        LOOKS_ONLY,
        /// Is about all keys, and a transaction over all partitions can run it.
        SPANS_PARTITIONS,
        /// Has no keys, and does the same at the leader of a transaction's keys as on its client's shard.
        SAME_ANYWHERE,
        /// Is noted in the audit log without being in `@admin`: it changes a whole database or its code.
        AUDITED,
        /// Allowed for a client that has subscriptions and speaks RESP2.
        FOR_SUBSCRIBERS,
        /// Uses nothing but its connection, and has a short reply. So it needs neither a transaction nor a commit.
        /// The seed of its random numbers is always 0.
        CONNECTION_ONLY
    }

    /// ACL categories, in the order in which `COMMAND` prints them.
    public enum Category {
        KEYSPACE,
        READ,
        WRITE,
        SET,
        SORTEDSET,
        LIST,
        HASH,
        STRING,
        BITMAP,
        HYPERLOGLOG,
        GEO,
        STREAM,
        PUBSUB,
        ADMIN,
        FAST,
        SLOW,
        BLOCKING,
        DANGEROUS,
        CONNECTION,
        TRANSACTION,
        SCRIPTING;

        /// The category as `COMMAND` prints it.
        public String printed() {
            return "@" + name().toLowerCase(Locale.ROOT);
        }
    }

    /// The implementation of a command.
    @FunctionalInterface
    public interface Body {
        /// @return the reply
        /// @throws Refusal to reply with an error, from any call depth
        Reply execute(Execution execution);
    }

    /// Starts a declaration.
    public static Declaration named(String name) {
        return new Declaration(name);
    }

    /// The flags. The set itself is not wrapped, because each request asks [#is] a dozen times.
    @Override
    public Set<Flag> flags() {
        return Collections.unmodifiableSet(flags);
    }

    /// The traits. The set itself is not wrapped, as that of the flags.
    @Override
    public Set<Trait> traits() {
        return Collections.unmodifiableSet(traits);
    }

    /// Typical requests, the most typical first. A container has none, unless it also runs without a subcommand.
    public List<Example> examples() {
        if (!docs.examples().isEmpty())
            return docs.examples().stream()
                    .map(arguments -> Example.of(name, arguments))
                    .toList();
        Example bare = Example.of(name, "");
        return docs.syntax().isEmpty() && accepts(bare.words().size()) ? List.of(bare) : List.of();
    }

    /// True if the command has a flag.
    public boolean is(Flag flag) {
        return flags.contains(flag);
    }

    /// True if the command has a trait.
    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /// Runs the command's body, and announces what it did to keys once the run is known to count.
    ///
    /// @throws Refusal to reply with an error
    public Reply run(Execution execution) {
        begin(execution);
        if (execution.transaction().events().isOff()) return body.execute(execution);
        return run(execution, () -> body.execute(execution));
    }

    private void begin(Execution execution) {
        if (is(Flag.DENYOOM)) execution.transaction().expectGrowth(execution.heedsQuotas());
        execution.transaction().countUses(usesKeys());
    }

    /// True if the command counts as a use of its keys, for eviction and idle times.
    public boolean usesKeys() {
        return !keys.isEmpty() && !is(Trait.LOOKS_ONLY);
    }

    /// As [#run(Execution)], for a piece of the command's work.
    public Reply run(Execution execution, Supplier<Reply> piece) {
        begin(execution);
        long writeCount = execution.transaction().writeCount();
        Reply reply = piece.get();
        boolean isOver = !(reply instanceof Reply.Continued || reply instanceof Reply.Blocked);
        if (isOver && !execution.transaction().events().isOff()) {
            Announcer.announceAll(events, execution, reply, writeCount);
        }
        return reply;
    }

    /// True if a run of the command may write to keys.
    public boolean mayWrite() {
        return is(Flag.WRITE) || is(Flag.MAY_REPLICATE) && !is(Flag.READONLY) && !keys.isEmpty();
    }

    /// True for a command about the keys of a whole database, such as `DBSIZE` or `FLUSHALL`.
    public boolean isAboutAllKeys() {
        return keys.isEmpty() && (is(Flag.WRITE) || is(Flag.READONLY)) && !isScripting(); // FUNCTION LOAD writes no key
    }

    /// True for `RANGE` and its parts: they name no key, but read the keys of one table at a consistency level.
    public boolean readsRange() {
        return keys.isEmpty() && (name.equals("range") || name.equals("rangeof"));
    }

    /// True for `EVAL`, `FCALL` and their kind, whose first argument names what runs.
    public boolean runsScript() {
        return is(Flag.NO_MANDATORY_KEYS) && isScripting();
    }

    /// True if the command accepts this number of arguments, its name included.
    public boolean accepts(int argumentCount) {
        return arity >= 0 ? argumentCount == arity : argumentCount >= -arity;
    }

    /// Indices of the keys among a request's arguments; the name is at 0.
    ///
    /// @param arguments as many as the command [#accepts]; for other requests see [CommandTable#keyPlaces]
    public int[] keyPlaces(byte[][] arguments) {
        if (keys.size() == 1 && keys.getFirst().isOneKey())
            return new int[] {keys.getFirst().first()};
        if (keys.size() == 1) return keys.getFirst().placesIn(arguments);
        int[] all = {};
        for (KeyRange range : keys) {
            int[] more = range.placesIn(arguments);
            all = Arrays.copyOf(all, all.length + more.length);
            System.arraycopy(more, 0, all, all.length - more.length, more.length);
        }
        return all;
    }

    /// The keys of a request.
    ///
    /// @param arguments the name first
    public List<byte[]> keysOf(byte[][] arguments) {
        int[] places = keyPlaces(arguments);
        List<byte[]> all = new ArrayList<>(places.length);
        for (int place : places) all.add(arguments[place]);
        return all;
    }

    /// A pattern from which `SORT` forms keys, beyond those that the arguments name.
    ///
    /// @param option the option that the pattern follows, upper case
    /// @param slot the slot of all keys that match; negative if they may lie in several
    public record Pattern(String option, byte[] bytes, int slot) {}

    /// The patterns in a request. Routing needs them before the command runs.
    public List<Pattern> patternsOf(byte[][] arguments) {
        if (!is(Flag.MOVABLEKEYS)) return List.of();
        List<Pattern> patterns = new ArrayList<>();
        for (KeyRange range : keys) {
            if (!(range.search() instanceof KeyRange.Search.Formed(List<String> options))) continue;
            for (String option : options) {
                for (int place : SortOptions.placesBehind(option, arguments)) {
                    byte[] bytes = arguments[place];
                    if (new KeyPattern(bytes).isConstant()) continue; // no key is formed from it
                    patterns.add(new Pattern(option, bytes, KeyPattern.slotOf(bytes)));
                }
            }
        }
        return patterns;
    }

    /// True if the command reads the values of keys, and not only their existence, type and deadline.
    public boolean readsValues() {
        for (KeyRange range : keys) if (range.readsValues()) return true; // called for every request: no stream
        return false;
    }

    /// All ACL categories: the declared ones and those that follow from the flags.
    public Set<Category> aclCategories() {
        EnumSet<Category> all = EnumSet.noneOf(Category.class);
        all.addAll(categories);
        if (is(Flag.WRITE)) all.add(Category.WRITE);
        // Redis calls no script a read, not even those that only read
        if (is(Flag.READONLY) && !categories.contains(Category.SCRIPTING)) all.add(Category.READ);
        if (is(Flag.ADMIN)) all.addAll(EnumSet.of(Category.ADMIN, Category.DANGEROUS));
        if (is(Flag.BLOCKING)) all.add(Category.BLOCKING);
        if (is(Flag.PUBSUB)) all.add(Category.PUBSUB);
        all.add(is(Flag.FAST) ? Category.FAST : Category.SLOW);
        return Collections.unmodifiableSet(all);
    }

    /// Builds a command.
    public static final class Declaration {
        private final String name;
        private int arity;
        private final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
        private final EnumSet<Trait> traits = EnumSet.noneOf(Trait.class);
        private final List<KeyRange> keys = new ArrayList<>();
        private final List<KeyRange> channels = new ArrayList<>();
        private Optional<Reach.Finder> reach = Optional.empty();
        private final EnumSet<Category> categories = EnumSet.noneOf(Category.class);
        private final List<String> tips = new ArrayList<>();
        private Events events = Events.NONE;
        private Way way = Way.NONE;
        private Optional<Reason> reason = Optional.empty();
        private int type;
        private ElementNames elements = ElementNames.NONE;
        private OptionWords options = OptionWords.NONE;
        private String group = "generic";
        private String since = "1.0.0";
        private String complexity = "O(1)";
        private String summary = "";
        private String syntax = "";
        private List<String> examples = List.of();
        private Optional<CommandDocs.Deprecation> deprecation = Optional.empty();
        private final List<Command> subcommands = new ArrayList<>();
        private boolean isListed = true;
        private Optional<Course.Maker> apart = Optional.empty();

        private Declaration(String name) {
            this.name = name;
        }

        public Declaration arity(int value) {
            arity = value;
            return this;
        }

        public Declaration flags(Flag... values) {
            flags.addAll(List.of(values));
            return this;
        }

        public Declaration traits(Trait... values) {
            traits.addAll(List.of(values));
            return this;
        }

        /// @param range added after the ranges declared before
        public Declaration keys(KeyRange range) {
            keys.add(range);
            return this;
        }

        /// @param range positions of shard channels
        public Declaration channels(KeyRange range) {
            channels.add(range);
            return this;
        }

        /// Holds the command to the rights on keys that it does not name.
        public Declaration reach(Reach.Finder value) {
            reach = Optional.of(value);
            return this;
        }

        public Declaration categories(Category... values) {
            categories.addAll(List.of(values));
            return this;
        }

        public Declaration tips(String... values) {
            tips.addAll(List.of(values));
            return this;
        }

        public Declaration group(String value) {
            group = value;
            return this;
        }

        public Declaration since(String value) {
            since = value;
            return this;
        }

        public Declaration complexity(String value) {
            complexity = value;
            return this;
        }

        public Declaration summary(String value) {
            summary = value;
            return this;
        }

        public Declaration syntax(String value) {
            syntax = value;
            return this;
        }

        /// @param values the arguments of typical requests, the most typical first: see [Example]. A command that takes
        ///     no arguments needs none
        public Declaration examples(String... values) {
            examples = List.of(values);
            return this;
        }

        public Declaration deprecated(String sinceVersion, String replacedBy) {
            deprecation = Optional.of(new CommandDocs.Deprecation(sinceVersion, replacedBy));
            return this;
        }

        public Declaration subcommand(Command value) {
            subcommands.add(value);
            return this;
        }

        /// Hides the command from `COMMAND` and the manual.
        public Declaration unlisted() {
            isListed = false;
            return this;
        }

        /// Keeps the command for requests between nodes, and hides it.
        public Declaration internal() {
            return flags(Flag.INTERNAL).unlisted();
        }

        /// Lets a cluster split the command by partition: it promises no atomicity over several keys.
        public Declaration apart(Course.Maker value) {
            apart = Optional.of(value);
            return this;
        }

        /// Declares the keyspace events, unless the body announces them all.
        public Declaration announces(Events value) {
            events = value;
            return this;
        }

        /// Lets tables without leaders carry the command out.
        public Declaration leaderless(Way value) {
            way = value;
            return this;
        }

        /// Has tables without leaders refuse the command.
        public Declaration needsLeader(Reason value) {
            reason = Optional.of(value);
            return this;
        }

        /// @param value see [Leaderless#type]
        public Declaration collection(int value) {
            type = value;
            return this;
        }

        /// @param value see [Leaderless#elements]
        public Declaration elements(ElementNames value) {
            elements = value;
            return this;
        }

        /// @param value see [Leaderless#options]
        public Declaration options(OptionWords value) {
            options = value;
            return this;
        }

        /// Ends the declaration.
        public Command does(Body body) {
            return new Command(
                    name,
                    arity,
                    flags.clone(),
                    traits.clone(),
                    List.copyOf(keys),
                    List.copyOf(channels),
                    reach,
                    Collections.unmodifiableSet(categories.clone()),
                    List.copyOf(tips),
                    events,
                    new Leaderless(way, reason, type, elements, options),
                    new CommandDocs(group, since, complexity, summary, syntax, examples, deprecation),
                    group.equals("scripting"),
                    List.copyOf(subcommands),
                    isListed,
                    apart,
                    body);
        }
    }
}
