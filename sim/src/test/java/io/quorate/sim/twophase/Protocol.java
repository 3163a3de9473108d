package io.quorate.sim.twophase;

import static io.quorate.sim.twophase.Safeguard.ABORT_ENDS_ATTEMPT;
import static io.quorate.sim.twophase.Safeguard.ABORT_IS_CONFIRMED;
import static io.quorate.sim.twophase.Safeguard.ABORT_KNOWS_UNCOMMITTED_DECISION;
import static io.quorate.sim.twophase.Safeguard.DECIDED_IS_UNCERTAIN;
import static io.quorate.sim.twophase.Safeguard.DECIDE_AFTER_COMMITTED_INTENT;
import static io.quorate.sim.twophase.Safeguard.DECISION_STAYS;
import static io.quorate.sim.twophase.Safeguard.FINISH_AFTER_COMMITTED_DECISION;
import static io.quorate.sim.twophase.Safeguard.HOLD_IS_RESTORED;
import static io.quorate.sim.twophase.Safeguard.INTENT_STAYS;
import static io.quorate.sim.twophase.Safeguard.PREPARE_NEEDS_GRANT;
import static io.quorate.sim.twophase.Safeguard.READ_AWAITS_COMMIT;
import static io.quorate.sim.twophase.Safeguard.READ_CONFIRMS_GRANT;
import static io.quorate.sim.twophase.Safeguard.READ_CONFIRMS_LEADER;
import static io.quorate.sim.twophase.Safeguard.REPLY_AFTER_FINISH;
import static io.quorate.sim.twophase.Safeguard.RETRY_IS_RENAMED;

import io.quorate.sim.twophase.Leader.Entry;
import io.quorate.sim.twophase.Leader.Hold;
import io.quorate.sim.twophase.Leader.Kind;
import io.quorate.sim.twophase.Scope.Request;
import io.quorate.sim.twophase.World.Message;
import io.quorate.sim.twophase.World.MessageType;
import io.quorate.sim.twophase.World.Phase;
import io.quorate.sim.twophase.World.Run;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The steps of transactions over two partitions. The leader of one partition, the **home**, coordinates.
///
/// 1. **Hold.** Both leaders reserve their key in memory. The participant returns the value, and a grant.
/// 2. **Prepare.** The participant commits an intent with its write, if any.
/// 3. **Decide.** The home commits its own write together with the decision, and releases its key on appending.
/// 4. **Finish.** The participant applies the intent, and releases likewise. Then the client gets its reply.
///
/// A run without writes logs nothing: both leaders release, and confirm what they have shown. All holds are exclusive.
///
/// @param dropped the rules that are switched off
record Protocol(Scope scope, Set<Safeguard> dropped) {
    /// An attempt's name is its request's number times this, plus its own number.
    private static final int NAMES = 10;

    /// @param name describes the step in a counterexample
    record Step(String name, int subject, World next) {}

    private boolean holds(Safeguard rule) {
        return !dropped.contains(rule);
    }

    /// Every step that a state allows.
    List<Step> steps(World world) {
        List<Step> steps = new ArrayList<>();
        for (int index = 0; index < world.leaders().size(); index++) {
            addLogSteps(world, index, steps);
            addTimeOuts(world, index, steps);
            for (Message message : world.sent()) addDelivery(world, index, message, steps);
            for (int request = 0; request < world.runs().size(); request++) addBegin(world, index, request, steps);
        }
        for (int request = 0; request < world.runs().size(); request++) addProgress(world, request, steps);
        steps.replaceAll(step -> new Step(step.name(), step.subject(), withAnswers(step.next())));
        return steps;
    }

    // ---- Logs ----

    private void addLogSteps(World world, int index, List<Step> steps) {
        Leader leader = world.leaders().get(index);
        if (leader.isDeposed()) return;
        if (leader.committed() < leader.log().size()) {
            steps.add(new Step("an entry is committed by leader", index, world.with(index, leader.commitOne())));
        }
        if (world.leaders().size() == 2 + scope.failovers()) return;
        for (int length = leader.committed(); length <= leader.log().size(); length++) {
            Leader next = leader.successor(length);
            for (Entry intent : next.rows(Kind.INTENT)) {
                if (holds(HOLD_IS_RESTORED)) next = next.hold(intent.attempt(), 0);
            }
            World after =
                    world.with(index, leader.depose()).with(world.leaders().size(), next);
            String name = length < leader.log().size() ? "a failover cuts the log of leader" : "a failover deposes";
            steps.add(new Step(name, index, after));
        }
    }

