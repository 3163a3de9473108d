package io.quorate.core.acl;

import io.quorate.core.command.Command;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A user with passwords and rights.
///
/// @see <a href="https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/">Redis, "ACL"</a>
public final class Account {
    /// Longest name. A name travels with each forwarded request.
    private static final int NAME_BYTES_MAX = 256;

    /// The user `default` of a new node: no password, all rights.
    public static final Account DEFAULT = unrestricted(User.DEFAULT);

    /// The account of [User#NODE]. It is among no [Accounts], so nobody can log in with it.
    public static final Account NODE = unrestricted(User.NODE);

    private final User user;
    private final boolean isOn;
    private final boolean needsNoPassword;
    private final boolean skipsSanitizing;
    private final List<String> hashes;

    /// The selector of the rules outside of parentheses, then the others.
    private final Selector[] selectors;

    private final boolean hasAllRights;
    private final long id;

    Account(
            String name,
            boolean isOn,
            boolean needsNoPassword,
            boolean skipsSanitizing,
            List<String> hashes,
            List<Selector> selectors,
            long id) {
        this.id = id;
        user = new User(name);
        this.isOn = isOn;
        this.needsNoPassword = needsNoPassword;
        this.skipsSanitizing = skipsSanitizing;
        this.hashes = hashes;
        this.selectors = selectors.toArray(Selector[]::new);
        hasAllRights = selectors.stream().anyMatch(Selector::allowsAll);
    }

    private static Account unrestricted(User user) {
        return restore(user.name(), bytesOf(List.of("on", "nopass", "~*", "&*", "+@all")));
    }

    /// A new user: off, without a password, and without rights on commands and keys.
    ///
    /// @param hasAllChannels as `acl-pubsub-default` says
    public static Account named(String name, boolean hasAllChannels) {
        return new Account(name, false, false, false, List.of(), List.of(Selector.empty(hasAllChannels)), 0);
    }

    /// The name of a new user.
    ///
    /// @throws Refusal if the bytes are empty, too many, no UTF-8, or contain white space
    public static String nameOf(byte[] bytes) {
        if (Words.hasSpaces(Words.text(bytes)))
            throw new Refusal("ERR Usernames can't contain spaces or null characters");
        String name = new String(bytes, StandardCharsets.UTF_8);
        boolean isText = Arrays.equals(name.getBytes(StandardCharsets.UTF_8), bytes);
        if (isText && bytes.length > 0 && bytes.length <= NAME_BYTES_MAX) return name;
        throw new Refusal("ERR Usernames must be 1 to " + NAME_BYTES_MAX + " bytes of UTF-8");
    }

    /// The account whose [#rules] were stored, perhaps by a release with more commands.
    ///
    /// @throws RuleException if a rule is malformed
    public static Account restore(String name, List<byte[]> rules) {
        return new AccountDraft(named(name, false), false, _ -> true).apply(rules);
    }

    /// A copy with the rules applied in their order.
    ///
    /// @param rules as the arguments of `ACL SETUSER`; a selector may be one of them or several
    /// @param hasAllChannels as `acl-pubsub-default` says
    /// @param prefixes the names of the request prefixes, which rules may use beside those of the commands
    /// @throws RuleException for the first wrong rule
    public Account apply(List<byte[]> rules, boolean hasAllChannels, List<String> prefixes) {
        return new AccountDraft(this, hasAllChannels, prefixes::contains).apply(rules);
    }

    /// A copy with one password in place of all others, as `requirepass` asks.
    ///
    /// @param password empty for `nopass`
    public Account withOnlyPassword(byte[] password) {
        List<String> only = password.length == 0 ? List.of() : List.of(Digests.sha256Hex(password));
        return new Account(name(), isOn, only.isEmpty(), skipsSanitizing, only, selectors(), 0);
    }

    /// An account of the parts of three accounts with the same name.
    ///
    /// @param state gives `on` or `off`
    public static Account ofParts(Account state, Account passwords, Account rights) {
        return new Account(
                state.name(),
                state.isOn,
                passwords.needsNoPassword,
                rights.skipsSanitizing,
                passwords.hashes,
                rights.selectors(),
                0);
    }

