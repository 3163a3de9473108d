package io.quorate.sim.cluster.tables;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.linearizability.Verdict;
import io.quorate.verify.model.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The clients of a cluster whose tables come and go, and the verdict on the replies.
///
/// Each key is a register, whatever table it belongs to. A table that was created, or dropped without `FORCE`, was
/// empty: each of its keys was read and was absent. A table that was dropped with `FORCE` was cleared.
final class TableClients {
    /// A client of keys gives a request up after this time.
    private static final long KEY_TIMEOUT_NANOS = 1_500_000_000;
    /// Longer than a node works on a definition.
    private static final long TABLE_TIMEOUT_NANOS = 70_000_000_000L;

    private static final List<String> TABLES = List.of("a", "b");
    private static final int KEYS_PER_TABLE = 3;
    private static final List<String> OPTIONS =
            List.of("ack=majority", "ack=all", "reads=lease", "read=linearizable", "durability=fsync");
    private static final List<String> REPLICAS = List.of("n=1", "n=2", "n=3", "n=3", "n=5");
    private static final List<String> PARTITION = List.of("partition=one", "partition=hash");
    private static final List<String> ZONES = List.of("zones=any", "zones=any", "zones=spread");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<NodeClient> keyClients = new ArrayList<>();
    private final List<NodeClient> tableClients = new ArrayList<>();
    private final PairClients pairClients;
    private final long thinkNanosMax;
    private final History<Register.Operation, Register.Result> history = new History<>();
    private long lastValue;
    private long operationCount;

    TableClients(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance();
        int clientCount = 3 + chance.below(4);
        thinkNanosMax = clientCount * chance.between(40_000_000, 100_000_000);
        for (int i = 0; i < clientCount; i++) keyClients.add(new NodeClient(run));
        for (int i = 0; i < 2; i++) tableClients.add(new NodeClient(run));
        pairClients = new PairClients(run);
        run.countOperations(() -> operationCount);
    }

    void begin() {
        for (NodeClient client : keyClients) {
            run.after(chance.between(0, 3_000_000_000L), () -> useKeys(client, keyClients.indexOf(client)));
        }
        for (NodeClient client : tableClients) run.after(chance.between(0, 3_000_000_000L), () -> define(client));
        pairClients.begin();
    }

    boolean isAnyWaiting() {
        return all().anyMatch(NodeClient::isWaiting);
    }

    private Stream<NodeClient> all() {
        return Stream.of(keyClients.stream(), tableClients.stream(), pairClients.all())
                .flatMap(each -> each);
    }

    /// All clients of keys ask for one key at once.
    void rush() {
        String key = key(chance.oneOf(TABLES), chance.below(KEYS_PER_TABLE));
        for (int i = 0; i < keyClients.size(); i++) {
            int number = i;
            NodeClient client = keyClients.get(i);
            run.after(chance.between(0, 10_000_000), () -> {
                if (run.isOpen() && !client.isWaiting()) askOfKey(client, number, key, chance.below(4));
            });
        }
    }

    // ---- Keys ----

    private void useKeys(NodeClient client, int number) {
        if (!run.isOpen()) return;
        askOfKey(client, number, key(chance.oneOf(TABLES), chance.below(KEYS_PER_TABLE)), chance.below(5));
        goOn(client, number);
    }

    private void goOn(NodeClient client, int number) {
        run.after(chance.between(1, thinkNanosMax), () -> {
            if (client.isWaiting()) goOn(client, number);
            else useKeys(client, number);
        });
    }

    private static String key(String table, int number) {
        return table + ":" + number;
    }

    /// @param what 0 and 1 to read, 2 to write, 3 and 4 to delete, so that tables are empty often enough
    private void askOfKey(NodeClient client, int number, String key, int what) {
        String value = "v" + ++lastValue;
        switch (what) {
            case 2 -> askOfKey(client, number, key, new Register.Write(value), "SET " + key + " " + value);
            case 3, 4 -> askOfKey(client, number, key, new Register.Delete(), "DEL " + key);
            default -> askOfKey(client, number, key, new Register.Read(), "GET " + key);
        }
    }

    private void askOfKey(NodeClient client, int number, String key, Register.Operation operation, String line) {
        Invocation<Register.Operation> invocation = history.invoke(number, key, operation);
        boolean isSent = client.ask(key, KEY_TIMEOUT_NANOS, line, reply -> {
            if (reply.isEmpty() || Replies.isUncertain(reply.get())) history.unknown(invocation);
            else if (reply.get() instanceof Reply.Error(String text)) refused(invocation, text);
            else history.complete(invocation, result(operation, reply.get()));
        });
        if (isSent) operationCount++;
        else history.fail(invocation);
    }

    private void refused(Invocation<Register.Operation> invocation, String text) {
        if (text.startsWith("TRYAGAIN table")) run.count("a key is refused while its table comes or goes");
        if (text.contains("is being altered")) run.count("a key is refused while its table moves to other partitions");
        history.fail(invocation);
    }

    private static Register.Result result(Register.Operation operation, Reply reply) {
        return switch (operation) {
            case Register.Read _ -> new Register.Found(Replies.value(reply));
            case Register.Delete _ -> new Register.Changed(Replies.number(reply) == 1);
            default -> new Register.Done();
        };
    }

