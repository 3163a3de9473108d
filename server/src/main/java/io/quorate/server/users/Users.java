package io.quorate.server.users;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.users.ClusterUsers;
import io.quorate.core.users.ClusterUsers.Outcome;
import io.quorate.core.users.StoredUsers;
import io.quorate.core.users.UserEvent;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Keys;
import io.quorate.server.config.PeerKeys;
import io.quorate.server.config.UserKeys;
import io.quorate.server.config.UserLine;
import io.quorate.server.log.NodeLog;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The users of a node: its own while it stands alone, else those of its cluster.
///
/// On the shard's thread, except where a method says otherwise.
public final class Users {
    /// Most users that a line of the log names.
    private static final int NAMES_MAX = 20;

    /// Attempts of a new node to share its password before it serves. Other new nodes may still be starting.
    private static final int NEW_NODE_ATTEMPTS = 5;

    private static final String UNSTORED = "this node cannot write the file ACCOUNTS in its data folder (see"
            + " users.unsaved in its log; mend the disk, and send the change again)";

    /// The configuration with which the node has started.
    private final Configuration configuration;

    private final boolean isProtected;
    private final List<Runnable> changeListeners = new ArrayList<>();
    private final List<Consumer<Set<String>>> removalListeners = new ArrayList<>();
    /// The users of the settings, as they were at the start or were last written.
    private DeclaredUsers declared;

    /// The users in the data folder, of a backup or changed by commands; null if it has none.
    private @Nullable Accounts kept;
    /// The settings that were last applied; empty for a folder or a backup of an older program.
    private volatile Optional<Baseline> baseline = Optional.empty();
    /// Null if the node keeps nothing in a data folder.
    private @Nullable AccountsFile file;
    /// False if the node's `aclfile` could not be read.
    private boolean isReadable = true;
    /// False if a new cluster takes its first users from another node.
    private boolean mayFound;
    /// True if the node is a founder of a cluster that has begun with a backup in S3.
    private boolean isSeeded;

    /// True if the node is a founder, and the cluster's first users can only have been those of the founders' settings.
    private boolean isFoundedBySettings;

    private Consumer<String> refuse = _ -> {};
    private BiConsumer<Accounts, Boolean> peers = (_, _) -> {};

    /// The users of the first shard.
    private Users first = this;

    private final SecureRandom random = new SecureRandom();
    private volatile StoredUsers present;
    private volatile boolean isKnown;
    private @Nullable ClusterUsers cluster;

    /// Users that nobody can log in as before [#begin].
    public Users(Configuration configuration) {
        this.configuration = configuration;
        isProtected = configuration.isProtected();
        declared = new DeclaredUsers(List.of(), configuration);
        present = StoredUsers.of(declared.accounts());
    }

    // ---- The start ----

    /// Takes the users of a data folder, and keeps them there. Called before [#begin].
    ///
    /// @throws ConfigurationException if the folder's users cannot be read
    public void keepIn(Path folder) {
        var its = new AccountsFile(folder);
        file = its;
        baseline = its.baseline();
        if (its.hasUsers()) kept = Accounts.of(UserFile.accounts(its.lines(), false));
    }

    /// Reads the node's own users. Waits for the disk; before the shard's thread uses this object.
    ///
    /// @param isMember whether the data folder belongs to a cluster, which has the users
    /// @throws ConfigurationException if the settings' users are wrong
    public void begin(boolean isMember) {
        String recovered = configuration.get(UserKeys.RECOVER_USER);
        try {
            declared = new DeclaredUsers(UserFile.lines(configuration), configuration);
        } catch (ConfigurationException wrong) {
            // An older program has ignored the file of a member, which must still start after an upgrade.
            if (!isMember || !recovered.isEmpty() || baseline.isPresent()) throw wrong;
            isReadable = false;
            NodeLog.warn("users.differ", "why", String.valueOf(wrong.getMessage()), "effect", "the cluster's count");
        }
        if (!recovered.isEmpty() && declared.accounts().find(recovered).isEmpty()) {
            throw new ConfigurationException(
                    "recover-user: " + recovered + " (must be default, or have a line in aclfile or in the settings)");
        }
        if (isMember) return;
        if (declared.forgetsDefault(baseline)) throw new ConfigurationException(UserFile.NO_DEFAULT);
        if (isProtected && configuration.declaresUsers() && declared.accounts().isOpen()) {
            throw new ConfigurationException("host: " + configuration.get(Keys.HOST)
                    + " (must be loopback, such as 127.0.0.1, as long as user default needs no password; add the line"
                    + " 'user default off', set requirepass, or start with --no-protected-mode)");
        }
        present = ownUsers();
        if (configuration.get(Keys.JOIN).isBlank()) beginAlone();
        else if (kept == null) keep(Baseline.NEW);
        isKnown = !keepsOthersOut() && !reliesOnCluster();
    }

