package io.quorate.cli.status;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A node's view of its cluster, from the reply of `/cluster`.
///
/// @param cluster identity of the cluster
/// @param asked name of the reporting node
/// @param index number of metadata changes known to the node
/// @param level the cluster's feature level; empty if the node is too old to report it
/// @param controller name of the controller, if known
/// @param hearsMajority whether the node and the members that it hears are a majority
/// @param alarms the node's alarms
/// @param leaderlessOutOfPlace number of partitions without a leader whose replicas move, or have yet to move
public record ClusterReport(
        String cluster,
        String asked,
        long index,
        Optional<String> level,
        Optional<String> controller,
        boolean hearsMajority,
        List<String> alarms,
        List<Member> members,
        List<Partition> partitions,
        int leaderlessOutOfPlace) {

    /// A member of the cluster.
    ///
    /// @param zone behind its region and a slash, if it has one
    /// @param condition `fit`, `slow`, `maintenance`, `damaged`, `dead` or `replaced`
    /// @param clients address for clients; that with TLS if the node has no other
    /// @param commit that of the member's program, as of its last start; empty if it is not reported
    /// @param level the feature level of that program; empty if it is not reported
    /// @param sight `itself`, `heard`, `relayed`, `suspect`, or `unknown`
    /// @param seenSoFor time since `sight` last changed
    /// @param phi how unlikely the member's silence is
    /// @param heardBy nodes that hear the member directly
    public record Member(
            String id,
            String name,
            String zone,
            String state,
            int weight,
            String condition,
            String clients,
            Optional<String> commit,
            Optional<String> level,
            String sight,
            Duration seenSoFor,
            double phi,
            List<String> heardBy) {
        boolean isDead() {
            return condition.equals("dead") || condition.equals("replaced");
        }
    }

    /// A partition.
    ///
    /// @param epoch newest epoch of the partition
    /// @param leader node that leads in that epoch
    /// @param learner node that is receiving a new replica
    /// @param followers nodes with a copy that does not vote
    /// @param isInPlace whether the partition has its intended replicas, and none of them is moving
    /// @param isLedHere whether the reporting node leads the partition and serves it
    /// @param lagEntries lag of each follower, if the reporting node leads the partition
    public record Partition(
            String name,
            int firstSlot,
            int slotCount,
            long epoch,
            Optional<String> leader,
            List<String> replicas,
            Optional<String> learner,
            List<String> followers,
            boolean isInPlace,
            boolean isLedHere,
            SortedMap<String, Long> lagEntries) {}

    /// A port of a node that returns the node's view of its cluster.
    public interface Source {
        /// The view as JSON.
        ///
        /// @throws IOException if the node does not answer, or does not belong to a cluster
        String report() throws IOException;
    }

    /// Asks a node for its view.
    ///
    /// @throws IOException if the node does not answer, or does not belong to a cluster
    public static ClusterReport ask(Source node) throws IOException {
        String said = node.report();
        try {
            return read(ConfigFactory.parseString(said));
        } catch (ConfigException strange) {
            throw new IOException(
                    node + " sent a reply that this version does not understand: " + strange.getMessage());
        }
    }

    private static ClusterReport read(Config said) {
        return new ClusterReport(
                said.getString("cluster"),
                said.getString("asked"),
                said.getLong("index"),
                text(said, "level"),
                text(said, "controller"),
                said.getBoolean("hears-majority"),
                Stream.of("clock-alarms", "member-alarms", "alarms")
                        .filter(said::hasPath)
                        .flatMap(path -> said.getStringList(path).stream())
                        .distinct()
                        .toList(),
                said.getConfigList("members").stream()
                        .map(ClusterReport::member)
                        .toList(),
                said.getConfigList("partitions").stream()
                        .map(ClusterReport::partition)
                        .toList(),
                said.hasPath("leaderless-out-of-place") ? said.getInt("leaderless-out-of-place") : 0);
    }

    private static Member member(Config said) {
        return new Member(
                text(said, "id").orElse(said.getString("name")),
                said.getString("name"),
                text(said, "region")
                                .filter(region -> !region.isEmpty())
                                .map(region -> region + "/")
                                .orElse("")
                        + said.getString("zone"),
                said.getString("state"),
                said.hasPath("weight") ? said.getInt("weight") : 1,
                text(said, "condition").orElse("fit"),
                text(said, "plain")
                        .filter(address -> !address.isEmpty())
                        .or(() -> text(said, "tls").map(address -> address + " (TLS)"))
                        .orElse("?"),
                text(said, "commit"),
                text(said, "level"),
                text(said, "sight").orElse("unknown"),
                Duration.ofMillis(said.hasPath("seen-so-for-millis") ? said.getLong("seen-so-for-millis") : 0),
                said.hasPath("phi") ? said.getDouble("phi") : 0,
                said.hasPath("heard-by") ? said.getStringList("heard-by") : List.of());
    }

    private static Partition partition(Config said) {
        SortedMap<String, Long> lag = new TreeMap<>();
        if (said.hasPath("lag")) {
            for (Config each : said.getConfigList("lag")) lag.put(each.getString("node"), each.getLong("entries"));
        }
        return new Partition(
                said.getString("partition"),
                said.getInt("first-slot"),
                said.getInt("slot-count"),
                said.getLong("epoch"),
                text(said, "leader"),
                said.getStringList("replicas"),
                text(said, "learner"),
                said.hasPath("followers") ? said.getStringList("followers") : List.of(),
                !said.hasPath("in-place") || said.getBoolean("in-place"),
                said.hasPath("serving") && said.getBoolean("serving"),
                lag);
    }

    private static Optional<String> text(Config said, String path) {
        return said.hasPath(path) ? Optional.of(said.getString(path)) : Optional.empty();
    }

    /// Number of partitions whose assigned leader is this node.
    public long ledBy(String name) {
        return partitions.stream()
                .filter(partition -> partition.leader().filter(name::equals).isPresent())
                .count();
    }

    /// Number of partitions that move, or have yet to move.
    public long outOfPlace() {
        return partitions.stream().filter(partition -> !partition.isInPlace()).count();
    }

    /// The nodes with a share of the data that no node hears.
    public List<String> silentMembers() {
        return members.stream()
                .filter(member ->
                        member.state().equals("member") || member.state().equals("leaving"))
                .filter(member -> member.sight().equals("suspect"))
                .map(Member::name)
                .toList();
    }

    /// True if a node belongs to the cluster, including one that is leaving.
    public boolean isMember(String name) {
        return idOf(name).isPresent();
    }

    /// The identity of the node that has a name now.
    public Optional<String> idOf(String name) {
        return present()
                .filter(member -> member.name().equals(name))
                .map(Member::id)
                .findFirst();
    }

    /// As [#isMember], by identity.
    public boolean hasId(String id) {
        return present().anyMatch(member -> member.id().equals(id));
    }

    private Stream<Member> present() {
        return members.stream().filter(member -> !member.state().equals("removed"));
    }

    /// The tolerance for failures that the cluster loses without a node.
    ///
    /// Data is served while a majority of its replicas is alive, and each replica is on a node of its own.
    ///
    /// @return such as `data has 2 copies instead of 3, and survives the loss of 0 nodes instead of 1`; empty if
    ///     nothing is lost, or the node is not a member
    public Optional<String> lossWithout(String name) {
        if (!isMember(name)) return Optional.empty();
        int copies = partitions.stream()
                .mapToInt(partition -> partition.replicas().size())
                .max()
                .orElse(0);
        long left = members.stream()
                .filter(member -> member.state().equals("member")
                        && !member.isDead()
                        && !member.name().equals(name))
                .count();
        int after = (int) Math.min(copies, left);
        if ((after - 1) / 2 == (copies - 1) / 2) return Optional.empty();
        return Optional.of("data has " + after + " replicas instead of " + copies + ", and survives the loss of "
                + (after - 1) / 2 + " nodes instead of " + (copies - 1) / 2);
    }

    /// Number of partitions that the reporting node leads and serves.
    public long ledHere() {
        return partitions.stream().filter(Partition::isLedHere).count();
    }
}