    // ---- The coordinator ----

    private int nameOf(int request, Run run) {
        return request * NAMES + (holds(RETRY_IS_RENAMED) ? run.attemptCount() : 0);
    }

    private void addBegin(World world, int index, int number, List<Step> steps) {
        Leader home = world.leaders().get(index);
        Request request = scope.requests().get(number);
        Run before = world.runs().get(number);
        boolean mayBegin = before.phase() == Phase.NEW
                || before.phase() == Phase.FAILED && before.attemptCount() < scope.attempts();
        if (!mayBegin || home.partition() != request.home() || home.hold().isPresent()) return;
        int length = home.log().size();
        var run = new Run(Phase.HOLDING, index, before.attemptCount() + 1, length, List.of(home.value()));
        int name = nameOf(number, run);
        World next;
        if (request.crosses()) {
            next = world.with(index, home.hold(name, 0)).with(number, run).send(new Message(MessageType.HOLD, name));
        } else {
            next = request.writes()
                    ? decide(world, number, run, Kind.WRITE)
                    : world.with(number, run.in(Phase.CONFIRMING));
        }
        steps.add(new Step("an attempt begins for request", number, next));
    }

    private World decide(World world, int number, Run run, Kind kind) {
        int name = nameOf(number, run);
        List<Long> value = World.plus(run.read().getFirst(), (long) number);
        Leader home =
                world.leaders().get(run.leader()).append(kind, name, value).release(name);
        var decided = new Run(
                Phase.DECIDED, run.leader(), run.attemptCount(), home.log().size(), run.read());
        return world.with(run.leader(), home).with(number, decided);
    }

    private void addProgress(World world, int number, List<Step> steps) {
        Run run = world.runs().get(number);
        Leader home = world.leaders().get(run.leader());
        int name = nameOf(number, run);
        for (Message message : world.sent()) {
            if (run.phase() == Phase.HOLDING && message.type() == MessageType.GRANTED && message.attempt() == name) {
                steps.add(new Step("the command runs for request", number, runCommand(world, number, message)));
            }
        }
        if (run.phase() == Phase.PREPARING && world.has(MessageType.PREPARED, name)) {
            steps.add(new Step("the home decides request", number, decide(world, number, run, Kind.DECISION)));
        }
        if (mayAnswer(world, number)) {
            steps.add(new Step("the reply leaves for request", number, world.with(number, run.in(Phase.ANSWERED))));
        }
        boolean mayFail = run.phase() == Phase.HOLDING
                || run.phase() == Phase.PREPARING
                || run.phase() == Phase.CONFIRMING
                || run.phase() == Phase.DECIDED && !holds(DECIDED_IS_UNCERTAIN);
        if (mayFail) {
            var failed = new Run(Phase.FAILED, 0, run.attemptCount(), 0, List.of());
            World next = world.with(run.leader(), home.release(name)).with(number, failed);
            steps.add(new Step("the coordinator gives up request", number, next));
        }
    }

    private World runCommand(World world, int number, Message granted) {
        Request request = scope.requests().get(number);
        Run held = world.runs().get(number);
        List<List<Long>> read = World.plus(held.read(), granted.value());
        Phase phase = request.writes() ? Phase.PREPARING : Phase.CONFIRMING;
        World next = world.with(number, new Run(phase, held.leader(), held.attemptCount(), held.offset(), read));
        int name = granted.attempt();
        if (!request.writes()) {
            return next.with(held.leader(), world.leaders().get(held.leader()).release(name))
                    .send(new Message(MessageType.RELEASE, name, granted.grant(), List.of()));
        }
        boolean writesThere = request.shape() == Scope.Shape.WRITE_BOTH;
        List<Long> value = writesThere ? World.plus(granted.value(), (long) number) : granted.value();
        return next.send(new Message(MessageType.PREPARE, name, granted.grant(), value));
    }