    /// The users with which a single node begins, or a cluster that this node founds.
    private StoredUsers ownUsers() {
        Optional<Baseline> before = baseline.filter(its -> !its.isNew());
        Accounts stored = kept;
        Accounts accounts = stored == null
                ? before.map(its -> declared.withNewPassword(its, declared.accounts()))
                        .orElse(declared.accounts())
                : before.map(its -> declared.edit(its, stored)).orElseGet(() -> declared.overBackup(stored));
        AccountsFile its = file;
        return StoredUsers.of(recovered(declared.closed(accounts)))
                .withIds(name -> its == null ? 0 : its.idOf(name).orElseGet(this::newId));
    }

    /// Sets the user of `recover-user` as the settings declare it.
    private Accounts recovered(Accounts accounts) {
        return declared.accounts()
                .find(configuration.get(UserKeys.RECOVER_USER))
                .map(accounts::with)
                .orElse(accounts);
    }

    private long newId() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    private void beginAlone() {
        keep(declared.baseline(0));
        compare();
    }

    /// Keeps the users of a single node over a restart.
    ///
    /// @return false if they could not be written
    private boolean store() {
        if (file == null || baseline.isEmpty()) return true;
        kept = accounts().equals(declared.accounts()) ? null : accounts();
        return file.write(accounts(), kept != null, baseline.get());
    }

    /// Notes which settings the node has applied.
    private void keep(Baseline applied) {
        baseline = Optional.of(applied);
        if (cluster == null && !applied.isNew()) store();
        else if (file != null) file.write(applied);
    }

    private boolean hasPassword() {
        return UserFile.password(configuration).length > 0;
    }

    private boolean isGuarded() {
        return hasPassword() || configuration.declaresUsers();
    }

    /// True if the node joins with a secret, and has no password of its own to guard it until it has met its cluster.
    private boolean reliesOnCluster() {
        return !configuration.get(Keys.JOIN).isBlank()
                && !configuration.get(PeerKeys.SECRET).isEmpty()
                && !isGuarded();
    }

    /// Sets the links to the rest of a cluster's node. Called before [#join].
    ///
    /// @param peers receives the users now and after each change, and whether they are known to be current
    /// @param refuse ends the node with a reason
    public void connect(BiConsumer<Accounts, Boolean> peers, Consumer<String> refuse) {
        this.peers = peers;
        this.refuse = refuse;
        peers.accept(declared.accounts(), false);
    }

    /// Takes the users from a cluster from now on.
    ///
    /// @param folder the data folder
    /// @return the port for the node's [ClusterUsers], which are then passed to [#follow]
    public ClusterUsers.Host join(Standing standing, Path folder) {
        Standing.Belonging belonging = standing.cluster().orElseThrow();
        present = present.changedTo(Accounts.OPEN.with(UserFile.plainDefault(configuration)));
        var joined = new ClusterHost(new UsersMark(folder));
        isSeeded = belonging.seed().isPresent();
        // The backup's baseline has come with the node's share.
        if (isSeeded && file != null) keepIn(folder);
        mayFound = belonging
                .founding()
                .filter(formed -> Founding.takesUsersOf(formed, standing.node()))
                .isPresent();
        isFoundedBySettings = !isSeeded
                && belonging.founding().filter(Founding::takesUsersOfSettings).isPresent();
        // Only a founder knows without asking that its cluster has begun without users.
        isKnown = !joined.hadUsers()
                && !isGuarded()
                && !keepsOthersOut()
                && !isSeeded
                && belonging.founding().filter(formed -> !formed.bringsUsers()).isPresent();
        return joined;
    }

