package io.quorate.sim.cluster.node;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The clients of a workload as connections: each thinks, sends one request to any node, and thinks again.
public final class Callers {
    /// Stands for a reply that has not come.
    private static final Reply SILENCE = Reply.error("UNCERTAIN no reply");

    private static final long TIMEOUT_NANOS = 1_500_000_000;
    private static final long RETRY_NANOS = 100_000_000;
    private static final long INSIST_NANOS_MAX = 30_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<NodeClient> clients = new ArrayList<>();
    private long count;

    /// Number of tables that are yet to be created.
    private int missingCount;

    public Callers(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
    }

    /// Adds a client that acts again and again while the storm lasts, but never while it waits for a reply.
    public void repeat(long thinkNanosMax, Consumer<NodeClient> act) {
        var client = newClient();
        run.repeat(() -> chance.between(1, thinkNanosMax), () -> {
            if (!client.isWaiting()) act.accept(client);
        });
    }

    /// @param line a request with blanks between its words
    /// @param then takes the reply: `-UNCERTAIN` if none comes, `-CLUSTERDOWN` if the node is down
    public void ask(NodeClient client, String line, Consumer<Reply> then) {
        askWords(client, List.of(line.split(" ", -1)), then);
    }

    /// As [#ask], for words that may have blanks.
    public void askWords(NodeClient client, List<String> words, Consumer<Reply> then) {
        String about = "node " + chance.below(8);
        if (client.send(about, TIMEOUT_NANOS, List.of(words), reply -> then.accept(reply.orElse(SILENCE)))) count++;
        else then.accept(Reply.error("CLUSTERDOWN the node is down"));
    }

    public static boolean isError(Reply reply, String start) {
        return reply instanceof Reply.Error(String text) && text.startsWith(start);
    }

    public long count() {
        return count;
    }

    /// Adds a client that acts only when told to.
    public NodeClient newClient() {
        clients.add(new NodeClient(run, Connection.Kind.PLAIN));
        return clients.getLast();
    }

    /// Creates a table, with as many attempts as it takes.
    ///
    /// @param definition the table's name and options
    public void create(String definition, Runnable then) {
        missingCount++;
        create(newClient(), definition, then);
    }

    private void create(NodeClient client, String definition, Runnable then) {
        run.after(RETRY_NANOS, () -> {
            if (NodeCluster.isOpen(run, definition.split(" ", -1)[0])) {
                missingCount--;
                then.run();
            } else {
                ask(client, "TABLE CREATE " + definition, _ -> create(client, definition, then));
            }
        });
    }

    // ---- The calm ----

    /// Lets time pass until all tables exist and no client waits.
    public void awaitIdle() {
        run.expect(
                () -> missingCount == 0 && clients.stream().noneMatch(NodeClient::isWaiting),
                "a client waits in the calm");
    }

    /// Repeats a request until its reply is no error.
    public Reply insist(String... words) {
        return insist(User.DEFAULT, reply -> !(reply instanceof Reply.Error), words);
    }

    /// Repeats a user's request until its reply is right.
    public Reply insist(User user, Predicate<Reply> isRight, String... words) {
        long until = run.nowNanos() + INSIST_NANOS_MAX;
        NodeClient client = newClient();
        client.logIn(user);
        while (run.isClean()) {
            List<Reply> replies = new ArrayList<>();
            askWords(client, List.of(words), replies::add);
            if (!run.await(() -> !replies.isEmpty(), INSIST_NANOS_MAX)) break;
            if (isRight.test(replies.getFirst())) return replies.getFirst();
            if (run.nowNanos() > until) {
                run.violate(
                        String.join(" ", words) + " answers " + Replies.toString(replies.getFirst()) + " in the calm");
            }
            run.pass(RETRY_NANOS);
        }
        return Reply.NULL;
    }
}
