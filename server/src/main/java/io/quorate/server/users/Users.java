package io.quorate.server.users;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.Founding;
import io.quorate.core.control.Standing;
import io.quorate.core.control.UserList;
import io.quorate.core.users.ClusterUsers;
import io.quorate.core.users.ClusterUsers.Outcome;
import io.quorate.core.users.StoredUsers;
import io.quorate.core.users.UserEvent;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Keys;
import io.quorate.server.config.PeerKeys;
import io.quorate.server.config.UserKeys;
import io.quorate.server.log.NodeLog;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The users of a node: its own while it stands alone, else those of its cluster.
///
/// On the shard's thread, except where a method says otherwise.
public final class Users {

    /// The configuration with which the node has started.
    private final Configuration configuration;

    private final boolean isProtected;
    private final List<Runnable> changeListeners = new ArrayList<>();
    private final List<Consumer<Set<String>>> removalListeners = new ArrayList<>();
    /// The users that the configuration declares; null if it declares none, or if they cannot be read.
    private volatile @Nullable Accounts declared;

    /// The users of the backup that the data folder was restored from; null if the settings count.
    private @Nullable Accounts restored;
    /// Null if the node keeps nothing in a data folder.
    private @Nullable AccountsFile file;
    /// True once a command has changed the users of a node that stands alone.
    private boolean isEdited;
    /// False if a new cluster takes its first users from another node.
    private boolean mayFound;

    /// False for the copy that a shard other than the first has.
    private boolean isFirst = true;

    private final SecureRandom random = new SecureRandom();
    private volatile StoredUsers present;
    private volatile boolean isKnown;
    private @Nullable ClusterUsers cluster;

    /// Users that nobody can log in as before [#begin].
    public Users(Configuration configuration) {
        this.configuration = configuration;
        isProtected = configuration.isProtected();
        present = StoredUsers.of(Accounts.OPEN.with(UserFile.plainDefault(configuration)));
    }

    // ---- The start ----

    /// Takes the users of a restored data folder, and keeps the ids of users there. Called before [#begin].
    ///
    /// @throws ConfigurationException if the folder's users cannot be read
    public void keepIn(Path folder) {
        var its = new AccountsFile(folder);
        file = its;
        if (its.hasUsers()) restored = Accounts.of(UserFile.read(its.lines(), configuration));
    }

    /// Reads the node's own users. Waits for the disk; before the shard's thread uses this object.
    ///
    /// @param isMember whether the data folder belongs to a cluster, whose users count instead
    /// @throws ConfigurationException if the users count and are wrong
    public void begin(boolean isMember) {
        String recovered = configuration.get(UserKeys.RECOVER_USER);
        try {
            if (configuration.declaresUsers()) declared = read();
        } catch (ConfigurationException wrong) {
            if (!isMember || !recovered.isEmpty()) throw wrong;
            NodeLog.warn("users.differ", "why", String.valueOf(wrong.getMessage()), "effect", "the cluster's count");
        }
        if (!recovered.isEmpty() && own().find(recovered).isEmpty()) {
            throw new ConfigurationException(
                    "recover-user: " + recovered + " (must be default, or have a line in aclfile or in the settings)");
        }
        if (isMember) return;
        if (isProtected && declared != null && own().isOpen()) {
            throw new ConfigurationException("host: " + configuration.get(Keys.HOST)
                    + " (must be loopback, such as 127.0.0.1, as long as user default needs no password; add the line"
                    + " 'user default off', set requirepass, or start with --no-protected-mode)");
        }
        present = first();
        if (configuration.get(Keys.JOIN).isBlank()) beginAlone();
        isKnown = !keepsOthersOut() && !reliesOnCluster();
    }

    /// The users with which a single node begins, or a cluster that this node founds.
    private StoredUsers first() {
        Accounts accounts = restored;
        if (accounts == null) {
            accounts = own();
        } else {
            accounts = own().find(configuration.get(UserKeys.RECOVER_USER))
                    .map(accounts::with)
                    .orElse(accounts);
        }
        AccountsFile its = file;
        return StoredUsers.of(accounts)
                .withIds(name -> its == null ? 0 : its.idOf(name).orElseGet(this::newId));
    }

    private long newId() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    private void beginAlone() {
        store();
        if (restored == null) return;
        NodeLog.info(
                "users.restored",
                "count",
                accounts().all().size(),
                "effect",
                "the backup's users count, not this node's settings, until ACL SAVE, ACL LOAD or CONFIG REWRITE");
    }

    private void store() {
        if (file != null) file.write(accounts(), restored != null);
    }

    /// True if the node joins with a secret, and has no password of its own to guard it until it has met its cluster.
    private boolean reliesOnCluster() {
        return !configuration.get(Keys.JOIN).isBlank()
                && !configuration.get(PeerKeys.SECRET).isEmpty()
                && !configuration.declaresUsers()
                && UserFile.password(configuration).length == 0;
    }

    private Accounts read() {
        List<Account> all = new ArrayList<>(List.of(UserFile.plainDefault(configuration)));
        all.addAll(UserFile.read(configuration));
        Accounts accounts = Accounts.of(all);
        byte[] password = UserFile.password(configuration);
        if (password.length > 0 && !accounts.defaultAccount().hasPassword(password)) {
            NodeLog.warn("users.requirepass-unused", "why", "the line of user default has other passwords");
        }
        return accounts;
    }

    /// The users by the node's configuration.
    private Accounts own() {
        Accounts accounts = declared;
        return accounts == null ? Accounts.OPEN.with(UserFile.plainDefault(configuration)) : accounts;
    }

