package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.acl.RuleException;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.identity.User;
import io.quorate.core.shard.Prefixes;
import io.quorate.core.users.StoredUsers;
import io.quorate.server.config.AclKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Keys;
import io.quorate.server.config.UserKeys;
import io.quorate.server.config.UserLine;
import io.quorate.storage.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Users as lines of an `aclfile` or of a settings file. Any thread may call; files are waited for.
public final class UserFile {
    /// The rule by which a line of `default` declines `requirepass`.
    private static final String NO_PASSWORDS = "resetpass";

    /// The refusal of lines that would leave `default` open by saying nothing about it.
    static final String NO_DEFAULT = "user default: not declared (beside other users it would have all rights without a"
            + " password; add the line 'user default off', or set requirepass, or keep it open with the line"
            + " 'user default on nopass ~* &* +@all')";

    private UserFile() {}

    /// The users that a configuration declares, in its `aclfile` or in its own lines. `requirepass` is the password of
    /// a declared `default` that has none, unless its line says `resetpass`.
    ///
    /// @return no `default` unless it is declared
    /// @throws ConfigurationException if the file cannot be read, or a line is wrong
    public static List<Account> read(Configuration configuration) {
        return read(lines(configuration), configuration);
    }

    /// As [#read(Configuration)], with lines from elsewhere.
    static List<Account> read(List<UserLine> lines, Configuration configuration) {
        byte[] password = password(configuration);
        return accounts(lines, AclKeys.hasAllChannels(configuration)).stream()
                .map(account -> takesPassword(account, lines, password) ? account.withOnlyPassword(password) : account)
                .toList();
    }

    /// Reads the users as [#read(Configuration)] does, for `ACL LOAD`. A `default` that would take `requirepass` keeps
    /// its present passwords, unless it is open: the value of that key may have been retired since the start.
    ///
    /// @return a pure function from the present users to the new ones
    /// @throws ConfigurationException if the file cannot be read, or a line is wrong
    public static UnaryOperator<Accounts> loading(Configuration configuration) {
        return loading(lines(configuration), configuration);
    }

    /// As [#loading(Configuration)], with lines that are read already.
    public static UnaryOperator<Accounts> loading(List<UserLine> lines, Configuration configuration) {
        byte[] password = password(configuration);
        List<Account> read = accounts(lines, AclKeys.hasAllChannels(configuration));
        return present -> {
            Account former = present.defaultAccount();
            List<Account> all = new ArrayList<>(List.of(former));
            for (Account account : read) {
                if (!takesPassword(account, lines, password)) all.add(account);
                else if (former.needsNoPassword()) all.add(account.withOnlyPassword(password));
                else all.add(Account.ofParts(account, former, account));
            }
            Accounts loaded = Accounts.of(all);
            boolean forgetsDefault = loaded.isOpen()
                    && !read.isEmpty()
                    && read.stream().noneMatch(account -> account.user().equals(User.DEFAULT));
            if (forgetsDefault) throw new Refusal("ERR " + NO_DEFAULT);
            return loaded;
        };
    }

    /// The lines of the `aclfile`, or else those among the settings.
    ///
    /// @throws ConfigurationException if the file cannot be read
    public static List<UserLine> lines(Configuration configuration) {
        String file = configuration.get(UserKeys.ACLFILE);
        return file.isEmpty() ? configuration.userLines() : UserLine.ofFile(file);
    }

    private static boolean takesPassword(Account account, List<UserLine> lines, byte[] password) {
        if (password.length == 0 || !account.user().equals(User.DEFAULT)) return false;
        if (!isLocked(account)) return account.needsNoPassword();
        return lines.reversed().stream()
                .filter(line -> line.words().getFirst().equals(account.name()))
                .limit(1)
                .flatMap(line -> line.words().stream())
                .noneMatch(NO_PASSWORDS::equalsIgnoreCase);
    }

    /// True if no password lets the user in.
    private static boolean isLocked(Account account) {
        return account.passwordHashes().isEmpty() && !account.needsNoPassword();
    }

    /// The users in the content of an `aclfile`.
    ///
    /// @param source the file's name, for messages
    /// @throws ConfigurationException if a line is wrong; the message names it, and has no password
    public static List<Account> parse(String source, byte[] bytes) {
        return accounts(UserLine.parse(source, bytes), false);
    }