    /// The copy for another shard of the node, which follows the cluster by itself. Called after [#join].
    public Users forOtherShard() {
        var copy = new Users(configuration);
        copy.first = this;
        copy.present = present;
        return copy;
    }

    /// Makes all changes through a cluster from now on.
    public void follow(ClusterUsers joined) {
        cluster = joined;
    }

    /// Runs a task once clients may log in: at once, unless the cluster's users are still to be learned.
    public void whenKnown(Runnable then) {
        ClusterUsers joined = cluster;
        if (joined == null) {
            then.run();
        } else if (!isFirst()) {
            joined.whenReady(Optional.empty(), then);
        } else {
            Optional<ClusterUsers.First> brought =
                    mayFound && isReadable && (configuration.declaresUsers() || kept != null)
                            ? Optional.of(new ClusterUsers.First(ownUsers().accounts(), declared.mark()))
                            : Optional.empty();
            joined.whenReady(brought, () -> applySettings(joined, () -> open(joined, then)));
        }
    }

    @SuppressWarnings("ReferenceEquality") // the first shard's users are one object
    private boolean isFirst() {
        return first == this;
    }

    /// Changes the cluster's users as far as the node's settings ask for it.
    private void applySettings(ClusterUsers joined, Runnable then) {
        if (refusesOtherFounder(joined) || refusesSecondEdit(joined)) return;
        Accounts before = accounts();
        UnaryOperator<Accounts> edit = users -> recovered(declared.closed(edited(joined, users)));
        boolean isEdited = baseline.filter(its -> !its.isNew() && declared.isEditedSince(its))
                .filter(its -> !joined.hasTaken(declared.mark(), its.version()))
                .isPresent();
        // In a cluster without users, `before` has this node's password, which the other nodes do not know yet.
        boolean sharesPassword = !joined.hasUsers() && hasPassword() && joined.isUpgraded();
        if (!isReadable || !isEdited && !sharesPassword && edit.apply(before).equals(before)) {
            then.run();
            return;
        }
        if (isEdited) keepOnceTaken(joined, baseline.orElseThrow().version());
        // A first password needs all nodes. Were this node to wait for them, a rolling restart with one node down
        // would leave no node that serves. So it goes by its own password, and tries again once it is open.
        int attempts = baseline.filter(Baseline::isNew).isPresent() ? NEW_NODE_ATTEMPTS : 1;
        IntPredicate givesUp = failures -> failures >= attempts && !joined.hasUsers() && !configuration.declaresUsers();
        joined.insist(edit, declared.mark(), givesUp, () -> {
            List<String> names = differing(before, accounts());
            if (!names.isEmpty()) NodeLog.info("users.applied", "users", names, "why", "this node's settings");
            if (!refusesOtherFounder(joined)) then.run();
        });
    }

    /// Notes the settings as applied when their change is committed. The node may be stopped while it waits for the
    /// confirmations, and its next start must not take its own edit for one that it has missed.
    private void keepOnceTaken(ClusterUsers joined, long sinceVersion) {
        onChange(() -> {
            if (!isKnown && joined.hasTaken(declared.mark(), sinceVersion)) keep(declared.baseline(joined.version()));
        });
    }