    /// Takes the users from a cluster from now on.
    ///
    /// @param folder the data folder
    /// @return the port for the node's [ClusterUsers], which are then passed to [#follow]
    public ClusterUsers.Host join(Standing standing, Path folder) {
        Standing.Belonging belonging = standing.cluster().orElseThrow();
        present = present.changedTo(Accounts.OPEN.with(UserFile.plainDefault(configuration)));
        var joined = new ClusterHost(new UsersMark(folder));
        mayFound = belonging
                .founding()
                .filter(formed -> Founding.takesUsersOf(formed, standing.node()))
                .isPresent();
        // Only a founder knows without asking that its cluster has begun without users.
        isKnown = !joined.hadUsers()
                && !keepsOthersOut()
                && belonging.seed().isEmpty()
                && belonging.founding().filter(formed -> !formed.bringsUsers()).isPresent();
        return joined;
    }

    /// The copy for another shard of the node, which follows the cluster by itself. Called after [#join].
    public Users forOtherShard() {
        var copy = new Users(configuration);
        copy.isFirst = false;
        copy.present = present;
        return copy;
    }

    /// Makes all changes through a cluster from now on.
    public void follow(ClusterUsers joined) {
        cluster = joined;
    }

    /// Runs a task once clients may log in: at once, unless the cluster's users are still to be learned.
    public void whenKnown(Runnable then) {
        if (cluster == null) {
            then.run();
            return;
        }
        if (!isFirst) {
            cluster.whenReady(Optional.empty(), Optional.empty(), then);
            return;
        }
        Optional<Account> recovered = own().find(configuration.get(UserKeys.RECOVER_USER));
        boolean bringsUsers = mayFound && (declared != null || restored != null);
        Optional<Accounts> brought = bringsUsers ? Optional.of(first().accounts()) : Optional.empty();
        cluster.whenReady(brought, recovered, () -> {
            isKnown = true;
            compare();
            if (keepsOthersOut()) {
                NodeLog.warn(
                        "users.open", "why", "user default needs no password", "effect", "only loopback is served");
            }
            then.run();
        });
    }

    /// Says so if the cluster's users are not those of the node's configuration.
    private void compare() {
        Set<String> names = new TreeSet<>();
        byte[] password = UserFile.password(configuration);
        Account usual = accounts().defaultAccount();
        if (declared != null) {
            for (Account account : own().all()) names.add(account.name());
            for (Account account : accounts().all()) names.add(account.name());
            names.removeIf(name -> own().find(name).equals(accounts().find(name)));
        } else if (password.length > 0 && (usual.needsNoPassword() || !usual.hasPassword(password))) {
            names.add(usual.name());
        }
        if (names.isEmpty()) return;
        NodeLog.warn(
                "users.differ",
                "users",
                names.stream().limit(20).toList(),
                "effect",
                "the cluster's users count, not this node's settings (ACL LOAD takes an aclfile into the cluster)");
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

    /// True if the node belongs to a cluster that has users. In any other, each node has its own `requirepass`.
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

    private StoredUsers edited(UnaryOperator<Accounts> edit) {
        StoredUsers next = present.changedTo(edit.apply(accounts()));
        Optional<String> excess = UserList.excess(next.rulesByName());
        if (excess.isPresent()) throw new Refusal("ERR " + excess.get());
        return next;
    }

    /// Changes the users: at once on a node that stands alone, else in the whole cluster.
    ///
    /// @param edit a pure function, which may throw [Refusal]; it may run several times
    public void change(UnaryOperator<Accounts> edit, Consumer<Outcome> then) {
        if (cluster != null) {
            cluster.change(edit, then);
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
        isEdited = true;
        become(next.withIds(name -> before.find(name).map(Account::id).orElseGet(this::newId)), removed);
        // The id of a new user is stored once the settings have that user: a restart forgets it otherwise.
        AccountsFile its = file;
        if (restored != null || (its != null && removed.stream().anyMatch(its::knows))) store();
        then.accept(new Outcome.Done(before));
    }

    /// Sets the password of `default` at this node. Not while the users [are shared][#areShared].
    ///
    /// @param password empty for none
    public void requirePassword(byte[] password) {
        become(present.changedTo(accounts().with(accounts().defaultAccount().withOnlyPassword(password))), Set.of());
        if (restored != null) store();
    }

    /// Learns that the `aclfile` or the settings file has the present users, so that the next start may go by it.
    public void written() {
        if (cluster != null) return;
        isEdited |= restored != null;
        restored = null;
        store();
    }

    /// The content of a backup's file of users; empty if the node has only `requirepass`.
    public byte[] forBackup() {
        boolean hasUsers = cluster == null ? isEdited || declared != null || restored != null : cluster.hasUsers();
        return hasUsers ? AccountsFile.contentOf(accounts()) : new byte[0];
    }

    private void become(StoredUsers next, Set<String> removed) {
        present = next;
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
        public void markUsers(UserList users) {
            if (cluster == null || !cluster.isReady()) isKnown = false;
            mark.set();
            if (users.version() > 0 && file != null) file.delete();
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
                case UserEvent.Recovered(String user) ->
                    NodeLog.warn("users.recovered", "user", user, "advice", "remove recover-user from the settings");
                case UserEvent.NotRecovered(String user, Reply error) ->
                    NodeLog.warn("users.not-recovered", "user", user, "why", error, "effect", "the node tries again");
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
