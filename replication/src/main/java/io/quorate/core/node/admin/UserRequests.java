package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Clients' changes of the cluster's users: see [EditQueue].
public final class UserRequests {
    /// Longest wait for a node without which a change cannot begin. One that has just started is heard sooner.
    private static final long ABSENCE_NANOS = 2_000_000_000L;

    /// Longest wait for the confirmation of a node that is not heard: it may have started a moment ago.
    private static final long UNHEARD_NANOS = 1_000_000_000L;

    /// A change of users, as a function of the present ones. It may be computed several times.
    @FunctionalInterface
    public interface Edit {
        Plan plan(UserList users);
    }

    /// Result of an [Edit].
    public sealed interface Plan {
        /// All users after the change.
        ///
        /// @param changesDefault whether a node that knows of no users would take a login that `default` loses
        /// @param wish identifies the change in [UserList#wishes]; empty for a random one, from 0 on
        record Make(SortedMap<String, String> rulesByName, boolean changesDefault, OptionalLong wish) implements Plan {
            public Make(SortedMap<String, String> rulesByName, boolean changesDefault) {
                this(rulesByName, changesDefault, OptionalLong.empty());
            }
        }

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

    private final NodeId self;
    private final Supplier<Metadata> metadata;
    private final MetadataReach reach;
    private final Predicate<NodeId> isHeard;
    private final Consumer<Change> proposer;
    private final RandomGenerator random;
    private final NodeEnv env;
    private final EditQueue<Outcome> queue;

    /// @param metadata the newest metadata that this node knows
    /// @param isHeard whether another node's heartbeats arrive here directly
    /// @param proposer proposes a change to the leader of `system`
    public UserRequests(
            NodeId self,
            Supplier<Metadata> metadata,
            MetadataReach reach,
            Predicate<NodeId> isHeard,
            Consumer<Change> proposer,
            RandomGenerator random,
            NodeEnv env,
            Rules rules) {
        this.self = self;
        this.metadata = metadata;
        this.reach = reach;
        this.isHeard = isHeard;
        this.proposer = proposer;
        this.random = random;
        this.env = env;
        queue = new EditQueue<>(metadata, Metadata::users, reach, env, rules);
    }

    /// Asks for a change of the users.
    ///
    /// @param then receives the outcome later, never from inside the call
    public void ask(Edit edit, Consumer<Outcome> then) {
        queue.add(
                new Steps(edit),
                new Outcome.Refused(EditQueue.WAITING_MAX + " changes of users are waiting: try again later"),
                then);
    }

    public EditQueue<Outcome> queue() {
        return queue;
    }

    private final class Steps implements EditQueue.Steps<Outcome> {
        private final Edit edit;
        /// True if all members have to confirm the change, not only those that are heard.
        private boolean needsAll;

        private final long askedNanos = env.monotonicNanos();

        Steps(Edit edit) {
            this.edit = edit;
        }

        @Override
        public @Nullable Outcome pursue(EditQueue.Progress it, Metadata now) {
            if (env.monotonicNanos() - it.askedNanos > EditQueue.PATIENCE_NANOS) return late(it);
            if (it.proposal == null) return begin(it, now);
            proposer.accept(it.proposal.change());
            return null;
        }

        private @Nullable Outcome begin(EditQueue.Progress it, Metadata now) {
            if (now.index() == 0) return null;
            return switch (edit.plan(now.users())) {
                case Plan.Refuse(String reason) -> new Outcome.Refused(reason);
                case Plan.Make make -> propose(it, make, now);
            };
        }

        private @Nullable Outcome propose(EditQueue.Progress it, Plan.Make make, Metadata now) {
            String excess = UserList.excess(make.rulesByName()).orElse(null);
            if (excess != null) return new Outcome.Refused(excess);
            boolean areAllInReach = unheard().isEmpty();
            // A node that has never heard of users may go by its own settings when it starts, even without a majority.
            needsAll = make.changesDefault() && !now.users().isKnownToAll();
            if (areAllInReach && !now.users().isKnownToAll() && !absent().isEmpty()) {
                reach.ask(now.index());
                if (env.monotonicNanos() < it.askedNanos + ABSENCE_NANOS) return null;
                areAllInReach = false;
            }
            if (needsAll && !areAllInReach) return absence(it);
            SortedMap<String, String> before = now.users().rules();
            SortedMap<String, String> written = new TreeMap<>(make.rulesByName());
            written.entrySet().removeIf(user -> user.getValue().equals(before.get(user.getKey())));
            before.keySet().removeAll(make.rulesByName().keySet());
            // Even a change that changes nothing is decided: the users that this node knows may be outdated.
            var change = new Change.UsersChanged(
                    now.users().version(),
                    written,
                    List.copyOf(before.keySet()),
                    areAllInReach,
                    make.wish().orElseGet(() -> random.nextLong() & Long.MAX_VALUE));
            it.proposal = new EditQueue.Proposal(change, change.version(), change.wish());
            proposer.accept(change);
            return null;
        }

        @Override
        public boolean awaitsUnheard(long index) {
            return (needsAll || env.monotonicNanos() - askedNanos < UNHEARD_NANOS)
                    && !unaware(index).isEmpty();
        }

        @Override
        public Outcome made(long index) {
            // Another shard of this node may be stuck.
            List<String> behind = members(node -> !reach.hasReached(node, index));
            if (!needsAll || unaware(index).isEmpty()) return new Outcome.Made(behind);
            return new Outcome.Uncertain("the change is made, but " + String.join(", ", unaware(index))
                    + " may go by its own settings until in reach of a majority again");
        }

        @Override
        public Outcome unknown() {
            return new Outcome.Uncertain("this node has missed many changes of users, and cannot tell whether"
                    + " this one was among them (see ACL LIST)");
        }
    }

    private static Outcome late(EditQueue.Progress it) {
        String within = " within " + EditQueue.PATIENCE_NANOS / 1_000_000_000 + " s";
        if (it.proposal != null) {
            return new Outcome.Uncertain("the cluster has not made this change of users" + within
                    + ", and may still do so (check that a majority of its nodes is up)");
        }
        return new Outcome.Refused(
                "this change of users could not begin" + within + " (check that a majority of the nodes is up)");
    }

    private @Nullable Outcome absence(EditQueue.Progress it) {
        if (env.monotonicNanos() < it.askedNanos + ABSENCE_NANOS) return null;
        return new Outcome.Refused("this change needs all nodes, because some may not know yet that the cluster has"
                + " users: start or remove " + String.join(", ", unheard().isEmpty() ? absent() : unheard()));
    }

    /// The members that have never answered this process. A node that has just started takes even those for heard.
    private List<String> absent() {
        return unaware(1);
    }

    private List<String> unheard() {
        return others(node -> !isHeard.test(node));
    }

    private List<String> unaware(long index) {
        return others(node -> !reach.hasReached(node, index));
    }

    /// Names of some of the other members.
    private List<String> others(Predicate<NodeId> which) {
        return members(node -> !node.equals(self) && which.test(node));
    }

    private List<String> members(Predicate<NodeId> which) {
        return metadata.get().members().byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED) && which.test(member.id()))
                .map(member -> member.description().name())
                .toList();
    }
}
