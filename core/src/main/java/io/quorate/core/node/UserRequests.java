package io.quorate.core.node;

import io.quorate.core.control.Change;
import io.quorate.core.control.Member;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.UserList;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Clients' changes of the cluster's users, one after another.
///
/// A change is computed from the users that this node knows, and proposed until they have another version. If that
/// version is another node's, the change is computed again. The client gets its reply once every node that is heard has
/// the new users, because it may log in at any of them next.
public final class UserRequests {
    /// Most changes that wait at the same time: far more than people and their scripts make.
    private static final int WAITING_MAX = 1_024;

    /// Long enough for several elections of a leader of `system`.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// Longest wait for a node without which a change cannot begin. One that has just started is heard sooner.
    private static final long ABSENCE_NANOS = 2_000_000_000L;

    /// Longest wait for the other nodes after a change is made. A node that stops is not heard well before.
    private static final long REACH_NANOS = 5_000_000_000L;

    /// A change of users, as a function of the present ones. It may be computed several times.
    @FunctionalInterface
    public interface Edit {
        Plan plan(UserList users);
    }

    /// Result of an [Edit].
    public sealed interface Plan {
        /// All users after the change.
        ///
        /// @param changesDefault whether the user `default` is another than before
        record Make(SortedMap<String, String> rulesByName, boolean changesDefault) implements Plan {}

        record Refuse(String reason) implements Plan {}
    }

    /// Outcome of a request.
    public sealed interface Outcome {
        /// The last plan is committed.
        ///
        /// @param unaware names of the nodes that have not confirmed it: they learn it when they are in reach
        record Made(List<String> unaware) implements Outcome {}

        /// Nothing was changed.
        record Refused(String reason) implements Outcome {}

        /// The change may be in effect, now or later.
        record Uncertain(String reason) implements Outcome {}
    }

    private static final class Waiting {
        final Edit edit;
        final Consumer<Outcome> then;
        long untilNanos;
        /// The change that is proposed; null if none may still be made.
        Change.@Nullable UsersChanged proposed;
        /// True if all members have to confirm the change, not only those that are heard.
        boolean needsAll;
        /// Index of metadata that shows the change; 0 before it is made.
        long madeIndex;

        Waiting(Edit edit, Consumer<Outcome> then, long untilNanos) {
            this.edit = edit;
            this.then = then;
            this.untilNanos = untilNanos;
        }
    }

    private final NodeId self;
    private final Supplier<Metadata> metadata;
    private final MetadataReach reach;
    private final Predicate<NodeId> isHeard;
    private final Consumer<Change> proposer;
    private final RandomGenerator random;
    private final NodeEnv env;
    /// Only the first is under way.
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /// @param metadata the newest metadata that this node knows
    /// @param isHeard whether another node's heartbeats arrive here directly
    /// @param proposer proposes a change to the leader of `system`
    UserRequests(
            NodeId self,
            Supplier<Metadata> metadata,
            MetadataReach reach,
            Predicate<NodeId> isHeard,
            Consumer<Change> proposer,
            RandomGenerator random,
            NodeEnv env) {
        this.self = self;
        this.metadata = metadata;
        this.reach = reach;
        this.isHeard = isHeard;
        this.proposer = proposer;
        this.random = random;
        this.env = env;
    }

    /// Asks for a change of the users.
    ///
    /// @param then receives the outcome later, never from inside the call
    public void ask(Edit edit, Consumer<Outcome> then) {
        if (waiting.size() >= WAITING_MAX) {
            tell(then, new Outcome.Refused(WAITING_MAX + " changes of users are waiting: try again later"));
            return;
        }
        waiting.add(new Waiting(edit, then, env.monotonicNanos() + PATIENCE_NANOS));
        if (waiting.size() == 1) advance();
    }

    /// Takes the next step. Called at each tick, and when the metadata has changed.
    void advance() {
        for (Waiting first; (first = waiting.peek()) != null; waiting.remove()) {
            Outcome outcome = step(first);
            if (outcome == null) return;
            tell(first.then, outcome);
        }
    }

    /// Learns that another node has confirmed some metadata.
    void confirmed() {
        Waiting first = waiting.peek();
        if (first != null && first.madeIndex > 0 && isSpread(first)) advance();
    }

