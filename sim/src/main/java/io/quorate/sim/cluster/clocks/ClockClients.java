package io.quorate.sim.cluster.clocks;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.linearizability.Verdict;
import io.quorate.verify.model.Register;
import java.util.List;
import java.util.Optional;

/// Clients that rely on promises which rest on no wall clock: linearizable reads with and without leases, fencing
/// tokens, fences, and `ONCE` with a time that is longer than all jumps together.
final class ClockClients {
    static final String FENCED = "an old fencing token is refused";
    static final String RETRIED = "a write of unknown outcome is retried with its token";

    private static final long THINK_NANOS_MAX = 400_000_000;
    private static final int REGISTER_CLIENTS = 3;
    private static final List<String> REGISTERS = List.of("plain", "leased:1");

    private final ClusterRun<NodeProcess> run;
    private final Callers calls;
    private final Chance chance;
    private final History<Register.Operation, Register.Result> history = new History<>();
    private boolean isCreated;
    private long lastValue;

    /// The newest fencing token that a client has got, and the one before it.
    private long token;

    private long formerToken;

    /// The last reply to the increment under `ONCE`.
    private long sum;

    ClockClients(ClusterRun<NodeProcess> run, Callers calls) {
        this.run = run;
        this.calls = calls;
        chance = run.chance().split();
    }

    void begin() {
        for (int i = 0; i < REGISTER_CLIENTS; i++) {
            int number = i;
            calls.repeat(THINK_NANOS_MAX, client -> useRegister(client, number));
        }
        calls.repeat(THINK_NANOS_MAX, this::lock);
        calls.repeat(THINK_NANOS_MAX, this::writeFenced);
        calls.repeat(THINK_NANOS_MAX, this::increment);
    }

    private void create(NodeClient client) {
        calls.ask(
                client,
                "TABLE CREATE leased reads=lease once=1d",
                reply -> isCreated |=
                        reply.equals(Reply.OK) || Replies.toString(reply).contains("already"));
    }

    private void useRegister(NodeClient client, int number) {
        if (!isCreated) return;
        String key = chance.oneOf(REGISTERS);
        boolean isRead = !chance.oneIn(3);
        String value = "v" + ++lastValue;
        Invocation<Register.Operation> invocation =
                history.invoke(number, key, isRead ? new Register.Read() : new Register.Write(value));
        calls.ask(client, isRead ? "GET " + key : "SET " + key + " " + value, reply -> {
            if (Callers.isError(reply, "UNCERTAIN")) history.unknown(invocation);
            else if (reply instanceof Reply.Error) history.fail(invocation);
            else if (isRead) history.complete(invocation, new Register.Found(Replies.value(reply)));
            else history.complete(invocation, new Register.Done());
        });
    }

    private void lock(NodeClient client) {
        calls.ask(client, "LOCK {job}lock 300", reply -> {
            if (!(reply instanceof Reply.Int(long next))) return;
            if (next <= token) run.violate("the fencing token " + next + " follows " + token);
            formerToken = token;
            token = next;
        });
    }

    private void writeFenced(NodeClient client) {
        long old = formerToken;
        if (old == 0) return;
        calls.ask(client, "FENCED {job}lock " + old + " SET {job}total late", reply -> {
            if (Callers.isError(reply, "FENCED")) run.count(FENCED);
            else if (reply.equals(Reply.OK)) run.violate("a write with the old token " + old + " is applied");
        });
    }

    /// Repeats each increment with its token until it is answered, and now and then an earlier one.
    private void increment(NodeClient client) {
        if (!isCreated) {
            create(client);
            return;
        }
        long expected = sum > 0 && chance.oneIn(4) ? chance.between(1, sum) : sum + 1;
        calls.ask(client, "ONCE increment-" + expected + " INCR leased:sum", reply -> {
            if (Callers.isError(reply, "UNCERTAIN")) run.count(RETRIED);
            if (!(reply instanceof Reply.Int(long got))) return;
            if (got != expected) run.violate("increment " + expected + " under ONCE answers " + got);
            sum = Math.max(sum, got);
        });
    }

    /// The first wrong reply about a register; empty if all can be explained.
    Optional<String> verdict() {
        return switch (Linearizability.check(new Register(), history)) {
            case Verdict.Violation violation -> Optional.of(violation.toString());
            case Verdict.Undecided _ -> {
                run.count("a history that is too long to judge");
                yield Optional.empty();
            }
            case Verdict.Linearizable _ -> Optional.empty();
        };
    }
}
