package io.quorate.core.table;

import java.util.ArrayList;
import java.util.List;

/// Explains in plain words what a table without leaders guarantees and what it can lose.
final class LeaderlessExplanation {
    private final Table table;
    private final TableSetting setting;
    private final Conflict conflict;
    private final int n;
    private final int r;
    private final int w;

    /// @throws java.util.NoSuchElementException if the table has leaders
    LeaderlessExplanation(Table table, TableSetting setting) {
        this.table = table;
        this.setting = setting;
        Replication.Quorum options = table.quorum().orElseThrow();
        conflict = options.conflict();
        n = setting.replicaCount(table.placement());
        r = Math.min(n, table.replicas(options.r()));
        w = Math.min(n, table.replicas(options.w()));
    }

    /// Each line has one or two sentences.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(table.name() + ": " + String.join(" ", TableOptions.of(table)));
        lines.add("Write: it is acknowledged when " + holders(w, isSynced() ? "synced it" : "written it") + "."
                + (isSynced() ? "" : " They sync it within a second.") + " All others get it as well.");
        lines.add("Read: " + read());
        lines.add("Concurrent writes: " + concurrent());
        lines.add("Order: there is no log offset; " + order() + " Nothing is ordered by now().");
        lines.add("Locks, ONCE and causal reads: refused, since they need a leader.");
        lines.add("A node crashes: " + crash());
        lines.add("The network is cut: " + cut());
        lines.add("A process is paused: as when a node crashes; what it has missed is sent to it afterwards.");
        lines.add("A clock is wrong: " + clock());
        lines.add("Power is lost: "
                + (isSynced()
                        ? "nothing acknowledged is lost while one of the replicas that had it keeps its disk."
                        : "the last second of acknowledged writes may be lost if all replicas that had them lose"
                                + " power at once."));
        lines.add("PACELC: " + pacelc());
        lines.add("Here: " + count(n, "replica") + ", on " + count(setting.memberCount(), "member") + " in "
                + count(setting.zoneCount(), "zone") + ": writes go on while " + count(n - w, "replica") + " "
                + (n - w == 1 ? "is" : "are") + " down, reads while " + (n - r) + ".");
        return List.copyOf(lines);
    }

    private boolean isSynced() {
        return table.durability() == Durability.FSYNC;
    }

    private boolean isOverlapping() {
        return r + w > n;
    }

    private String read() {
        return isOverlapping()
                ? answerers() + ", and r + w > n: it sees every write that was acknowledged before it began."
                : answerers() + ", and r + w <= n: it may miss the newest writes until the replicas are equal,"
                        + " usually within milliseconds.";
    }

    private String concurrent() {
        return switch (conflict) {
            case LWW ->
                2 * w > n
                        ? "the last one wins. One that began after another was acknowledged counts as later, whatever"
                                + " the clocks say."
                        : "the one with the later clock wins; the other one is lost. Since 2w <= n, a clock that is"
                                + " behind can also lose a write that began after another was acknowledged.";
            case SIBLINGS -> "all values are kept. GET answers -CONFLICT until RESOLVE has chosen (see SIBLINGS).";
            case CRDT -> "they merge by data type: no increment and no added element is lost.";
        };
    }

    private String order() {
        return switch (conflict) {
            case LWW -> "the writes to a key are ordered by hybrid clock.";
            case SIBLINGS -> "a write replaces the values that it has seen. The hybrid clock only stamps it.";
            case CRDT ->
                "increments and elements merge in any order, and values that are set are ordered by hybrid clock.";
        };
    }

    private String crash() {
        String lost = w == 1 && n > 1
                ? "if its disk is lost, too, so are acknowledged writes that it had not sent yet."
                : "nothing acknowledged is lost.";
        return lost + " Any other replica takes its requests at once: there is no leader to elect.";
    }

    private String cut() {
        if (r == 1 && w == 1) {
            return "both sides go on with reads and writes, and become equal when the network is back.";
        }
        return "a side with " + replicas(w) + " takes writes, and one with " + replicas(r)
                + " answers reads; the rest is refused. The sides become equal when the network is back.";
    }

    private String clock() {
        if (conflict == Conflict.SIBLINGS) return "it decides only when keys expire.";
        if (conflict == Conflict.CRDT)
            return "it decides between values that are set concurrently, and when keys expire.";
        return "it decides between " + (2 * w > n ? "concurrent writes" : "writes, even if one began after the other")
                + ", and when keys expire. A node whose clock is further off than max-clock-skew starts no write.";
    }

    private String pacelc() {
        if (!isOverlapping()) return "PA/EL: prefers availability during a partition, and low latency otherwise.";
        return 2 * w > n && 2 * r > n
                ? "PC/EC: prefers consistency; reads and writes cost a round trip to a majority."
                : "PC/EC: prefers consistency; the smaller of r and w makes its operation faster, the larger one less"
                        + " available.";
    }

    private String answerers() {
        return r == 1 ? "one replica answers" : r + " replicas answer";
    }

    private static String holders(int count, String what) {
        return count == 1 ? "one replica has " + what : count + " replicas have " + what;
    }

    private static String replicas(int count) {
        return count == 1 ? "one replica" : count + " replicas";
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }
}
