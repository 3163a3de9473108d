package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.Probes.MILLI;

import io.quorate.core.membership.PeerClocks;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes and transactions on a table with `commit-wait`. Checked:
///
/// - With clocks within the bound, a reply comes only when every such clock has passed its stamp, a later write has a
///   higher stamp, and none is refused for the clocks. After the storm, none is refused for its leader's time.
/// - No write is made while all nodes measure clocks that contradict the bound.
public final class StampWorkload implements ClusterWorkload {
    public static final String WAITED = "a reply has waited for its stamp";
    public static final String REFUSED = "clocks contradict commit-wait";

    /// More than a right clock is off, with the drift of a storm.
    private static final long BOUND_MILLIS = 40;

    /// The time for which right clocks stay within the bound.
    private static final long RIGHT_NANOS = 120_000 * MILLI;

    private static final int CALM_WRITES = 4;
    private static final Pattern STAMP = Pattern.compile("stamp, :(\\d+)");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final boolean areClocksRight;
    private long newestStamp;
    private boolean isCalm;

    /// The last moment at which some shard had no proof against the bound.
    private long trustedNanos;

    public StampWorkload(ClusterRun<NodeProcess> run, boolean areClocksRight) {
        this.run = run;
        this.areClocksRight = areClocksRight;
        chance = run.chance().split();
        callers = new Callers(run);
        run.onStart(_ -> trustedNanos = run.nowNanos());
    }

    @Override
    public void begin() {
        callers.create("stamped commit-wait=" + BOUND_MILLIS + "ms", () -> {
            for (int i = 0; i < 2; i++) callers.repeat(600 * MILLI, this::write);
        });
    }

    private void lookAtClocks() {
        if (!run.fleet().processes().flatMap(its -> its.shards().stream()).allMatch(StampWorkload::hasProof))
            trustedNanos = run.nowNanos();
    }

    /// True if two measured clocks are so far apart that no time is within two bounds of both.
    private static boolean hasProof(SimShard shard) {
        List<PeerClocks.Span> heard = shard.runtime().peerClocks().heard();
        return heard.stream()
                .anyMatch(ahead -> heard.stream()
                        .anyMatch(behind -> ahead.lowMicros() - 5_000 * BOUND_MILLIS > behind.highMicros()));
    }

    private void write(NodeClient client) {
        long before = newestStamp;
        long beganNanos = run.nowNanos();
        String line = chance.oneIn(2) ? "SET " + key() + " v" : "MSET " + key() + " v " + key() + " v";
        callers.ask(client, "WITHRECEIPT " + line, reply -> {
            String text = Replies.toString(reply);
            Matcher stamp = STAMP.matcher(text);
            lookAtClocks();
            if (text.contains("contradicts commit-wait")) {
                run.count(REFUSED);
                if (areClocksRight) run.violate("with right clocks, " + line + " is answered with " + text);
            } else if (text.contains("has not yet set its time")) {
                if (areClocksRight && isCalm) run.violate("at rest, " + line + " is answered with " + text);
            } else if (text.contains("+OK") && stamp.find()) {
                if (areClocksRight) checkStamp(line, Long.parseLong(stamp.group(1)), before);
                else if (trustedNanos < beganNanos) run.violate(line + " is made while all nodes measure wrong clocks");
            }
        });
        if (!areClocksRight) followClocks(client);
    }

    private void followClocks(NodeClient client) {
        lookAtClocks();
        if (client.isWaiting()) run.after(10 * MILLI, () -> followClocks(client));
    }

    private void checkStamp(String line, long stamp, long before) {
        run.count(WAITED);
        long ageMillis = run.fleet().nodes().getFirst().clocks().trueMillis() - HybridTime.millis(stamp);
        if (stamp <= before) run.violate(line + " has a lower stamp than a write that was acknowledged before");
        if (ageMillis < BOUND_MILLIS) run.violate(line + " is acknowledged only " + ageMillis + " ms after its stamp");
        newestStamp = Math.max(newestStamp, stamp);
    }

    private String key() {
        return "stamped:" + chance.below(20);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        isCalm = true;
        for (int i = 0; i < CALM_WRITES && run.nowNanos() < RIGHT_NANOS; i++) {
            write(callers.newClient());
            callers.awaitIdle();
        }
    }
}