    /// True if another account of this name has the same passwords, or needs none too.
    public boolean hasPasswordsOf(Account other) {
        return equals(ofParts(this, other, this));
    }

    /// True if another account of this name has the same rules about commands, keys and channels.
    public boolean hasRightsOf(Account other) {
        return equals(ofParts(this, this, other));
    }

    /// A copy with another [#id]. Other copies have the id 0.
    public Account withId(long its) {
        return its == id ? this : new Account(name(), isOn, needsNoPassword, skipsSanitizing, hashes, selectors(), its);
    }

    /// Tells this user from former users of the same name. Above 0 only if the user was created by a release with ids.
    /// Equal accounts may have different ids.
    public long id() {
        return id;
    }

    public User user() {
        return user;
    }

    public String name() {
        return user.name();
    }

    /// False if the user cannot log in. Connections that have logged in go on, as in Redis.
    public boolean isOn() {
        return isOn;
    }

    /// True after the rule `nopass`.
    public boolean needsNoPassword() {
        return needsNoPassword;
    }

    /// SHA-256 of each password, in hexadecimal.
    public List<String> passwordHashes() {
        return hashes;
    }

    /// True if the password is one of the user's, or the user needs none. The time says nothing about the hashes.
    public boolean hasPassword(byte[] password) {
        byte[] given = Words.bytes(Digests.sha256Hex(password));
        boolean isKnown = needsNoPassword;
        for (String hash : hashes) isKnown |= MessageDigest.isEqual(given, Words.bytes(hash));
        return isKnown;
    }

    boolean skipsSanitizing() {
        return skipsSanitizing;
    }

    List<Selector> selectors() {
        return List.of(selectors);
    }

    // ---- Rights ----

    /// True if every request is allowed.
    public boolean hasAllRights() {
        return hasAllRights;
    }

    /// The reason why a request is not allowed; null if it is. A request with keys at fixed places that the first
    /// selector allows costs no object.
    ///
    /// @param arguments the name first; of a prefix only its own, without the command behind it
    public @Nullable Denial denial(Command command, byte[][] arguments, NamedTables tables) {
        if (hasAllRights) return null;
        Denial reported = null;
        for (Selector selector : selectors) {
            Denial denial = denial(selector, command, arguments, tables);
            if (denial == null) return null;
            if (reported == null || isCloser(denial, reported)) reported = denial;
        }
        return reported;
    }

    /// True if a selector has come closer to allowing the request than another.
    private static boolean isCloser(Denial one, Denial other) {
        int order = one.reason().compareTo(other.reason());
        return order > 0 || order == 0 && one.place() > other.place();
    }

    private @Nullable Denial denial(Selector selector, Command command, byte[][] arguments, NamedTables tables) {
        if (!selector.commands().allow(command, arguments)) {
            return new Denial(name(), Denial.Reason.COMMAND, Words.bytes(command.name()), 0);
        }
        int place = selector.keys().deniedPlace(command, arguments, tables);
        if (place != KeyRights.NO_PLACE) return new Denial(name(), Denial.Reason.KEY, arguments[place], place);
        if (!command.keys().isEmpty()) return null; // no command has both keys and channels, or keys and a reach
        place = selector.channels().deniedPlace(command, arguments);
        if (place != KeyRights.NO_PLACE) return new Denial(name(), Denial.Reason.CHANNEL, arguments[place], place);
        if (command.reach().isEmpty() || !command.accepts(arguments.length)) return null;
        Reach reach;
        try {
            reach = command.reach().get().of(arguments);
        } catch (Refusal _) {
            return null; // the command refuses these arguments itself
        }
        if (selector.keys().allow(reach, tables)) return null;
        if (!reach.table().isEmpty()) return new Denial(name(), Denial.Reason.KEYS, Words.bytes(reach.table()), 0);
        Denial.Reason reason = reach.need() == Reach.Need.WRITE ? Denial.Reason.WRITING : Denial.Reason.READING;
        return new Denial(name(), reason, reach.pattern(), 0);
    }