    /// The cluster's users with the edits of this node's settings, unless another node has applied the same.
    private Accounts edited(ClusterUsers joined, Accounts users) {
        if (!joined.hasUsers()) return declared.accounts();
        Baseline before = baseline.orElse(null);
        if (before == null) {
            // An older program has kept no baseline. Only users that no command has changed can stand in for one.
            boolean isUnchanged = isFoundedBySettings && joined.version() == 1 && configuration.declaresUsers();
            return isUnchanged ? declared.edit(new Baseline(1, true, users, List.of()), users) : users;
        }
        // A node that had no lines may be given the file that the others have had all along.
        long sinceVersion =
                before.lines().equals(Accounts.OPEN) && configuration.declaresUsers() ? 0 : before.version();
        if (joined.hasTaken(declared.mark(), sinceVersion)) return users;
        if (before.isNew()) return isSeeded ? declared.overBackup(users) : users;
        return declared.edit(before, users);
    }

    /// Lets clients in, once the cluster has the users.
    private void open(ClusterUsers joined, Runnable then) {
        if (isReadable) {
            keep(declared.baseline(joined.version()));
            onChange(new SettingsWatch(configuration, joined, () -> baseline.orElseThrow(), this::keep)::onChange);
        }
        isKnown = true;
        peers.accept(accounts(), true);
        String recovered = configuration.get(UserKeys.RECOVER_USER);
        if (!recovered.isEmpty())
            NodeLog.warn("users.recovered", "user", recovered, "advice", "remove recover-user from the settings");
        compare();
        if (keepsOthersOut())
            NodeLog.warn("users.open", "why", "user default needs no password", "effect", "only loopback is served");
        if (!joined.hasUsers() && hasPassword()) {
            joined.whenUpgraded(() -> {
                if (!joined.hasUsers()) joined.insist(declared::closed, declared.mark(), () -> {});
            });
        }
        then.run();
    }

    /// Ends a founder whose cluster has begun with the users of another founder, which are not its own.
    private boolean refusesOtherFounder(ClusterUsers joined) {
        boolean isNewFounder =
                mayFound && !isSeeded && baseline.filter(Baseline::isNew).isPresent();
        if (!isNewFounder
                || !joined.beganWithout(declared.mark())
                || undeclared().isEmpty()) return false;
        refuse.accept("the users of this node's settings differ from those of another founder of its cluster: "
                + String.join(", ", undeclared())
                + " (give all nodes the same aclfile, user lines and requirepass, and start this one again)");
        return true;
    }

    /// Ends a node with edited lines that has missed the lines before them: it cannot tell what the edit takes back.
    private boolean refusesSecondEdit(ClusterUsers joined) {
        Baseline before = baseline.orElse(Baseline.NEW);
        if (!isReadable || before.isNew() || !declared.hasNewLines(before)) return false;
        long since = before.version();
        OptionalLong newest = joined.lastTaken(DeclaredUsers::hasLines, since);
        if (newest.isEmpty() || joined.hasTaken(declared.mark(), since)) return false;
        for (long known : List.of(declared.mark(), DeclaredUsers.markOf(before.lines()))) {
            if (newest.equals(joined.lastTaken(mark -> DeclaredUsers.haveSameLines(mark, known), since))) return false;
        }
        refuse.accept("the users of this node's settings were edited again after an edit that it has missed"
                + " (give these lines to a running node, send it ACL LOAD or restart it, and start this one again;"
                + " or start this one once with the lines of that edit)");
        return true;
    }

    /// Says so if the users are not those of the node's settings.
    private void compare() {
        byte[] password = UserFile.password(configuration);
        if (hasPassword()
                && !declared.accounts().defaultAccount().hasPassword(password)
                && !accounts().defaultAccount().hasPassword(password)) {
            NodeLog.warn("users.requirepass-unused", "why", "the line of user default has other passwords");
        }
        List<String> names = undeclared();
        if (names.isEmpty()) return;
        NodeLog.warn(
                "users.differ",
                "users",
                names,
                "effect",
                "the stored users count; a start applies edits of the settings, and ACL LOAD a whole aclfile");
    }

    /// Some of the users that differ from what the settings say about them.
    private List<String> undeclared() {
        Account usual = accounts().defaultAccount();
        if (configuration.declaresUsers() && isReadable) return differing(declared.accounts(), accounts());
        boolean isOther =
                hasPassword() && (usual.needsNoPassword() || !usual.hasPassword(UserFile.password(configuration)));
        return isOther ? List.of(usual.name()) : List.of();
    }

