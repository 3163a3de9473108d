package io.quorate.core.users;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.UserList;
import io.quorate.core.node.Node;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.shard.env.ShardEnv;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Follows the users in a cluster's metadata, and has the control plane change them. On the shard's thread.
public final class ClusterUsers {
    /// The keeper of a node's copy of the users.
    public interface Host {
        /// True if an earlier process of this node has called [#markUsers].
        boolean hadUsers();

        /// Notes on the disk that the cluster has users. Called with each metadata that shows so.
        void markUsers(UserList users);

        StoredUsers present();

        /// Takes the new users, and the names of the removed ones.
        void become(StoredUsers next, Set<String> removed);

        default void report(UserEvent event) {}
    }

    /// Outcome of a change.
    public sealed interface Outcome {
        /// @param before the users to which the change was applied
        record Done(Accounts before) implements Outcome {}

        record Failed(Reply error) implements Outcome {}
    }

    /// Interval at which a starting node looks whether it knows the users.
    private static final long LOOK_NANOS = 20_000_000;

    /// Pause after a failed attempt of a starting node to change the users.
    private static final long RETRY_NANOS = 1_000_000_000;

    private final Node node;
    private final ShardEnv env;
    private final Host host;
    private final boolean hadUsers;
    private UserList followed = UserList.NONE;
    private boolean isReady;

    public ClusterUsers(Node node, ShardEnv env, Host host) {
        this.node = node;
        this.env = env;
        this.host = host;
        hadUsers = host.hadUsers();
    }

    public boolean hasUsers() {
        return followed.isUsed();
    }

    public boolean isReady() {
        return isReady;
    }

    /// Takes the users of the newest metadata.
    public void follow(UserList users) {
        if (!users.isUsed()) return;
        host.markUsers(users);
        UserList before = followed;
        followed = users;
        if (users.version() == before.version()) return;
        Set<String> removed = new TreeSet<>();
        before.byName().forEach((name, former) -> {
            UserList.Entry now = users.byName().get(name);
            if (now == null || now.since() != former.since()) removed.add(name);
        });
        host.become(read(users), removed);
    }

    private StoredUsers read(UserList users) {
        return ListedUsers.read(host.present(), users, host::report);
    }

    private SortedMap<String, String> textOf(UserList before, StoredUsers next, ToLongFunction<Account> newId) {
        return ListedUsers.changed(before, next, newId, node.metadata().level());
    }

    // ---- The start ----

    /// Runs a task once the node knows its cluster's users.
    ///
    /// @param declared the node's own users, for a new cluster that waits for them
    /// @param recovered a user to set in the cluster first
    public void whenReady(Optional<Accounts> declared, Optional<Account> recovered, Runnable then) {
        Runnable again = () -> whenReady(declared, recovered, then);
        if (followed.isUsed() && followed.version() == 0 && declared.isPresent()) {
            found(declared.get(), again);
        } else if (!node.knowsUsers(hadUsers)) {
            env.schedule(LOOK_NANOS, again);
        } else if (recovered.isPresent()) {
            recover(recovered.get(), () -> whenReady(declared, Optional.empty(), then), again);
        } else {
            isReady = true;
            then.run();
        }
    }

    /// Gives a new cluster its first users, unless another founder is faster.
    private void found(Accounts declared, Runnable then) {
        UserRequests.Edit first = users -> users.version() == 0
                ? new UserRequests.Plan.Make(textOf(users, StoredUsers.of(declared), Account::id), true)
                : new UserRequests.Plan.Refuse("the cluster has users");
        node.users().ask(first, outcome -> {
            if (outcome instanceof UserRequests.Outcome.Made) {
                host.report(new UserEvent.Founded(declared.all().size()));
            }
            env.schedule(LOOK_NANOS, then);
        });
    }

    private void recover(Account user, Runnable done, Runnable again) {
        change(accounts -> accounts.with(user), outcome -> {
            if (outcome instanceof Outcome.Failed(Reply error)) {
                host.report(new UserEvent.NotRecovered(user.name(), error));
                env.schedule(RETRY_NANOS, again);
            } else {
                host.report(new UserEvent.Recovered(user.name()));
                done.run();
            }
        });
    }

    // ---- Changes ----

    /// @param then receives the outcome later, never from inside the call
    public void change(UnaryOperator<Accounts> edit, Consumer<Outcome> then) {
        var attempts = new Attempts(edit);
        node.users().ask(attempts, outcome -> then.accept(attempts.outcome(outcome)));
    }

    /// The plans for one edit, of which the last one counts.
    private final class Attempts implements UserRequests.Edit {
        private final UnaryOperator<Accounts> edit;
        private Accounts before = Accounts.OPEN;
        private @Nullable Reply refusal;

        Attempts(UnaryOperator<Accounts> edit) {
            this.edit = edit;
        }

        @Override
        public UserRequests.Plan plan(UserList users) {
            // The metadata may be newer than what was followed. Without users, this node's `default` is the first.
            StoredUsers base = users.version() == 0 ? host.present() : read(users);
            before = base.accounts();
            try {
                StoredUsers next = base.changedTo(edit.apply(before));
                boolean changesDefault = !next.accounts().defaultAccount().equals(before.defaultAccount());
                return new UserRequests.Plan.Make(textOf(users, next, _ -> env.random() >>> 1), changesDefault);
            } catch (Refusal refused) {
                refusal = refused.reply();
                return new UserRequests.Plan.Refuse("the edit is refused");
            }
        }

        Outcome outcome(UserRequests.Outcome outcome) {
            return switch (outcome) {
                case UserRequests.Outcome.Made(List<String> unaware) -> {
                    if (!unaware.isEmpty()) host.report(new UserEvent.Unconfirmed(unaware));
                    yield new Outcome.Done(before);
                }
                case UserRequests.Outcome.Refused(String reason) ->
                    new Outcome.Failed(refusal == null ? Reply.error("ERR " + reason) : refusal);
                case UserRequests.Outcome.Uncertain(String reason) ->
                    new Outcome.Failed(Reply.error("UNCERTAIN " + reason));
            };
        }
    }
}
