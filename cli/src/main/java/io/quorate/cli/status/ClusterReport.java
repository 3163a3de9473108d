package io.quorate.cli.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
    private static final ObjectMapper JSON = new ObjectMapper();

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
            return read(JSON.readTree(said));
        } catch (JsonProcessingException | IllegalArgumentException strange) {
            String why =
                    String.valueOf(strange.getMessage()).lines().findFirst().orElse("");
            throw new IOException(node + " sent a reply that this version does not understand: " + why);
        }
    }

    private static ClusterReport read(JsonNode said) {
        return new ClusterReport(
                said.required("cluster").asText(),
                said.required("asked").asText(),
                said.required("index").asLong(),
                text(said, "level"),
                text(said, "controller"),
                said.required("hears-majority").asBoolean(),
                Stream.of("clock-alarms", "member-alarms", "alarms")
                        .flatMap(name -> texts(said.path(name)).stream())
                        .distinct()
                        .toList(),
                said.required("members")
                        .valueStream()
                        .map(ClusterReport::member)
                        .toList(),
                said.required("partitions")
                        .valueStream()
                        .map(ClusterReport::partition)
                        .toList(),
                said.path("leaderless-out-of-place").asInt());
    }

    private static Member member(JsonNode said) {
        String name = said.required("name").asText();
        String region = said.path("region").asText();
        return new Member(
                said.path("id").asText(name),
                name,
                (region.isEmpty() ? "" : region + "/") + said.required("zone").asText(),
                said.required("state").asText(),
                said.path("weight").asInt(1),
                said.path("condition").asText("fit"),
                text(said, "plain")
                        .filter(address -> !address.isEmpty())
                        .or(() -> text(said, "tls").map(address -> address + " (TLS)"))
                        .orElse("?"),
                text(said, "commit"),
                text(said, "level"),
                said.path("sight").asText("unknown"),
                Duration.ofMillis(said.path("seen-so-for-millis").asLong()),
                said.path("phi").asDouble(),
                texts(said.path("heard-by")));
    }

    private static Partition partition(JsonNode said) {
        SortedMap<String, Long> lag = new TreeMap<>();
        for (JsonNode each : said.path("lag")) {
            lag.put(each.required("node").asText(), each.required("entries").asLong());
        }
        return new Partition(
                said.required("partition").asText(),
                said.required("first-slot").asInt(),
                said.required("slot-count").asInt(),
                said.required("epoch").asLong(),
                text(said, "leader"),
                texts(said.required("replicas")),
                text(said, "learner"),
                texts(said.path("followers")),
                said.path("in-place").asBoolean(true),
                said.path("serving").asBoolean(),
                lag);
    }

    private static Optional<String> text(JsonNode said, String name) {
        return Optional.ofNullable(said.path(name).asText(null));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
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
