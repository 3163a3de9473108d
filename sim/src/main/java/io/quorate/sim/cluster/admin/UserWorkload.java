package io.quorate.sim.cluster.admin;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.users.ClusterUsers;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Users that are created and deleted through any node, each with the right to one key. Checked:
///
/// - A node that has made a change, or has started and lets clients in, knows all earlier changes. Only a node that
///   names itself as unconfirmed may have a shard that does not.
/// - No user ever writes another key.
/// - In the end all nodes have just the acknowledged users, and only those can write.
public final class UserWorkload implements ClusterWorkload {
    public static final String CHANGED = "a user is changed";
    public static final String DENIED = "a user is denied another's key";

    private static final String PREFIX = "user";
    private static final long THINK_NANOS_MAX = 1_500_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final SetHistory history;
    private final long beginNanos;

    /// @param beginNanos time before which no user is changed
    public UserWorkload(ClusterRun<NodeProcess> run, long beginNanos) {
        this.run = run;
        this.beginNanos = beginNanos;
        chance = run.chance().split();
        callers = new Callers(run);
        history = new SetHistory(PREFIX, run::violate);
        run.onStart(process -> process.shards().forEach(this::started));
        run.countOperations(callers::count);
    }

    private void started(SimShard shard) {
        Consumer<Collection<String>> read =
                history.read("the starting " + shard.node().shard());
        ClusterUsers users = shard.runtime().users();
        // A node that has never heard of users goes by its own password.
        users.whenReady(Optional.empty(), () -> {
            if (users.hasUsers()) read.accept(namesAt(shard));
        });
    }

    @Override
    public void begin() {
        callers.repeat(THINK_NANOS_MAX, _ -> {
            for (int count = 1 + chance.below(2); count > 0; count--) {
                run.fleet().anyProcess(chance).ifPresent(this::change);
            }
        });
        callers.repeat(THINK_NANOS_MAX, this::writeForeignKey);
    }

    private void change(NodeProcess process) {
        SimShard shard = process.nextShard();
        ClusterUsers users = shard.runtime().users();
        if (!users.isReady() || run.nowNanos() < beginNanos) return;
        SetHistory.Edit edit = history.next(chance);
        Consumer<Collection<String>> read = history.read("the changing " + process.self());
        Consumer<ClusterUsers.Outcome> then = outcome -> {
            if (outcome instanceof ClusterUsers.Outcome.Failed(Reply error)) {
                edit.outcome().accept(error);
                return;
            }
            run.count(CHANGED);
            edit.outcome().accept(Reply.OK);
            String own = shard.node().metadata().members().nameOf(process.self().node());
            boolean isConfirmed =
                    !((ClusterUsers.Outcome.Done) outcome).unaware().contains(own);
            for (SimShard each : isConfirmed ? process.shards() : List.of(shard))
                if (each.node().isInUse()) read.accept(namesAt(each));
        };
        process.life()
                .after(
                        0,
                        () -> users.change(
                                all -> edit.isAddition()
                                        ? all.with(account(edit.member()))
                                        : all.without(edit.member()),
                                then));
    }

    private static Account account(String name) {
        return Account.restore(
                name,
                Stream.of("on", "nopass", "+@all", "~" + name)
                        .map(rule -> rule.getBytes(StandardCharsets.UTF_8))
                        .toList());
    }

    private static List<String> namesAt(SimShard shard) {
        return shard.shard().rights().accounts().all().stream()
                .map(Account::name)
                .filter(name -> name.startsWith(PREFIX))
                .toList();
    }

    private void writeForeignKey(NodeClient client) {
        if (history.present().isEmpty()) return;
        client.logIn(new User(chance.oneOf(history.present())));
        callers.ask(client, "SET foreign v", reply -> {
            if (isDenied(reply)) run.count(DENIED);
        });
    }

    private static boolean isDenied(Reply reply) {
        return Callers.isError(reply, "NOPERM");
    }

    @Override
    public void check() {
        run.fleet()
                .processes()
                .flatMap(process -> process.shards().stream())
                .forEach(shard ->
                        history.read("the users of " + shard.node().shard()).accept(namesAt(shard)));
        run.expect(
                () -> run.fleet()
                        .processes()
                        .allMatch(process -> process.runtime().users().isReady()),
                "a node lets no clients in");
        for (String name : history.present()) callers.insist(new User(name), Reply.OK::equals, "SET", name, "v");
        for (String name : history.removed()) callers.insist(new User(name), UserWorkload::isDenied, "SET", name, "v");
        if (!callers.insist("GET", "foreign").equals(Reply.NULL)) run.violate("a user has written another's key");
    }
}