    private static List<String> differing(Accounts one, Accounts other) {
        return Stream.concat(one.all().stream(), other.all().stream())
                .map(Account::name)
                .filter(name -> !one.find(name).equals(other.find(name)))
                .distinct()
                .limit(NAMES_MAX)
                .toList();
    }

    // ---- The present users ----

    /// The present users. Any thread may call.
    public Accounts accounts() {
        return present.accounts();
    }

    /// The users for a login; empty while the node starts and does not know them. Any thread may call.
    public Optional<Accounts> known() {
        // Asked twice: on the shard's thread the users may become known, or unknown, in between.
        boolean wasKnown = isKnown;
        Accounts accounts = accounts();
        return wasKnown && isKnown ? Optional.of(accounts) : Optional.empty();
    }

    /// True if `protected-mode` keeps other machines out now: `default` needs no password. Any thread may call.
    public boolean keepsOthersOut() {
        return isProtected && accounts().isOpen();
    }

    /// True if a change has to wait for other nodes.
    public boolean areInCluster() {
        return cluster != null;
    }

    /// True if the node belongs to a cluster that has users. In any other, each node goes by its own settings.
    public boolean areShared() {
        return cluster != null && cluster.hasUsers();
    }

    /// Runs a task after each change of the users.
    public void onChange(Runnable listener) {
        changeListeners.add(listener);
    }

    /// Passes on the names of removed users, also of those that were created again.
    public void onRemoval(Consumer<Set<String>> listener) {
        removalListeners.add(listener);
    }

    // ---- Changes ----

    /// The users after an edit, which is not made.
    ///
    /// @throws Refusal if the edit refuses, or the users would exceed a limit
    public Accounts tried(UnaryOperator<Accounts> edit) {
        return edited(edit).accounts();
    }

    /// Makes sure that a node that stands alone can store its users. Waits for the disk.
    ///
    /// @throws Refusal if it cannot
    public void checkStorage() {
        if (file != null && !file.isWritable()) throw new Refusal("ERR the users are unchanged, because " + UNSTORED);
    }

    private StoredUsers edited(UnaryOperator<Accounts> edit) {
        StoredUsers next = present.changedTo(edit.apply(accounts()));
        Optional<String> excess = UserList.excess(next.rulesByName());
        if (excess.isPresent()) throw new Refusal("ERR " + excess.get());
        return next;
    }

    /// Changes the users: at once on a node that stands alone, else in the whole cluster.
    ///
    /// @param edit a pure function, which may throw [Refusal]; it may run several times
    /// @param lines those of the `aclfile`, if the change applies them. Other nodes may have the same file
    public void change(UnaryOperator<Accounts> edit, Optional<List<UserLine>> lines, Consumer<Outcome> then) {
        if (cluster != null) {
            OptionalLong mark = lines.stream()
                    .mapToLong(its -> new DeclaredUsers(its, configuration).mark())
                    .findAny();
            cluster.change(edit, mark, then);
            return;
        }
        Accounts before = accounts();
        StoredUsers next;
        try {
            next = edited(edit);
        } catch (Refusal refusal) {
            then.accept(new Outcome.Failed(refusal.reply()));
            return;
        }
        Set<String> removed = new TreeSet<>(present.rulesByName().keySet());
        removed.removeAll(next.rulesByName().keySet());
        become(next.withIds(name -> before.find(name).map(Account::id).orElseGet(this::newId)), removed);
        then.accept(
                store()
                        ? new Outcome.Done(before, List.of())
                        : new Outcome.Failed(
                                Reply.error("UNCERTAIN the change holds only until a restart, because " + UNSTORED)));
    }

