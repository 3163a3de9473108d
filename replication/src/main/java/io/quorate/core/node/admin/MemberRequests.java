package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.control.placement.Rearrangement.Answer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.NodeEnv;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Clients' requests about the cluster's members, until the metadata shows that they have begun.
///
/// A change that has begun is completed by whichever node leads `system`, so no client waits for its end.
public final class MemberRequests {
    /// Most requests that wait at the same time: they are made by people.
    private static final int WAITING_MAX = 64;
    /// Long enough for several elections of a leader of `system`.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// Outcome of a request.
    public sealed interface Outcome {
        /// The change is under way, or was already.
        record Begun(String words) implements Outcome {}

        /// Nothing was changed.
        record Refused(String reason) implements Outcome {}

        /// The change may still begin.
        record Uncertain(String reason) implements Outcome {}
    }

    private record Waiting(Rearrangement wish, String words, Consumer<Outcome> then, long untilNanos) {}

    private final Supplier<Metadata> metadata;
    private final Predicate<NodeId> isAlive;
    private final Consumer<Change> proposer;
    private final NodeEnv env;
    private final List<Waiting> waiting = new ArrayList<>();

    /// @param metadata the newest metadata that this node knows
    /// @param isAlive whether this node considers a node, which may be itself, alive
    /// @param proposer proposes a change to the leader of `system`
    public MemberRequests(
            Supplier<Metadata> metadata, Predicate<NodeId> isAlive, Consumer<Change> proposer, NodeEnv env) {
        this.metadata = metadata;
        this.isAlive = isAlive;
        this.proposer = proposer;
        this.env = env;
    }

    /// Asks for a change of the members.
    ///
    /// @param then receives the outcome later, never from inside the call
    public void ask(Rearrangement wish, Consumer<Outcome> then) {
        switch (wish.judge(metadata.get(), isAlive)) {
            case Answer.Begun(String words) -> end(then, new Outcome.Begun(words));
            case Answer.Refused(String reason) -> end(then, new Outcome.Refused(reason));
            case Answer.Make(Change change, String words) -> {
                if (waiting.size() >= WAITING_MAX) {
                    end(then, new Outcome.Refused(WAITING_MAX + " such requests are waiting: try again later"));
                    return;
                }
                waiting.add(new Waiting(wish, words, then, env.monotonicNanos() + PATIENCE_NANOS));
                proposer.accept(change);
            }
        }
    }

    /// Ends the requests that the new metadata decides.
    public void changed() {
        for (Waiting each : List.copyOf(waiting)) {
            switch (each.wish().judge(metadata.get(), isAlive)) {
                case Answer.Begun _ -> end(each, new Outcome.Begun(each.words()));
                case Answer.Refused(String reason) -> end(each, abandoned(each.wish(), reason));
                case Answer.Make _ -> {}
            }
        }
    }

    /// The outcome of a request that is no longer allowed. Its proposal is under way, and the controller does not ask
    /// which nodes answer. So only a refusal that holds with all nodes alive is final, and none of a forced
    /// removal.
    private Outcome abandoned(Rearrangement wish, String reason) {
        boolean isFinal = !(wish instanceof Rearrangement.GiveUp)
                && wish.judge(metadata.get(), _ -> true) instanceof Answer.Refused;
        return isFinal
                ? new Outcome.Refused(reason)
                : new Outcome.Uncertain("this change was proposed and may still take effect, but now " + reason);
    }

    /// Proposes changes again that have not begun, and gives up requests whose time is up.
    public void tick() {
        for (Waiting each : List.copyOf(waiting)) {
            if (env.monotonicNanos() > each.untilNanos()) {
                end(
                        each,
                        new Outcome.Uncertain(
                                "the cluster has not begun this change within " + PATIENCE_NANOS / 1_000_000_000
                                        + " s, and may still do so (check that a majority of its nodes is up; if that is lost for good, see `quorate recover`)"));
            } else if (each.wish().judge(metadata.get(), isAlive) instanceof Answer.Make make) {
                proposer.accept(make.change());
            }
        }
    }

    private void end(Waiting ended, Outcome outcome) {
        waiting.remove(ended);
        end(ended.then(), outcome);
    }

    private void end(Consumer<Outcome> then, Outcome outcome) {
        env.schedule(0, () -> then.accept(outcome));
    }
}
