package io.quorate.sim.cluster.admin;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.LuaCode;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Libraries of functions that are loaded and deleted through several nodes at once. In the end every node has just
/// the acknowledged ones, and their functions run.
public final class LibraryWorkload implements ClusterWorkload {
    public static final String CHANGED = "a library is changed";

    private static final long THINK_NANOS_MAX = 2_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final SetHistory history;

    public LibraryWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        history = new SetHistory("library", run::violate);
        run.countOperations(callers::count);
    }

    @Override
    public void begin() {
        NodeClient rival = callers.newClient();
        callers.repeat(THINK_NANOS_MAX, client -> {
            change(client);
            if (!rival.isWaiting()) change(rival);
        });
    }

    private void change(NodeClient client) {
        SetHistory.Edit edit = history.next(chance);
        String name = edit.member();
        Consumer<Reply> then = reply -> {
            if (!(reply instanceof Reply.Error)) run.count(CHANGED);
            if (Callers.isError(reply, "ERR")) run.violate("a change of " + name + ": " + Replies.toString(reply));
            edit.outcome().accept(reply);
        };
        if (edit.isAddition()) callers.askWords(client, List.of("FUNCTION", "LOAD", source(name)), then);
        else callers.ask(client, "FUNCTION DELETE " + name, then);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        run.fleet()
                .processes()
                .toList()
                .forEach(process ->
                        history.read("the libraries of " + process.self()).accept(namesAt(process)));
        for (String name : history.present()) {
            String result = Replies.toString(callers.insist("FCALL", name, "1", name));
            if (!result.equals(name)) run.violate("the function " + name + " returns " + result);
        }
    }

    private static String source(String name) {
        return LuaCode.library(name, false, LuaCode.script("SET K1 " + name, "GET K1"));
    }

    private List<String> namesAt(NodeProcess process) {
        List<Optional<Reply>> replies = new ArrayList<>();
        new NodeCall(run, process, replies::add).send("FUNCTION LIST");
        boolean _ = run.await(() -> !replies.isEmpty(), PATIENCE_NANOS);
        return Replies.elements(replies.getFirst().orElseThrow()).stream()
                .map(library -> Replies.toString(Replies.elements(library).get(1)))
                .toList();
    }
}