    /// True if a selector allows a request, and may read any key: `SORT` needs that for `BY` and `GET`.
    public boolean readsAllKeys(Command command, byte[][] arguments, NamedTables tables) {
        return Stream.of(selectors)
                .anyMatch(each -> each.keys().allowReadingAll() && denial(each, command, arguments, tables) == null);
    }

    /// True if a selector allows a command, whatever its keys.
    ///
    /// @param name lower case; `container|sub` for a subcommand
    /// @param categories all of the command's categories
    public boolean mayRun(String name, Command.Category... categories) {
        Set<Command.Category> all = EnumSet.noneOf(Command.Category.class);
        all.addAll(List.of(categories));
        return Stream.of(selectors).anyMatch(each -> each.commands().allow(name, all));
    }

    /// True if a selector gives read access to all keys.
    public boolean mayReadAll() {
        return Stream.of(selectors).anyMatch(each -> each.keys().allowReadingAll());
    }

    /// True if a selector gives read access to a key.
    public boolean mayRead(byte[] key, NamedTables tables) {
        for (Selector selector : selectors) if (selector.keys().allow(key, KeyPattern.READ, tables)) return true;
        return false;
    }

    /// True if a selector gives any access to a key.
    public boolean mayKnow(byte[] key, NamedTables tables) {
        for (Selector selector : selectors) if (selector.keys().allow(key, 0, tables)) return true;
        return false;
    }

    /// True if a selector allows a channel.
    ///
    /// @param isPattern whether the name is a pattern of `PSUBSCRIBE`
    public boolean mayHear(byte[] name, boolean isPattern) {
        return Stream.of(selectors).anyMatch(each -> each.channels().allow(name, isPattern));
    }

    // ---- As text ----

    /// The line of `ACL LIST`.
    public byte[] describe() {
        String name = Words.text(name().getBytes(StandardCharsets.UTF_8));
        return Words.bytes("user " + name + ' ' + String.join(" ", words(false)));
    }

    /// Rules that lead from a new user to exactly this one, also if they are joined by spaces and split there again.
    /// The rules differ from those of [#describe] only where Redis cannot read its own line.
    public List<byte[]> rules() {
        return bytesOf(words(true));
    }

    /// The reply of `ACL GETUSER`.
    public Reply details() {
        NamedValues values = new NamedValues()
                .with(
                        "flags",
                        new Reply.Members(flags().stream().map(Reply::bulk).toList()))
                .with("passwords", Reply.bulks(bytesOf(hashes)));
        List<Reply> others = Stream.of(selectors)
                .skip(1)
                .map(each -> withRules(new NamedValues(), each).reply())
                .toList();
        return withRules(values, selectors[0])
                .with("selectors", Reply.array(others))
                .reply();
    }

    private static NamedValues withRules(NamedValues values, Selector selector) {
        return values.with("commands", joined(selector.commands().words()))
                .with("keys", joined(selector.keys().words()))
                .with("channels", joined(selector.channels().words()));
    }

    private static Reply joined(List<String> words) {
        return Reply.bulk(Words.bytes(String.join(" ", words)));
    }

    private List<String> flags() {
        List<String> flags = new ArrayList<>();
        flags.add(isOn ? "on" : "off");
        if (needsNoPassword) flags.add("nopass");
        flags.add(skipsSanitizing ? "skip-sanitize-payload" : "sanitize-payload");
        return flags;
    }

    private List<String> words(boolean isExact) {
        List<String> words = flags();
        for (String hash : hashes) words.add('#' + hash);
        words.addAll(selectors[0].words(isExact));
        for (int i = 1; i < selectors.length; i++) {
            List<String> its = selectors[i].words(isExact);
            words.add('('
                    + String.join(" ", isExact ? its.stream().map(Words::quoted).toList() : its)
                    + ')');
        }
        return words;
    }

    private static List<byte[]> bytesOf(List<String> words) {
        return words.stream().map(Words::bytes).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof Account that
                        && user.equals(that.user)
                        && words(true).equals(that.words(true));
    }

    @Override
    public int hashCode() {
        return user.hashCode();
    }

    /// The name only: hashes belong in no log.
    @Override
    public String toString() {
        return name();
    }
}
