package io.quorate.core.users;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.node.Node;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.shard.env.ShardEnv;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Follows the users in a cluster's metadata, and has the control plane change them. On the shard's thread.
public final class ClusterUsers {
    /// The keeper of a node's copy of the users.
    public interface Host {
        /// True if an earlier process of this node has called [#markUsers].
        boolean hadUsers();

        /// True if the node's settings have a password or users. The cluster may have replaced them while the node was
        /// down, so it asks a majority at its start.
        default boolean isGuarded() {
            return false;
        }

        /// False while the node starts, and has yet to learn the users or to apply its settings.
        default boolean takesLogins() {
            return true;
        }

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
        /// @param unaware names of the nodes that have not confirmed the change
        record Done(Accounts before, List<String> unaware) implements Outcome {}

        record Failed(Reply error) implements Outcome {}
    }

    /// The first users of a new cluster.
    ///
    /// @param mark see [#insist]
    public record First(Accounts users, long mark) {}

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
    private @Nullable Runnable whenUpgraded;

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

    /// The number of changes of the users.
    public long version() {
        return node.metadata().users().version();
    }

    /// True if a change after a version has carried a mark. Only the newest changes are remembered.
    public boolean hasTaken(long mark, long sinceVersion) {
        return lastTaken(wish -> wish == mark, sinceVersion).isPresent();
    }

    /// The version that the newest change with such a mark has made; empty as [#hasTaken] is false.
    public OptionalLong lastTaken(LongPredicate isMark, long sinceVersion) {
        long version = version();
        for (long wish : node.metadata().users().wishes().reversed()) {
            if (version <= sinceVersion) break;
            if (isMark.test(wish)) return OptionalLong.of(version);
            version--;
        }
        return OptionalLong.empty();
    }

    /// Runs a task on the shard's thread after a while.
    public void later(long delayNanos, Runnable task) {
        env.schedule(delayNanos, task);
    }

    /// True if the cluster's first users are known to have come from other settings than those of a mark.
    public boolean beganWithout(long mark) {
        OptionalLong first = node.metadata().users().wishAfter(0);
        return first.isPresent() && first.getAsLong() != mark;
    }

    /// True if all members run a program whose nodes [are guarded][Host#isGuarded] by their passwords.
    public boolean isUpgraded() {
        return node.metadata().runsCurrent();
    }

    /// Runs a task once the cluster [is upgraded][#isUpgraded].
    public void whenUpgraded(Runnable task) {
        if (isUpgraded()) task.run();
        else whenUpgraded = task;
    }

    /// Takes the users of the newest metadata.
    public void follow(UserList users) {
        if (whenUpgraded != null && isUpgraded()) {
            env.schedule(0, whenUpgraded);
            whenUpgraded = null;
        }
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
        return ListedUsers.changed(before, next, newId);
    }

    // ---- The start ----

    /// Runs a task once the node knows its cluster's users.
    ///
    /// @param first the node's own users, for a new cluster that waits for them
    public void whenReady(Optional<First> first, Runnable then) {
        Runnable again = () -> whenReady(first, then);
        if (followed.isUsed() && followed.version() == 0 && first.isPresent()) {
            found(first.get(), again);
        } else if (!node.knowsUsers(hadUsers || host.isGuarded()) || hadUsers && !hasUsers()) {
            env.schedule(LOOK_NANOS, again);
        } else {
            isReady = true;
            then.run();
        }
    }

    /// Gives a new cluster its first users, unless another founder is faster.
    private void found(First first, Runnable then) {
        UserRequests.Edit edit = users -> users.version() == 0
                ? new UserRequests.Plan.Make(
                        textOf(users, StoredUsers.of(first.users()), Account::id), true, OptionalLong.of(first.mark()))
                : new UserRequests.Plan.Refuse("the cluster has users");
        node.users().ask(edit, outcome -> {
            if (outcome instanceof UserRequests.Outcome.Made) {
                host.report(new UserEvent.Founded(first.users().all().size()));
            }
            env.schedule(LOOK_NANOS, then);
        });
    }

    /// Makes a change that the node's settings ask for, and repeats it until it is made.
    ///
    /// @param edit must change nothing when it is applied a second time
    /// @param mark stands for the settings: see [#hasTaken]
    public void insist(UnaryOperator<Accounts> edit, long mark, Runnable done) {
        insist(edit, mark, _ -> false, done);
    }

    /// As [#insist(UnaryOperator, long, Runnable)], with a way out.
    ///
    /// @param givesUp is asked after each failed attempt, with their number
    public void insist(UnaryOperator<Accounts> edit, long mark, IntPredicate givesUp, Runnable done) {
        change(edit, OptionalLong.of(mark), outcome -> {
            if (outcome instanceof Outcome.Failed(Reply error)) host.report(new UserEvent.NotApplied(error));
            if (outcome instanceof Outcome.Done || givesUp.test(1)) done.run();
            else env.schedule(RETRY_NANOS, () -> insist(edit, mark, failures -> givesUp.test(failures + 1), done));
        });
    }

    // ---- Changes ----

    /// @param then receives the outcome later, never from inside the call
    public void change(UnaryOperator<Accounts> edit, Consumer<Outcome> then) {
        change(edit, OptionalLong.empty(), then);
    }

    /// As [#change(UnaryOperator, Consumer)], with the [mark][#hasTaken] of the settings that the change applies.
    public void change(UnaryOperator<Accounts> edit, OptionalLong mark, Consumer<Outcome> then) {
        var attempts = new Attempts(edit, mark);
        node.users().ask(attempts, outcome -> then.accept(attempts.outcome(outcome)));
    }

    /// The plans for one edit, of which the last one counts.
    private final class Attempts implements UserRequests.Edit {
        private final UnaryOperator<Accounts> edit;
        private final OptionalLong mark;
        private Accounts before = Accounts.OPEN;
        private @Nullable Reply refusal;

        Attempts(UnaryOperator<Accounts> edit, OptionalLong mark) {
            this.edit = edit;
            this.mark = mark;
        }

        @Override
        public UserRequests.Plan plan(UserList users) {
            // The metadata may be newer than what was followed. Without users, this node's `default` is the first.
            StoredUsers base = users.version() == 0 ? host.present() : read(users);
            before = base.accounts();
            try {
                StoredUsers next = base.changedTo(edit.apply(before));
                boolean changesDefault = !next.accounts().defaultAccount().equals(before.defaultAccount());
                // Nodes with a password ask a majority before they take it, unless their program is older.
                boolean areGuarded = !before.isOpen() && isUpgraded();
                // Until the first change a password is this node's own: the settings of the others may have none.
                boolean sharesPassword = users.version() == 0 && !before.isOpen();
                return new UserRequests.Plan.Make(
                        textOf(users, next, _ -> env.random() >>> 1),
                        sharesPassword || changesDefault && !areGuarded,
                        mark);
            } catch (Refusal refused) {
                refusal = refused.reply();
                return new UserRequests.Plan.Refuse("the edit is refused");
            }
        }

        Outcome outcome(UserRequests.Outcome outcome) {
            return switch (outcome) {
                case UserRequests.Outcome.Made(List<String> unaware) -> {
                    if (!unaware.isEmpty()) host.report(new UserEvent.Unconfirmed(unaware));
                    yield new Outcome.Done(before, unaware);
                }
                case UserRequests.Outcome.Refused(String reason) ->
                    new Outcome.Failed(refusal == null ? Reply.error("ERR " + reason) : refusal);
                case UserRequests.Outcome.Uncertain(String reason) ->
                    new Outcome.Failed(Reply.error("UNCERTAIN " + reason));
            };
        }
    }
}
