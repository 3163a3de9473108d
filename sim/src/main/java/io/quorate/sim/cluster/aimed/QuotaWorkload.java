package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.BoundedTable.KEYS_MAX;
import static io.quorate.sim.cluster.aimed.Probes.MILLI;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Writes and deletions in a table with a quota. Checked:
///
/// - No acknowledged key is lost, and a refused write or transaction leaves nothing.
/// - A deletion is never refused for the quota.
/// - In the calm, the table takes writes up to its bound, and no further.
public final class QuotaWorkload implements ClusterWorkload {
    public static final String REFUSED = "a quota refuses a write";

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Probes probes;
    private final BoundedTable table;
    private final List<String> written = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();

    public QuotaWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        probes = new Probes(run);
        table = new BoundedTable(run, callers, "quota");
    }

    @Override
    public void begin() {
        callers.create(
                "quota max-bytes=" + BoundedTable.BOUND,
                () -> callers.repeat(400 * MILLI, _ -> {
                    if (!written.isEmpty() && chance.oneIn(5)) delete(written.remove(chance.below(written.size())));
                    else write();
                }));
    }

    private void write() {
        String key = table.newKey();
        String beside = "beside-" + key;
        Consumer<Reply> then = reply -> {
            if (!(reply instanceof Reply.Error)) written.add(key);
            if (!Callers.isError(reply, "OOM")) return;
            run.count(REFUSED);
            refused.addAll(List.of(key, beside));
        };
        if (chance.oneIn(3)) probes.askAny("M" + BoundedTable.set(key) + " " + beside + " v", then);
        else probes.askAny(BoundedTable.setExpiring(key), then);
    }

    private void delete(String key) {
        probes.askAny("DEL " + key, reply -> {
            if (reply.equals(Reply.integer(0)) || Callers.isError(reply, "OOM"))
                run.violate("the deletion of the acknowledged " + key + " is answered with " + Replies.toString(reply));
        });
    }

    @Override
    public void check() {
        callers.awaitIdle();
        List<String> present = table.present();
        for (String key : written)
            if (!present.contains(key)) run.violate(key + " is lost from a table without eviction");
        if (!refused.isEmpty()
                && Replies.number(callers.insist(("EXISTS " + String.join(" ", refused)).split(" ", -1))) > 0)
            run.violate("a write that a quota has refused has left a key");
        present.stream().skip(KEYS_MAX - 2).forEach(key -> callers.insist("DEL", key));
        table.checkKnownSize();
        fill(Math.min(present.size(), KEYS_MAX - 2));
    }

    /// The leaders hear of each other late, so a few writes more than the bound allows may succeed.
    private void fill(int from) {
        long index = run.metadata().index();
        for (int count = from; count <= KEYS_MAX + 3; count++) {
            Reply reply = callers.insist(
                    User.DEFAULT,
                    its -> its.equals(Reply.OK) || Callers.isError(its, "OOM"),
                    BoundedTable.set(table.newKey()).split(" ", -1));
            if (run.metadata().index() != index) return; // a leader may be counting anew
            if (!reply.equals(Reply.OK)) {
                if (count < KEYS_MAX) run.violate("a quota of " + KEYS_MAX + " keys refuses a write at " + count);
                return;
            }
            run.pass(100 * MILLI);
        }
        run.violate("a table grows beyond its quota");
    }
}
