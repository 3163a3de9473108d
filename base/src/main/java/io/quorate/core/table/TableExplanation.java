package io.quorate.core.table;

import java.util.ArrayList;
import java.util.List;

/// Explains in plain words what a table guarantees and what it can lose: `TABLE EXPLAIN`.
///
/// Most sentences follow from the options alone. The last ones describe where the table is kept and what was measured
/// there.
public final class TableExplanation {
    private final Table table;
    private final TableSetting setting;
    private final TimeExplanation time;
    private final List<String> lines = new ArrayList<>();

    private TableExplanation(Table table, TableSetting setting) {
        this.table = table;
        this.setting = setting;
        time = new TimeExplanation(table, setting);
    }

    /// Each line has one or two sentences.
    public static List<String> of(Table table, TableSetting setting, Measured measured) {
        var explanation = new TableExplanation(table, setting);
        if (table.quorum().isPresent()) explanation.lines.addAll(new LeaderlessExplanation(table, setting).lines());
        else if (setting.isCluster()) explanation.explain();
        else explanation.explainAlone();
        setting.shortage(table.placement())
                .ifPresent(why -> explanation.lines.add("The table is not placed as it asks: " + why + "."));
        explanation.lines.addAll(measured.lines(table, setting));
        return List.copyOf(explanation.lines);
    }

    private boolean isLeaderEnough() {
        return table.ack() == Ack.LEADER;
    }

    private boolean isSynced() {
        return table.durability() == Durability.FSYNC;
    }

    private void explain() {
        lines.add(table.name() + ": " + String.join(" ", TableOptions.of(table)));
        lines.add("Write: " + write());
        lines.add("Read: " + read());
        lines.add("Several partitions: " + transactions());
        lines.add("Pipelines: " + pipelines());
        lines.addAll(time.promises());
        lines.add("A node crashes: " + crash());
        lines.add("The network is cut: " + cut());
        lines.add("A process is paused: " + pause());
        lines.addAll(time.wrongClock());
        lines.add("Power is lost: " + power());
        lines.add("PACELC: " + pacelc());
        if (table.placement().isWhole()) lines.add("One partition: " + onePartition());
        lines.add("Here: " + here());
    }

    private String has() {
        return isSynced() ? "has synced it to its disk" : "has handed it to its operating system";
    }

    private String write() {
        String when = switch (table.ack()) {
            case MAJORITY -> "it is acknowledged when a majority of the replicas " + has() + ".";
            case LEADER -> "it is acknowledged when the leader alone " + has() + "; the others follow.";
            case ALL -> "it is acknowledged when every replica " + has() + ": one dead replica delays all writes.";
        };
        return isSynced() ? when : when + " It is synced within a second.";
    }

    private String read() {
        if (table.read() == ReadLevel.CAUSAL) {
            return "it sees at least what its session has written or read, at any replica; one that is behind waits"
                    + " briefly, then asks the leader. It may miss writes of other sessions"
                    + (isLeaderEnough() || !isSynced()
                            ? ", and answers -SESSIONLOST if a write of its session was lost."
                            : ".");
        }
        if (table.read() != ReadLevel.LINEARIZABLE) {
            return "it sees some past state, with the writes of its own connection while no leader fails. Replicas"
                    + " converge.";
        }
        return table.reads() == LeaderProof.LEASE
                ? "it sees every write that completed before it began. The leader answers at once while its lease"
                        + " lasts."
                : "it sees every write that completed before it began. The leader first asks a majority, with one small"
                        + " message for all waiting reads.";
    }

    private String transactions() {
        String own = "a request over several is atomic, and synced on majorities";
        boolean mayLose = isLeaderEnough() || !isSynced();
        boolean readsCopies = table.read() != ReadLevel.LINEARIZABLE;
        if (!mayLose && !readsCopies) {
            return own + ". All requests are strictly serializable"
                    + (table.reads() == LeaderProof.LEASE ? " as long as leases hold." : ", whatever the clocks do.");
        }
        return own + ". But " + (mayLose ? "a failover may lose a write within one partition" : "")
                + (mayLose && readsCopies ? ", and " : "")
                + (readsCopies ? "a read in the table's read mode may be stale and see half a transaction." : ".");
    }