    private boolean mayAnswer(World world, int number) {
        Run run = world.runs().get(number);
        Leader home = world.leaders().get(run.leader());
        boolean isAlone = !scope.requests().get(number).crosses();
        int name = nameOf(number, run);
        if (run.phase() == Phase.CONFIRMING) {
            return confirms(home, run.offset()) && (isAlone || world.has(MessageType.CONFIRMED, name));
        }
        return run.phase() == Phase.DECIDED
                && home.committed() >= run.offset()
                && (isAlone || world.has(MessageType.FINISHED, name) || !holds(REPLY_AFTER_FINISH));
    }

    private boolean confirms(Leader leader, int seen) {
        return (!leader.isDeposed() || !holds(READ_CONFIRMS_LEADER))
                && (leader.committed() >= seen || !holds(READ_AWAITS_COMMIT));
    }

    // ---- The participant ----

    private boolean isHome(Leader leader, int attempt) {
        return scope.requests().get(attempt / NAMES).home() == leader.partition();
    }

    private void addTimeOuts(World world, int index, List<Step> steps) {
        Leader leader = world.leaders().get(index);
        if (leader.hold().isEmpty()) return;
        int name = leader.hold().get().attempt();
        if (isHome(leader, name)) return;
        if (!leader.has(Kind.INTENT, name)) {
            steps.add(new Step("a hold times out at leader", index, world.with(index, leader.release(name))));
        } else if (!holds(INTENT_STAYS)) {
            Leader next = leader.append(Kind.ABORT, name, List.of()).release(name);
            steps.add(new Step("an intent times out at leader", index, world.with(index, next)));
        }
    }

    private void addDelivery(World world, int index, Message message, List<Step> steps) {
        Leader leader = world.leaders().get(index);
        World next = isHome(leader, message.attempt())
                ? atHome(world, index, message)
                : atParticipant(world, index, message);
        if (!next.equals(world)) steps.add(new Step(message.type() + " arrives at leader", index, next));
    }

    private World atHome(World world, int index, Message message) {
        Leader home = world.leaders().get(index);
        boolean mayForget = message.type() == (holds(DECISION_STAYS) ? MessageType.FINISHED : MessageType.COMMITTED);
        if (!mayForget || !home.has(Kind.DECISION, message.attempt())) return world;
        return world.with(index, home.append(Kind.FORGET, message.attempt(), List.of()));
    }

    private World atParticipant(World world, int index, Message message) {
        Leader leader = world.leaders().get(index);
        int name = message.attempt();
        boolean isPrepared = leader.has(Kind.INTENT, name);
        boolean isGranted = leader.hold()
                .filter(hold -> hold.attempt() == name && hold.grant() == message.grant())
                .isPresent();
        return switch (message.type()) {
            case HOLD -> {
                // One grant more than requests need lets a repeated HOLD get a second one.
                if (leader.hold().isPresent() || leader.grantCount() > remoteCount(leader)) yield world;
                int grant = index * NAMES + leader.grantCount() + 1;
                yield world.with(index, leader.hold(name, grant).countGrant())
                        .send(new Message(MessageType.GRANTED, name, grant, leader.value()));
            }
            case PREPARE -> {
                boolean mayPrepare = isGranted
                        || !holds(PREPARE_NEEDS_GRANT) && leader.hold().isEmpty();
                if (isPrepared || !mayPrepare) yield world;
                yield world.with(index, leader.hold(name, 0).append(Kind.INTENT, name, message.value()));
            }
            case COMMITTED, ABORTED -> {
                Kind kind = message.type() == MessageType.COMMITTED ? Kind.FINISH : Kind.ABORT;
                Leader next = leader;
                for (Entry intent : leader.rows(Kind.INTENT)) {
                    if (intent.attempt() == name)
                        next = leader.append(kind, name, intent.value()).release(name);
                }
                yield world.with(index, next);
            }
            case RELEASE -> {
                if (isGranted)
                    yield world.with(
                            index,
                            leader.release(name).confirmLater(leader.hold().orElseThrow()));
                boolean skipsCheck = !holds(READ_CONFIRMS_GRANT)
                        && confirms(leader, leader.log().size());
                yield skipsCheck ? world.send(new Message(MessageType.CONFIRMED, name)) : world;
            }
            case GRANTED, PREPARED, ASK, FINISHED, CONFIRMED -> world;
        };
    }

