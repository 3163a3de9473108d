package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.identity.User;
import io.quorate.server.config.AclKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.UserKeys;
import io.quorate.server.config.UserLine;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// The users in a node's settings: its `aclfile` or its `user` lines, and its `requirepass`.
///
/// Commands change users too, so a start does not take the settings whole. It applies what was edited since the node's
/// [Baseline], and leaves the rest as it is.
final class DeclaredUsers {
    /// The bits of a [#mark] that depend only on the lines.
    private static final long LINES_BITS = -1L << 24;

    /// The bits that every mark has. The change of a command carries a random number without the highest.
    private static final long TAG_BITS = -1L << 52;

    /// The users of the lines, without `requirepass`.
    private final Accounts lines;

    private final Accounts accounts;
    private final boolean isFile;
    private final boolean hasDefaultLine;
    private final boolean isRewritten;
    private final byte[] password;

    /// @throws ConfigurationException if a line is wrong
    DeclaredUsers(List<UserLine> given, Configuration configuration) {
        List<Account> read = UserFile.accounts(given, AclKeys.hasAllChannels(configuration));
        lines = Accounts.of(read);
        List<Account> all = new ArrayList<>(List.of(UserFile.plainDefault(configuration)));
        all.addAll(UserFile.read(given, configuration));
        accounts = Accounts.of(all);
        isFile = !configuration.get(UserKeys.ACLFILE).isEmpty();
        hasDefaultLine = read.stream().anyMatch(DeclaredUsers::isDefault);
        isRewritten = !isFile && UserFile.areRewritten(given, lines);
        password = UserFile.password(configuration);
    }

    /// The users of a node that has only these settings.
    Accounts accounts() {
        return accounts;
    }

    /// True if there are lines of users, but `default` is open because nothing speaks of it.
    ///
    /// `CONFIG REWRITE` of the previous release wrote no line for an open `default`. Such a file may keep a node
    /// open, but must not open one.
    boolean forgetsDefault(Optional<Baseline> before) {
        boolean wasOpen = before.map(
                        its -> its.lines().isOpen() && its.passwordHashes().isEmpty())
                .orElse(true);
        return !hasDefaultLine && password.length == 0 && lines.all().size() > 1 && !(isRewritten && wasOpen);
    }

    /// A number that is the same for the same settings. A change of a cluster's users carries it, so that other nodes
    /// with these settings do not apply them a second time.
    long mark() {
        return markOf(lines) | digest(UserFile.text(accounts) + hashesOf(password)) & ~LINES_BITS;
    }

    /// The part of a [#mark] that stands for its lines.
    static long markOf(Accounts lines) {
        return TAG_BITS | digest(UserFile.text(lines)) & LINES_BITS;
    }

    /// True for the mark of settings that have lines of users.
    static boolean hasLines(long mark) {
        return (mark & TAG_BITS) == TAG_BITS && !haveSameLines(mark, markOf(Accounts.OPEN));
    }

    /// True if two marks stand for the same lines, with any `requirepass`.
    static boolean haveSameLines(long mark, long other) {
        return (mark & LINES_BITS) == (other & LINES_BITS);
    }

    private static long digest(String text) {
        return HexFormat.fromHexDigitsToLong(hashesOf(text.getBytes(ISO_8859_1)).getFirst(), 0, 2 * Long.BYTES);
    }

    /// These settings, as applied to a version of the users.
    Baseline baseline(long version) {
        return new Baseline(version, isFile, lines, hashesOf(password));
    }

    /// The hash of a password; none for the empty one.
    static List<String> hashesOf(byte[] password) {
        return Account.DEFAULT.withOnlyPassword(password).passwordHashes();
    }

    boolean isEditedSince(Baseline before) {
        return !lines.equals(before.lines()) || hasNewPassword(before);
    }

    boolean hasNewLines(Baseline before) {
        return !lines.equals(before.lines()) && !lacksFile(before);
    }

    private boolean lacksFile(Baseline before) {
        return before.isFile() && !isFile && lines.equals(Accounts.OPEN);
    }

    boolean hasNewPassword(Baseline before) {
        return !before.passwordHashes().containsAll(hashesOf(password));
    }

    /// Applies the edits since a baseline to some users. Of a changed line only the changed parts count: `on` or
    /// `off`, the passwords, and the rights. So a new password does not give back rights that a command has taken.
    ///
    /// A user that a command has deleted comes back only with a new password. Leaving something out never opens
    /// `default`, and leaving the setting `aclfile` out removes no user.
    Accounts edit(Baseline before, Accounts present) {
        Accounts next = present;
        boolean lacksFile = lacksFile(before);
        for (Account former : before.lines().all()) {
            if (!lacksFile && lines.find(former.name()).isEmpty()) next = next.without(former.name());
        }
        for (Account line : lines.all()) {
            Account former = before.lines().find(line.name()).orElse(null);
            if (line.equals(former)) continue;
            Account wanted = accounts.find(line.name()).orElseThrow();
            Account now = present.find(line.name()).orElse(null);
            if (former == null || now == null) {
                if (former == null || hasNewLogin(line, former)) next = next.with(wanted);
                continue;
            }
            boolean hasLine = hasDefaultLine || !isDefault(line);
            boolean setsPasswords = !line.hasPasswordsOf(former) && (hasLine || password.length > 0 && !lacksFile);
            next = next.with(Account.ofParts(
                    hasLine && line.isOn() != former.isOn() ? wanted : now,
                    setsPasswords ? wanted : now,
                    hasLine && !line.hasRightsOf(former) ? wanted : now));
        }
        return withNewPassword(before, next);
    }

    private static boolean hasNewLogin(Account line, Account former) {
        return line.needsNoPassword()
                ? !former.needsNoPassword()
                : !former.passwordHashes().containsAll(line.passwordHashes());
    }

    /// Gives `default` a `requirepass` that is new since a baseline, unless its line has new passwords too.
    Accounts withNewPassword(Baseline before, Accounts present) {
        Account line = lines.defaultAccount();
        boolean hasNewLine = !line.passwordHashes().isEmpty()
                && !line.hasPasswordsOf(before.lines().defaultAccount());
        return hasNewPassword(before) && !hasNewLine
                ? present.with(present.defaultAccount().withOnlyPassword(password))
                : present;
    }

    /// Applies these settings to the users of a backup that has no baseline: its users take their declared passwords,
    /// and are off if they are declared so. No user is added, since a command may have removed it.
    Accounts overBackup(Accounts restored) {
        Accounts next = restored;
        for (Account wanted : accounts.all()) {
            Account now = restored.find(wanted.name()).orElse(null);
            if (now == null) continue;
            next = next.with(Account.ofParts(
                    wanted.isOn() ? now : wanted, wanted.passwordHashes().isEmpty() ? now : wanted, now));
        }
        return next;
    }

    /// Closes an open `default` as these settings do, if they do.
    Accounts closed(Accounts present) {
        if (!present.isOpen() || accounts.isOpen()) return present;
        Account wanted = accounts.defaultAccount();
        return present.with(Account.ofParts(wanted, wanted, present.defaultAccount()));
    }

    private static boolean isDefault(Account account) {
        return account.user().equals(User.DEFAULT);
    }
}