    /// @return null while the request goes on
    private @Nullable Outcome step(Waiting it) {
        Metadata now = metadata.get();
        Change.UsersChanged proposed = it.proposed;
        if (proposed != null && proposed.version() < now.users().version()) {
            it.proposed = null;
            OptionalLong wish = now.users().wishOf(proposed.version() + 1);
            if (wish.isEmpty()) {
                return new Outcome.Uncertain("this node has missed many changes of users, and cannot tell whether"
                        + " this one was among them (see ACL LIST)");
            }
            if (wish.getAsLong() == proposed.wish()) {
                it.madeIndex = now.index();
                it.untilNanos = env.monotonicNanos() + REACH_NANOS;
            }
        }
        boolean isLate = env.monotonicNanos() > it.untilNanos;
        if (it.madeIndex > 0) return spread(it, isLate);
        if (isLate) return late(it);
        if (it.proposed == null) return begin(it, now);
        proposer.accept(it.proposed);
        return null;
    }

    private @Nullable Outcome begin(Waiting it, Metadata now) {
        if (now.index() == 0) return null;
        if (now.members().level() < FeatureLevel.USERS) {
            return new Outcome.Refused("users need level " + FeatureLevel.USERS + ", and a node knows only level "
                    + now.members().level() + ": upgrade all nodes first");
        }
        return switch (it.edit.plan(now.users())) {
            case Plan.Refuse(String reason) -> new Outcome.Refused(reason);
            case Plan.Make make -> propose(it, make, now);
        };
    }

    private @Nullable Outcome propose(Waiting it, Plan.Make make, Metadata now) {
        String excess = UserList.excess(make.rulesByName()).orElse(null);
        if (excess != null) return new Outcome.Refused(excess);
        boolean areAllInReach = unheard().isEmpty();
        if (now.level() < FeatureLevel.USERS) {
            if (!areAllInReach) return absence(it);
            proposer.accept(new Change.Raised(FeatureLevel.USERS));
            return null;
        }
        // A node that has never heard of users goes by its own password when it starts, even without a majority.
        it.needsAll = make.changesDefault() && !now.users().isKnownToAll();
        if (it.needsAll && !areAllInReach) return absence(it);
        SortedMap<String, String> before = now.users().rules();
        SortedMap<String, String> written = new TreeMap<>(make.rulesByName());
        written.entrySet().removeIf(user -> user.getValue().equals(before.get(user.getKey())));
        before.keySet().removeAll(make.rulesByName().keySet());
        // Even a change that changes nothing is decided: the users that this node knows may be outdated.
        var change = new Change.UsersChanged(
                now.users().version(), written, List.copyOf(before.keySet()), areAllInReach, random.nextLong());
        if (now.apply(change, Rules.ALL) instanceof Metadata.Outcome.Refused(String reason)) {
            return new Outcome.Refused(reason);
        }
        it.proposed = change;
        proposer.accept(change);
        return null;
    }

    private Outcome late(Waiting it) {
        String within = " within " + PATIENCE_NANOS / 1_000_000_000 + " s";
        if (it.proposed != null) {
            return new Outcome.Uncertain("the cluster has not made this change of users" + within
                    + ", and may still do so (check that a majority of its nodes is up)");
        }
        return new Outcome.Refused(
                "this change of users could not begin" + within + " (check that a majority of the nodes is up)");
    }

    private @Nullable Outcome absence(Waiting it) {
        if (env.monotonicNanos() < it.untilNanos - PATIENCE_NANOS + ABSENCE_NANOS) return null;
        return new Outcome.Refused("this change needs all nodes, because some may not know yet that the cluster has"
                + " users: start or remove " + String.join(", ", unheard()));
    }

    private List<String> unheard() {
        return others(node -> !isHeard.test(node));
    }

    private @Nullable Outcome spread(Waiting it, boolean isLate) {
        if (!isLate && !isSpread(it)) {
            reach.ask(it.madeIndex);
            return null;
        }
        List<String> unaware = unaware(it);
        if (unaware.isEmpty() || !it.needsAll) return new Outcome.Made(unaware);
        return new Outcome.Uncertain("the change is made, but " + String.join(", ", unaware)
                + " may go by requirepass until in reach of a majority again");
    }

    private boolean isSpread(Waiting it) {
        return it.needsAll ? unaware(it).isEmpty() : reach.missing(it.madeIndex).isEmpty();
    }

    private List<String> unaware(Waiting it) {
        return others(node -> !reach.hasReached(node, it.madeIndex));
    }

    /// Names of some of the other members.
    private List<String> others(Predicate<NodeId> which) {
        return metadata.get().members().byId().values().stream()
                .filter(member ->
                        !member.is(Member.State.REMOVED) && !member.id().equals(self))
                .filter(member -> which.test(member.id()))
                .map(member -> member.description().name())
                .toList();
    }

    private void tell(Consumer<Outcome> then, Outcome outcome) {
        env.schedule(0, () -> then.accept(outcome));
    }
}