    /// The users of some lines, regardless of `requirepass`.
    static List<Account> accounts(List<UserLine> lines, boolean hasAllChannels) {
        Map<String, Account> byName = new TreeMap<>();
        Map<String, String> rulesByName = new TreeMap<>();
        for (UserLine line : lines) {
            Account account = account(line, hasAllChannels);
            if (byName.put(account.name(), account) != null && !line.overrides()) {
                throw new ConfigurationException(line + " (user " + account.name() + " is declared twice)");
            }
            rulesByName.put(account.name(), StoredUsers.textOf(account));
        }
        rulesByName.putIfAbsent(User.DEFAULT.name(), StoredUsers.textOf(Account.DEFAULT.withOnlyPassword(new byte[1])));
        Optional<String> excess = UserList.excess(rulesByName);
        if (excess.isPresent()) throw new ConfigurationException(lines.getLast() + ": the file has " + excess.get());
        return List.copyOf(byName.values());
    }

    private static Account account(UserLine line, boolean hasAllChannels) {
        List<byte[]> words =
                line.words().stream().map(word -> word.getBytes(ISO_8859_1)).toList();
        try {
            return Account.named(Account.nameOf(words.getFirst()), hasAllChannels)
                    .apply(words.subList(1, words.size()), hasAllChannels, Prefixes.NAMES);
        } catch (RuleException wrong) {
            // Not the rule itself: it may be the second half of a password with a space.
            throw new ConfigurationException(line + ", rule " + (wrong.index() + 1) + " (" + wrong.reason() + ")");
        } catch (Refusal _) {
            throw new ConfigurationException(line + " (the name must be a short word in UTF-8)");
        }
    }

    /// The user `default` of a node that declares none.
    static Account plainDefault(Configuration configuration) {
        return Account.DEFAULT.withOnlyPassword(password(configuration));
    }

    /// The value of `requirepass`; empty if there is none.
    public static byte[] password(Configuration configuration) {
        return configuration.get(Keys.REQUIREPASS).getBytes(UTF_8);
    }

    /// The lines that give a settings file these users. What `requirepass` says about `default` is left out.
    public static List<UserLine> settings(Accounts accounts, Configuration configuration) {
        Account plain = plainDefault(configuration);
        List<UserLine> lines = new ArrayList<>();
        for (Account account : accounts.all()) {
            // Beside other users, an open `default` needs its line.
            if (account.equals(plain) && !(accounts.isOpen() && accounts.all().size() > 1)) continue;
            List<String> words = words(account);
            if (account.user().equals(User.DEFAULT) && account.passwordHashes().equals(plain.passwordHashes())) {
                words.subList(1, words.size()).removeIf(word -> word.startsWith("#"));
            }
            lines.add(new UserLine("user " + account.name(), words));
        }
        return lines;
    }

    private static List<String> words(Account account) {
        List<String> words = new ArrayList<>();
        words.add(new String(account.name().getBytes(UTF_8), ISO_8859_1));
        words.addAll(List.of(StoredUsers.textOf(account).split(" ", -1)));
        if (account.user().equals(User.DEFAULT) && isLocked(account)) words.add(2, NO_PASSWORDS);
        return words;
    }

    /// True if a line of a settings file has the very form in which [#settings] writes its user.
    static boolean areRewritten(List<UserLine> lines, Accounts theirs) {
        Set<List<String>> written = theirs.all().stream().map(UserFile::words).collect(Collectors.toSet());
        return lines.stream().anyMatch(line -> !line.overrides() && written.contains(line.words()));
    }

    /// Replaces an `aclfile` with one that only its owner may read. It survives a loss of power when this returns.
    ///
    /// @throws IOException if the file cannot be written; it is then unchanged
    public static void write(Path named, Accounts accounts) throws IOException {
        replace(named, text(accounts).getBytes(ISO_8859_1));
    }

    /// The lines that [#write] gives a file.
    public static List<UserLine> lines(Accounts accounts) {
        return UserLine.parse("ACL SAVE", text(accounts).getBytes(ISO_8859_1));
    }

    /// The lines of an `aclfile`; each character is one byte.
    static String text(Accounts accounts) {
        var text = new StringBuilder();
        for (Account account : accounts.all()) {
            text.append("user ").append(String.join(" ", words(account))).append('\n');
        }
        return text.toString();
    }

    /// As [#write], with any content.
    static void replace(Path named, byte[] content) throws IOException {
        Path file = Files.exists(named) ? named.toRealPath() : named.toAbsolutePath(); // a link stays a link
        // A name of its own: nodes on one machine may share the file.
        Path next = Files.createTempFile(
                file.getParent(),
                file.getFileName() + ".",
                ".next",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            SyncedFiles.replace(file, next, content);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