    /// True if these lines are an old copy: this node has had them all along, and another node has applied newer ones.
    public boolean areOutdated(List<UserLine> lines) {
        ClusterUsers joined = cluster;
        var read = new DeclaredUsers(lines, configuration);
        if (joined == null
                || first.baseline.filter(its -> !read.hasNewLines(its)).isEmpty()) return false;
        OptionalLong own = joined.lastTaken(mark -> DeclaredUsers.haveSameLines(mark, read.mark()), 0);
        return own.isPresent()
                && joined.lastTaken(DeclaredUsers::hasLines, own.getAsLong()).isPresent();
    }

    /// Learns that the `aclfile` has these lines, which are applied: the next start of a node must not take them for an
    /// edit. The copy of any shard may be called; that of the first shard acts.
    public void written(List<UserLine> lines) {
        if (!isFirst()) return;
        declared = new DeclaredUsers(lines, configuration);
        ClusterUsers joined = cluster;
        List<String> known = baseline.map(Baseline::passwordHashes).orElse(List.of());
        keep(declared.baseline(joined == null ? 0 : joined.version()).with(known));
        // Other nodes may have the same file, or be given a copy.
        if (joined == null || !joined.hasUsers() || lines.isEmpty()) return;
        if (!joined.hasTaken(declared.mark(), joined.version() - 1))
            joined.insist(users -> users, declared.mark(), () -> {});
    }

    /// As [#written], after `CONFIG REWRITE`.
    ///
    /// @param lines empty if it has written no users
    public void rewritten(Optional<List<UserLine>> lines, Configuration settings) {
        if (!isFirst()) return;
        // The next start reads the lines of the command line again, too.
        Stream<UserLine> overriding = configuration.userLines().stream().filter(UserLine::overrides);
        lines.ifPresent(its -> written(Stream.concat(its.stream(), overriding).toList()));
        baseline.ifPresent(its -> keep(its.with(DeclaredUsers.hashesOf(UserFile.password(settings)))));
    }

    /// The content of a backup's file of users; empty if the node has only the open `default`.
    public byte[] forBackup() {
        ClusterUsers joined = cluster;
        boolean hasUsers = joined == null
                ? configuration.declaresUsers()
                        || kept != null
                        || accounts().all().size() > 1
                : joined.hasUsers();
        long version = joined == null ? 0 : joined.version();
        return hasUsers || !accounts().isOpen()
                ? AccountsFile.contentOf(accounts(), first.baseline.map(its -> its.forBackup(version)))
                : new byte[0];
    }

    private void become(StoredUsers next, Set<String> removed) {
        present = next;
        peers.accept(next.accounts(), isKnown);
        if (!removed.isEmpty()) removalListeners.forEach(listener -> listener.accept(removed));
        changeListeners.forEach(Runnable::run);
    }

    private final class ClusterHost implements ClusterUsers.Host {
        private final UsersMark mark;

        ClusterHost(UsersMark mark) {
            this.mark = mark;
        }

        @Override
        public boolean hadUsers() {
            return mark.isSet();
        }

        @Override
        public boolean isGuarded() {
            return Users.this.isGuarded();
        }

        @Override
        public boolean takesLogins() {
            return isKnown;
        }

        @Override
        public void markUsers(UserList users) {
            if (cluster == null || !cluster.isReady()) isKnown = false;
            mark.set();
        }

        @Override
        public StoredUsers present() {
            return present;
        }

        @Override
        public void become(StoredUsers next, Set<String> removed) {
            Users.this.become(next, removed);
        }

        @Override
        public void report(UserEvent event) {
            switch (event) {
                case UserEvent.Founded(int count) -> NodeLog.info("users.founded", "count", count);
                case UserEvent.Unconfirmed(List<String> nodes) -> NodeLog.warn("users.changed", "not-yet-at", nodes);
                case UserEvent.NotApplied(Reply error) ->
                    NodeLog.warn("users.not-applied", "why", error, "effect", "the node tries again");
                case UserEvent.Unreadable(String user, String why) ->
                    NodeLog.error(
                            "users.unreadable",
                            "user",
                            user,
                            "why",
                            why,
                            "effect",
                            "the user may do nothing at this node: upgrade the node");
            }
        }
    }
}
