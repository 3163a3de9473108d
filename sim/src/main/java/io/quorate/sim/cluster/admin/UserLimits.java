package io.quorate.sim.cluster.admin;

import io.quorate.core.acl.Accounts;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.users.ClusterUsers;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/// Changes of users that exceed a limit, and changes of the user `default`. Checked:
///
/// - A change that exceeds a limit is refused, and no node has its users.
/// - The first change of `default` is done only once every member knows that the cluster has users.
public final class UserLimits implements ClusterWorkload {
    static final String REFUSED = "a change of users exceeds a limit";

    private static final String PREFIX = "excess";

    /// Time in which a node is no longer heard.
    private static final long HEARD_NANOS = 500_000_000;

    private static final long THINK_NANOS_MAX = 4_000_000_000L;

    /// Longer than a change waits for a node.
    private static final long ABSENCE_NANOS = 7_000_000_000L;

    /// More requests than a node lets wait.
    private static final int FLOOD_COUNT = 1_030;

    private final ClusterRun<NodeProcess> run;
    private final Console console;
    private final Chance chance;
    private int changeCount;

    public UserLimits(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
        chance = run.chance().split();
    }

    @Override
    public void begin() {
        // The cluster is not formed yet.
        run.fleet().processes().forEach(process -> expectRefusal(process, _ -> new UserRequests.Plan.Refuse("")));
        SimNode<NodeProcess> hasty = chance.oneOf(run.fleet().nodes());
        // A crash after the folder has noted users, and before the store has their metadata.
        console.when(() -> hasty.machine().files().users().hadUsers(), Long.MAX_VALUE, () -> {
            hasty.kill();
            run.startLater(hasty);
        });
        console.repeat(THINK_NANOS_MAX, process -> {
            if (!process.runtime().users().isReady()) return;
            switch (chance.below(8)) {
                case 0 -> exceed(process, UserList.COUNT_MAX + 1, 1);
                case 1 -> exceed(process, 1, UserList.USER_CHARS_MAX);
                case 2 ->
                    exceed(process, 2 * UserList.CHARS_MAX / UserList.USER_CHARS_MAX, UserList.USER_CHARS_MAX / 2);
                case 3 -> {
                    changeDefault(process);
                    for (int i = 0; i < FLOOD_COUNT; i++) expectRefusal(process, _ -> new UserRequests.Plan.Refuse(""));
                }
                default -> {
                    hinder(process);
                    run.after(HEARD_NANOS, () -> changeDefault(process));
                }
            }
        });
    }

    /// Takes a node away, or holds the metadata back from it, while changes still need all nodes.
    private void hinder(NodeProcess asked) {
        Metadata now = asked.node().metadata();
        if (now.users().isKnownToAll()) return;
        List<SimNode<NodeProcess>> followers = new ArrayList<>(run.fleet().nodes());
        followers.removeIf(each -> each.id().equals(asked.self().node())
                || asked.node().controller().equals(Optional.of(each.id())));
        if (followers.isEmpty()) return;
        SimNode<NodeProcess> node = chance.oneOf(followers);
        if (!chance.oneIn(3)) {
            console.hideMetadata(node.id(), ABSENCE_NANOS);
        } else {
            node.kill();
            run.after(ABSENCE_NANOS, () -> {
                if (run.isOpen()) run.start(node); // else the calm has started it
            });
        }
    }

    private void exceed(NodeProcess process, int userCount, int chars) {
        run.count(REFUSED);
        String rules = "x".repeat(chars);
        expectRefusal(process, users -> {
            SortedMap<String, String> all = users.rules();
            for (int i = 0; i < userCount; i++) all.put(PREFIX + i, rules);
            return new UserRequests.Plan.Make(all, false);
        });
    }

    private void expectRefusal(NodeProcess process, UserRequests.Edit edit) {
        console.<UserRequests.Outcome>ask(
                process, (asked, then) -> asked.node().users().ask(edit, then), outcome -> {
                    if (!(outcome instanceof UserRequests.Outcome.Refused)) run.violate("not refused: " + outcome);
                });
    }

    /// Gives `default` another password. Simulated clients do not log in.
    private void changeDefault(NodeProcess process) {
        byte[] password = ("p" + ++changeCount).getBytes(StandardCharsets.UTF_8);
        Metadata before = process.node().metadata();
        UnaryOperator<Accounts> edit = all -> all.with(all.defaultAccount().withOnlyPassword(password));
        console.<ClusterUsers.Outcome>ask(
                process, (asked, then) -> asked.runtime().users().change(edit, then), outcome -> {
                    UserList users = process.node().metadata().users();
                    if (!(outcome instanceof ClusterUsers.Outcome.Done) || users.version() != 1) return;
                    for (SimNode<NodeProcess> node : run.fleet().nodes()) {
                        boolean isMember = before.members().isPresent(node.id())
                                && process.node().metadata().members().isPresent(node.id());
                        if (isMember && !node.machine().files().users().hadUsers()) {
                            run.violate("default has a password, but " + node.id() + " knows of no users");
                        }
                    }
                });
    }

    @Override
    public void check() {
        run.fleet().processes().forEach(process -> {
            if (process.node().metadata().users().byName().containsKey(PREFIX + 0)) {
                run.violate(process.self() + " has users that were refused");
            }
        });
    }
}
