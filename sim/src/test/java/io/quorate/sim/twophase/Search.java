package io.quorate.sim.twophase;

import io.quorate.sim.twophase.Leader.Kind;
import io.quorate.sim.twophase.Protocol.Step;
import io.quorate.sim.twophase.Scope.Request;
import io.quorate.sim.twophase.World.Phase;
import io.quorate.sim.twophase.World.Run;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.serializability.Access;
import io.quorate.verify.serializability.Anomaly;
import io.quorate.verify.serializability.StrictSerializability;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A breadth-first search through all states of a [Protocol], which finds harm by a shortest way.
///
/// In every state the history must be strictly serializable, and each acknowledged write must be committed in all of
/// its partitions. A state without a further step must have no hold, intent or decision left.
final class Search {
    /// Without a rule, a repeated message may make logs grow for ever.
    private static final int STATES_MAX = 300_000;

    /// The way to a state.
    private record Way(@Nullable Way before, String name, int subject) {
        @Override
        public String toString() {
            return before == null ? "" : before + "\n" + name + " " + subject;
        }
    }

    private final Protocol protocol;
    private final Map<World, Way> ways = new LinkedHashMap<>();
    private int answeredCount;

    Search(Protocol protocol) {
        this.protocol = protocol;
    }

    /// Searches until harm is found, or every state is seen.
    ///
    /// @return the harm, and the steps that lead to it
    Optional<String> harm() {
        World first = World.first(protocol.scope().requests().size());
        ways.put(first, new Way(null, "", 0));
        Queue<World> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            if (ways.size() > STATES_MAX) throw new IllegalStateException("too many states: " + protocol);
            World world = open.remove();
            Way way = ways.get(world);
            List<Step> steps = protocol.steps(world);
            Optional<String> harm = anomaly(world)
                    .map(Anomaly::toString)
                    .or(() -> uncommitted(world))
                    .or(() -> steps.isEmpty() ? leftOver(world) : Optional.empty());
            if (harm.isPresent()) return Optional.of(harm.get() + way);
            if (world.runs().stream().allMatch(run -> run.phase() == Phase.ANSWERED)) answeredCount++;
            for (Step step : steps) {
                if (ways.putIfAbsent(step.next(), new Way(way, step.name(), step.subject())) == null) {
                    open.add(step.next());
                }
            }
        }
        return Optional.empty();
    }

    /// Number of states in which every request has succeeded.
    int answeredCount() {
        return answeredCount;
    }

    /// Checks the history. Where nothing is under way in the logs, a last read of both keys is added.
    private Optional<Anomaly> anomaly(World world) {
        var history = new History<List<Access>, List<List<Long>>>();
        Map<Integer, Invocation<List<Access>>> calls = new TreeMap<>();
        for (int number : world.events()) {
            Run run = world.runs().get(number);
            Invocation<List<Access>> call = calls.get(number);
            if (call != null) {
                history.complete(call, run.read());
                continue;
            }
            call = history.invoke(number, "", accesses(number));
            calls.put(number, call);
            if (run.phase() == Phase.FAILED) history.fail(call);
        }
        List<Leader> leaders = List.of(world.leaderOf(0), world.leaderOf(1));
        if (leaders.stream()
                .allMatch(it -> it.committed() == it.log().size()
                        && it.rows(Kind.INTENT).isEmpty())) {
            List<Access> both = List.of(new Access.Read("p0"), new Access.Read("p1"));
            history.complete(
                    history.invoke(-1, "", both),
                    leaders.stream().map(Leader::value).toList());
        }
        return StrictSerializability.check(history);
    }

    private List<Access> accesses(int number) {
        Request request = protocol.scope().requests().get(number);
        String home = "p" + request.home();
        String other = "p" + (1 - request.home());
        List<Access> accesses = new ArrayList<>(List.of(new Access.Read(home)));
        if (request.crosses()) accesses.add(new Access.Read(other));
        if (request.writes()) accesses.add(new Access.Append(home, number));
        if (request.shape() == Scope.Shape.WRITE_BOTH) accesses.add(new Access.Append(other, number));
        return accesses;
    }

    /// Causal and bulk reads ignore holds, and see only committed writes.
    private Optional<String> uncommitted(World world) {
        for (int number = 0; number < world.runs().size(); number++) {
            if (world.runs().get(number).phase() != Phase.ANSWERED) continue;
            for (Access access : accesses(number)) {
                Leader leader = world.leaderOf(access.key().equals("p0") ? 0 : 1);
                if (access instanceof Access.Append(String key, long element)
                        && !leader.valueAt(leader.committed()).contains(element)) {
                    return Optional.of("LOST: the committed " + key + " lacks the acknowledged " + element);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> leftOver(World world) {
        return world.leaders().stream()
                .filter(leader -> !leader.isDeposed())
                .filter(leader -> leader.hold().isPresent()
                        || !leader.rows(Kind.INTENT).isEmpty()
                        || !leader.rows(Kind.DECISION).isEmpty())
                .map(leader -> "STUCK: " + leader)
                .findFirst();
    }
}