    /// Reads every key, when all is at rest.
    ///
    /// @param nanosMax longest time until a key is answered
    void readAll(long nanosMax) {
        history.settledGivenUp();
        for (String table : TABLES) {
            for (int i = 0; i < KEYS_PER_TABLE; i++) readUntilAnswered(key(table, i), nanosMax);
        }
    }

    private void readUntilAnswered(String key, long nanosMax) {
        long deadline = run.nowNanos() + nanosMax;
        NodeClient reader = keyClients.getFirst();
        List<Boolean> answered = new ArrayList<>();
        while (run.isClean() && answered.isEmpty()) {
            Invocation<Register.Operation> invocation = history.invoke(0, key, new Register.Read());
            boolean isSent = reader.ask(key, KEY_TIMEOUT_NANOS, "GET " + key, reply -> {
                if (reply.isEmpty() || reply.get() instanceof Reply.Error) {
                    history.fail(invocation);
                } else {
                    history.complete(invocation, new Register.Found(Replies.value(reply.get())));
                    answered.add(true);
                }
            });
            if (!isSent) run.violate("a node is down in the calm");
            while (run.isClean() && reader.isWaiting()) run.time().step(deadline);
            run.pass(10_000_000);
            if (run.nowNanos() > deadline) run.violate("no answer for " + key + " in the calm");
        }
    }

    // ---- Definitions ----

    private void define(NodeClient client) {
        if (!run.isOpen()) return;
        String table = chance.oneOf(TABLES);
        switch (chance.below(6)) {
            case 0 -> create(client, table, chance.oneOf(REPLICAS) + " " + chance.oneOf(ZONES));
            // Often with the usual replicas, so that both tables share the partition.
            case 1 -> create(client, table, (chance.oneIn(4) ? chance.oneOf(REPLICAS) : "n=3") + " partition=one");
            case 2 -> define(client, table, new Register.Read(), "TABLE DROP " + table);
            case 3, 4 -> define(client, table, new Register.Clear(), "TABLE DROP " + table + " FORCE");
            default -> {
                String option =
                        chance.oneOf(chance.oneOf(List.of(OPTIONS, OPTIONS, REPLICAS, REPLICAS, PARTITION, ZONES)));
                define(client, "", new Register.Read(), "TABLE ALTER " + table + " " + option);
            }
        }
        awaitDefined(client);
    }

    private void create(NodeClient client, String table, String placement) {
        String options = placement + " " + chance.oneOf(OPTIONS);
        define(client, table, new Register.Read(), "TABLE CREATE " + table + " " + options);
    }

    private void awaitDefined(NodeClient client) {
        run.after(chance.between(1, 1_500_000_000), () -> {
            if (client.isWaiting()) awaitDefined(client);
            else define(client);
        });
    }

    /// @param emptied the table whose keys are read or cleared if the answer is yes; empty for none
    private void define(NodeClient client, String emptied, Register.Operation operation, String line) {
        List<Invocation<Register.Operation>> invocations = new ArrayList<>();
        int number = keyClients.size() + tableClients.indexOf(client);
        for (int i = 0; i < KEYS_PER_TABLE && !emptied.isEmpty(); i++) {
            invocations.add(history.invoke(number, key(emptied, i), operation));
        }
        boolean isSent = client.ask(
                "tables",
                TABLE_TIMEOUT_NANOS,
                line,
                reply -> defined(invocations, operation, line.split(" ", -1)[1], reply));
        if (!isSent) invocations.forEach(history::fail);
    }

    private void defined(
            List<Invocation<Register.Operation>> invocations,
            Register.Operation operation,
            String what,
            Optional<Reply> reply) {
        boolean isClearing = operation instanceof Register.Clear;
        if (reply.isEmpty() || Replies.isUncertain(reply.get())) {
            run.count("a definition of unknown outcome");
            invocations.forEach(history::unknown);
        } else if (reply.get() instanceof Reply.Error(String text)) {
            if (text.contains(" has keys")) run.count("a table is kept closed by keys");
            invocations.forEach(history::fail);
        } else {
            run.count("a table: " + what + (isClearing ? " FORCE" : ""));
            Register.Result result = isClearing ? new Register.Done() : new Register.Found(Optional.empty());
            invocations.forEach(invocation -> history.complete(invocation, result));
        }
    }

    /// Changes a table when all is at rest, and waits for the answer.
    ///
    /// @param nanosMax longest time that the answer may take
    /// @param answered runs with the answer
    void defineAtRest(long nanosMax, Runnable answered, String line) {
        long deadline = run.nowNanos() + nanosMax;
        NodeClient client = tableClients.getFirst();
        List<Boolean> replies = new ArrayList<>();
        while (run.isClean() && replies.isEmpty()) {
            boolean isSent = client.ask("tables", TABLE_TIMEOUT_NANOS, line, reply -> {
                replies.add(true);
                if (reply.isEmpty() || reply.get() instanceof Reply.Error) run.violate(line + " in the calm: " + reply);
                answered.run();
            });
            if (!isSent) run.violate("a node is down in the calm");
            while (run.isClean() && client.isWaiting()) run.time().step(deadline);
        }
    }

    /// The first wrong reply; empty if all can be explained.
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