    private String pipelines() {
        String name = "pipeline-order=" + setting.pipelineOrder().word();
        String byKey =
                "a connection's requests to one key take effect in order, and a message follows the writes before it.";
        if (setting.pipelineOrder() == PipelineOrder.KEY) {
            return "with " + name + ", " + byKey + " Requests to different partitions run side by side at no cost, and"
                    + " may overtake each other: CONFIG SET pipeline-order connection ends that.";
        }
        if (isLeaderEnough() || table.read() != ReadLevel.LINEARIZABLE)
            return byKey + " This table is not linearizable, so " + name + " does not order or slow down its requests.";
        return "with " + name + ", a connection's requests take effect in their order, for every observer. Over several"
                + " partitions they wait for each other, or share a transaction of three commits: CONFIG SET pipeline-order"
                + " key is faster, and keeps only the order of each key.";
    }

    private String crash() {
        int replicas = setting.replicaCount(table.placement());
        if (replicas == 1) {
            return "its keys are not served until it is back, and are lost with its disk: there is one replica.";
        }
        if (replicas == 2 && !isLeaderEnough()) {
            return "nothing acknowledged is lost; its keys are not served until it is back, since a majority of two"
                    + " replicas is both.";
        }
        return isLeaderEnough()
                ? "if it leads, acknowledged writes that no other replica has are lost unless it comes back before"
                        + " another leader takes over; each is counted in the loss ledger."
                : "nothing acknowledged is lost; writes to the partitions that it led wait for a new leader.";
    }

    private String cut() {
        return isLeaderEnough()
                ? "a leader that is cut off continues to acknowledge writes until it learns that it was deposed; these"
                        + " writes are lost."
                : "the side with a majority continues; on the other side, requests that need a majority are refused or"
                        + " wait. Nothing acknowledged is lost.";
    }

    private String pause() {
        return isLeaderEnough()
                ? "a leader that resumes may acknowledge a few more writes before it learns that it was deposed; these"
                        + " writes are lost."
                : "a leader that was deposed meanwhile can acknowledge nothing when it resumes: its epoch is refused.";
    }

    private String power() {
        if (isLeaderEnough()) {
            return isSynced()
                    ? "as when a node crashes."
                    : "as when a node crashes, and the last second of the leader's own writes may be lost, too.";
        }
        return isSynced()
                ? "nothing acknowledged is lost while a majority of each replica set's disks survives."
                : "if one machine loses power and a failover follows, the last second of acknowledged writes may be"
                        + " lost; if a majority loses power at once, it is lost.";
    }

    private String pacelc() {
        if (isLeaderEnough()) return "PA/EL: prefers availability during a partition, and low latency otherwise.";
        return table.read() == ReadLevel.LINEARIZABLE
                ? "PC/EC: prefers consistency, during a partition and otherwise; a write costs a round trip to a"
                        + " majority."
                : "PC/EL: writes wait for the replicas, reads do not.";
    }

    private static String onePartition() {
        return "all keys have the same leader, so transactions, scripts and commands may use any of them. One node"
                + " carries out all writes, whatever the number of nodes: use partition=hash for more than it can do.";
    }

    private String here() {
        int replicas = setting.replicaCount(table.placement());
        int spare = (replicas - 1) / 2;
        int further = setting.copyCount(table.placement()) - replicas;
        String bound = further > 0
                ? " and " + count(Math.min(further, Regions.FOLLOWERS_MAX), "further replica") + " without a vote"
                : replicas < table.placement().n()
                        ? ", fewer than n=" + table.placement().n() + ", since there are no more members"
                        : "";
        return count(replicas, "replica") + bound + ", on " + count(setting.memberCount(), "member") + " in "
                + count(setting.zoneCount(), "zone") + ": " + count(spare, "replica") + " may be down and writes go on"
                + (table.ack() == Ack.ALL && replicas > 1 ? ", once it has left the replica set." : ".");
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private void explainAlone() {
        lines.add(table.name() + ": durability=" + TableOptions.word(table.durability()));
        lines.add("Write: it is acknowledged when this node " + has() + "."
                + (isSynced() ? "" : " It is synced within a second."));
        lines.add("Read: it sees every write that completed before it began.");
        lines.addAll(time.promises());
        lines.add("The node crashes: nothing acknowledged is lost; nothing is served until it is back.");
        lines.addAll(time.wrongClock());
        lines.add("Power is lost: "
                + (isSynced()
                        ? "nothing acknowledged is lost."
                        : "the last second of acknowledged writes may be lost."));
        lines.add(
                "The disk is lost: all keys are lost. There is one replica, whatever n and zones are: make backups, or run"
                        + " a cluster.");
    }
}