    /// Number of attempts that may ask a leader for a hold.
    private long remoteCount(Leader leader) {
        return scope.requests().stream()
                        .filter(request -> request.crosses() && request.home() != leader.partition())
                        .count()
                * scope.attempts();
    }

    // ---- Answers that change no leader ----

    /// Sends at once all that a leader may send without changing its own state: more messages only allow more steps.
    /// Drops the answers that their coordinator no longer awaits.
    private World withAnswers(World world) {
        World next = world;
        for (int count = -1; count < next.sent().size(); ) {
            count = next.sent().size();
            for (int index = 0; index < world.leaders().size(); index++) next = answersOf(next, index);
        }
        if (!holds(RETRY_IS_RENAMED)) return next;
        Set<Message> awaited = new LinkedHashSet<>(next.sent());
        awaited.removeIf(message -> !isAwaited(world, message));
        return new World(next.leaders(), next.runs(), awaited, next.events());
    }

    private boolean isAwaited(World world, Message message) {
        int number = message.attempt() / NAMES;
        Run run = world.runs().get(number);
        boolean isCurrent = nameOf(number, run) == message.attempt();
        return switch (message.type()) {
            case GRANTED -> isCurrent && run.phase() == Phase.HOLDING;
            case PREPARED -> isCurrent && run.phase() == Phase.PREPARING;
            case CONFIRMED -> isCurrent && run.phase() == Phase.CONFIRMING;
            default -> true;
        };
    }

    private World answersOf(World world, int index) {
        Leader leader = world.leaders().get(index);
        int length = leader.log().size();
        World next = world;
        for (Entry intent : leader.rows(Kind.INTENT)) {
            next = next.send(new Message(MessageType.ASK, intent.attempt()));
            if (leader.has(Kind.INTENT, intent.attempt(), leader.committed())
                    || !holds(DECIDE_AFTER_COMMITTED_INTENT)) {
                next = next.send(new Message(MessageType.PREPARED, intent.attempt()));
            }
        }
        for (Entry decision :
                leader.rows(Kind.DECISION, holds(FINISH_AFTER_COMMITTED_DECISION) ? leader.committed() : length)) {
            next = next.send(new Message(MessageType.COMMITTED, decision.attempt()));
        }
        for (Hold hold : leader.released()) {
            if (confirms(leader, hold.seen())) next = next.send(new Message(MessageType.CONFIRMED, hold.attempt()));
        }
        for (Message message : world.sent()) {
            int name = message.attempt();
            if (message.type() == MessageType.ASK && isHome(leader, name) && isAborted(world, index, name)) {
                next = next.send(new Message(MessageType.ABORTED, name));
            }
            boolean isGone = !leader.isDeposed() && !leader.has(Kind.INTENT, name, leader.committed());
            if (message.type() == MessageType.COMMITTED && !isHome(leader, name) && isGone) {
                next = next.send(new Message(MessageType.FINISHED, name));
            }
        }
        return next;
    }

    private boolean isAborted(World world, int index, int name) {
        Leader home = world.leaders().get(index);
        Run run = world.runs().get(name / NAMES);
        boolean isRunning = run.leader() == index
                && nameOf(name / NAMES, run) == name
                && (run.phase() == Phase.HOLDING || run.phase() == Phase.PREPARING);
        int known = holds(ABORT_KNOWS_UNCOMMITTED_DECISION) ? home.log().size() : home.committed();
        return !home.has(Kind.DECISION, name, known)
                && (!isRunning || !holds(ABORT_ENDS_ATTEMPT))
                && (!home.isDeposed() || !holds(ABORT_IS_CONFIRMED));
    }
}
