package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.keyspace.KeyWalk;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.SessionState;
import io.quorate.server.command.Topology.Place;
import io.quorate.server.command.Topology.Run;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.peer.PeerLink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// `CLUSTER`, from which cluster clients build their slot maps, and the related commands of a connection.
///
/// Addresses are those of the direct ports, with TLS for a client that has come with TLS. A node without such a port is
/// of no use to that client, and its slots are missing from the client's map.
///
/// Each node leads some slots and has replicas of others, which the roles of
/// Redis Cluster cannot express. So every node is reported as a master and none as a replica, and no client mistakes
/// a leader for a replica. After `READONLY` a client wants to read from replicas: `CLUSTER SLOTS`, in which a node
/// may have both roles, then lists them.
record ClusterCommands(Host host) {
    private static final String HELP = """
        COUNTKEYSINSLOT <slot>
            Return the number of keys in <slot>; on the direct port 0 if another node leads it.
        GETKEYSINSLOT <slot> <count>
            Return up to <count> keys of <slot>; on the direct port none if another node leads it.
        INFO
            Return information about the cluster.
        KEYSLOT <key>
            Return the hash slot for <key>.
        LINKS
            Return the connections between this node and the others.
        MYID
            Return the node id.
        MYSHARDID
            Return the node id: each node is a shard of its own.
        NODES
            Return the nodes, one a line, with the slots that each leads.
        REPLICAS <node-id>
            Return nothing: no node is only a replica of another one.
        SHARDS
            Return each node with the slots that it leads.
        SLOTS
            Return the slots and their leaders; after READONLY also the nodes that
            have replicas.\
        """;

    private static final Reply DISABLED = Reply.error("ERR This instance has cluster support disabled");
    private static final Reply KEPT =
            Reply.error("ERR the control plane decides which nodes belong to the cluster and which"
                    + " slots they lead: see './quorate node' and './quorate status'");

    /// Subcommands that would change the slot map, which clients or operators of Redis Cluster maintain by hand.
    private static final List<String> REFUSED = List.of(
            "addslots",
            "addslotsrange",
            "bumpepoch",
            "delslots",
            "delslotsrange",
            "failover",
            "flushslots",
            "forget",
            "meet",
            "replicate",
            "reset",
            "saveconfig",
            "set-config-epoch",
            "setslot");

    /// Subcommands whose reply from a node never changes.
    private static final List<String> SETTLED = List.of("keyslot", "myid");

    List<Command> commands() {
        Command.Declaration cluster = Command.named("cluster")
                .arity(-2)
                .group("cluster")
                .since("3.0.0")
                .complexity("Depends on subcommand.")
                .summary("A container for Redis Cluster commands.")
                .subcommand(told("info", 2, "3.0.0", "Returns information about the cluster.", this::info))
                .subcommand(told(
                        "links", 2, "7.0.0", "Returns this node's connections to the others.", ClusterCommands::links))
                .subcommand(told("myid", 2, "3.0.0", "Returns the ID of a node.", ClusterCommands::id))
                .subcommand(told("myshardid", 2, "7.2.0", "Returns the ID of a node.", ClusterCommands::id))
                .subcommand(told(
                        "nodes",
                        2,
                        "3.0.0",
                        "Returns the nodes and the slots that each leads.",
                        unlessProbed(this::nodes)))
                .subcommand(told("replicas", 3, "5.0.0", "Returns nothing.", (_, _) -> Reply.EMPTY_ARRAY))
                .subcommand(told("shards", 2, "7.0.0", "Returns each node with the slots that it leads.", this::shards))
                .subcommand(
                        told("slots", 2, "3.0.0", "Returns the slots and their leaders.", unlessProbed(this::slots)))
                .subcommand(told(
                        "keyslot",
                        3,
                        "3.0.0",
                        "Returns the hash slot for a key.",
                        (_, execution) -> Reply.integer(HashSlot.of(execution.argument(2)))))
                .subcommand(named("cluster|countkeysinslot")
                        .arity(3)
                        .flags(STALE)
                        .apart(KeyWalk::count)
                        .complexity("O(N) where N is the number of keys in the slot")
                        .summary("Returns the number of keys in a hash slot.")
                        .syntax("slot")
                        .examples("%slot")
                        .does(this::refuseListing))
                .subcommand(named("cluster|getkeysinslot")
                        .arity(4)
                        .flags(STALE)
                        .tips("nondeterministic_output")
                        .apart(KeyWalk.listingOfSlot(MemoryPlan.ofThisProcess().clusterReadBytesMax()))
                        .complexity("O(N) where N is the number of keys asked for")
                        .summary("Returns the keys in a hash slot.")
                        .syntax("slot count")
                        .examples("%slot 100")
                        .reach(_ -> Reach.READS_ALL)
                        .does(this::refuseListing));
        for (String name : REFUSED) {
            cluster.subcommand(named("cluster|" + name)
                    .arity(-2)
                    .flags(ADMIN, STALE)
                    .unlisted()
                    .summary("Refused: the control plane decides.")
                    .does(_ -> host.topology().isEmpty() ? DISABLED : KEPT));
        }
        return List.of(
                cluster.subcommand(HelpText.of("CLUSTER", "cluster", HELP))
                        .does(execution -> host.topology().isEmpty()
                                ? DISABLED
                                : Reply.error(Errors.unknownSubcommand("cluster", execution.argument(1)))),
                ofConnection(
                        "readonly",
                        new Command.Flag[] {FAST, LOADING, STALE},
                        "Lets this node answer reads from its replicas of slots that other nodes lead, with the read"
                                + " mode eventual.",
                        connection -> SessionState.of(connection).readCopies(true)),
                ofConnection(
                        "readwrite",
                        new Command.Flag[] {FAST, LOADING, STALE},
                        "Ends `READONLY`.",
                        connection -> SessionState.of(connection).readCopies(false)),
                ofConnection(
                        "asking",
                        new Command.Flag[] {FAST},
                        "Accepted for compatibility: no slot is ever served by two nodes.",
                        _ -> {}));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("cluster").since("3.0.0");
    }

    /// A cluster divides a listing that comes on its own among the partitions, so only the others arrive here.
    private Reply refuseListing(Execution execution) {
        return host.topology().isEmpty()
                ? DISABLED
                : Reply.error("ERR the keys of a slot cannot be counted or listed inside MULTI or a script: send the"
                        + " command on its own");
    }

    private Command told(
            String name, int arity, String since, String summary, BiFunction<Topology, Execution, Reply> body) {
        var declared = named("cluster|" + name).arity(arity).flags(STALE).since(since);
        if (!SETTLED.contains(name)) declared.tips("nondeterministic_output");
        if (name.equals("replicas")) declared.flags(ADMIN).syntax("node-id").examples("%node");
        if (name.equals("keyslot")) declared.syntax("key").examples("%string");
        return declared.complexity("O(N) where N is the number of partitions")
                .summary(summary)
                .does(execution -> host.topology()
                        .map(topology -> body.apply(topology, execution))
                        .orElse(DISABLED));
    }

    /// StackExchange.Redis probes each server with `SENTINEL MASTERS`, and then asks for its slots. If it gets some, it
    /// keeps to the rules of Redis Cluster, whatever `INFO` has said.
    private BiFunction<Topology, Execution, Reply> unlessProbed(BiFunction<Topology, Execution, Reply> body) {
        return (topology, execution) -> Mode.of(host, execution.caller()) != Mode.CLUSTER
                        && ((Connection) execution.caller()).client() instanceof ClientConnection client
                        && client.state().hasAskedForMasters()
                ? Reply.error(
                        "ERR This instance has cluster support disabled for a connection that has sent SENTINEL MASTERS")
                : body.apply(topology, execution);
    }

    private Command ofConnection(String name, Command.Flag[] flags, String summary, Consumer<Connection> effect) {
        return named(name)
                .arity(1)
                .flags(flags)
                .categories(Command.Category.CONNECTION)
                .summary(summary)
                .does(execution -> {
                    if (host.topology().isEmpty()) return DISABLED;
                    execution.effect(() -> effect.accept((Connection) execution.caller()));
                    return Reply.OK;
                });
    }

    private static Reply id(Topology topology, Execution execution) {
        return Reply.bulk(own(topology).id());
    }

    private static Place own(Topology topology) {
        return topology.place(topology.self())
                .orElseThrow(
                        () -> new Refusal("CLUSTERDOWN this node does not know its cluster yet: nothing was done"));
    }

    private Reply slots(Topology topology, Execution execution) {
        boolean withCopies = SessionState.of(((Connection) execution.caller())).readsCopies();
        boolean isTls = isTls(execution);
        List<Reply> all = new ArrayList<>();
        List<Run> runs = topology.runs();
        // Clients forget the nodes that this reply lacks, and must know another one when the only leader dies.
        boolean isForGlide = runs.size() > 1 && isOfGlide(execution) && topology.hasZones();
        if (withCopies) runs = leadersFirst(topology.runsWithCopies());
        else if (runs.size() == 1 || isForGlide) runs = topology.runsWithCopies();
        for (Run run : runs) {
            Optional<Reply> leader = topology.place(run.leader()).flatMap(place -> node(place, isTls));
            if (leader.isEmpty()) continue;
            List<Reply> entry = new ArrayList<>();
            entry.add(Reply.integer(run.first()));
            entry.add(Reply.integer(run.last()));
            entry.add(leader.get());
            for (NodeId copy : run.copies()) {
                topology.place(copy)
                        .filter(place -> withCopies || !topology.suspects(place))
                        .flatMap(place -> isForGlide
                                ? place.addresses().forClients(isTls).map(plain -> node(place, plain))
                                : node(place, isTls))
                        .ifPresent(entry::add);
            }
            all.add(Reply.array(entry));
        }
        return Reply.array(all);
    }

    /// Valkey GLIDE asks for the slots on a connection of its own, without `READONLY`. It gives each address one
    /// role, and each leader the replicas of its first run. So followers are listed with their plain ports: no
    /// leader has these addresses, and they forward a read for which their node has no replica.
    private static boolean isOfGlide(Execution execution) {
        return ((Connection) execution.caller()).client() instanceof ClientConnection client
                && "glide_management_connection".equals(client.state().name());
    }

    /// The runs with each leader's first run in front, and that run without other leaders. redis-py keeps the role
    /// that it first sees for a node, and sends requests for all masters to no replica.
    private static List<Run> leadersFirst(List<Run> runs) {
        Map<NodeId, Run> first = new LinkedHashMap<>();
        for (Run run : runs) first.putIfAbsent(run.leader(), run);
        List<Run> ordered = new ArrayList<>();
        for (Run run : first.values())
            ordered.add(new Run(
                    run.first(),
                    run.last(),
                    run.leader(),
                    run.copies().stream()
                            .filter(copy -> !first.containsKey(copy))
                            .toList()));
        for (Run run : runs) if (!run.equals(first.get(run.leader()))) ordered.add(run);
        return ordered;
    }

    private static boolean isTls(Execution execution) {
        return ((Connection) execution.caller()).client().isTls();
    }

    private static Optional<Reply> node(Place place, boolean isTls) {
        return place.addresses().forClusterClients(isTls).map(direct -> node(place, direct));
    }

    private static Reply node(Place place, Endpoint address) {
        return Reply.array(List.of(
                Reply.bulk(address.host()), Reply.integer(address.port()), Reply.bulk(place.id()), Reply.EMPTY_ARRAY));
    }

    private Reply shards(Topology topology, Execution execution) {
        List<Reply> all = new ArrayList<>();
        for (Place place : topology.places()) {
            List<Reply> slots = new ArrayList<>();
            for (Run run : topology.runs()) {
                if (!place.is(run.leader())) continue;
                slots.add(Reply.integer(run.first()));
                slots.add(Reply.integer(run.last()));
            }
            String address = place.addresses().direct().host();
            NamedValues fields = new NamedValues().with("id", place.id());
            for (boolean isTls : new boolean[] {false, true}) {
                place.addresses()
                        .forClusterClients(isTls)
                        .ifPresent(direct -> fields.with(isTls ? "tls-port" : "port", direct.port()));
            }
            Reply node = fields.with("ip", address)
                    .with("endpoint", address)
                    .with("role", "master")
                    .with("replication-offset", 0)
                    .with("health", topology.suspects(place) ? "fail" : "online")
                    .reply();
            all.add(new NamedValues()
                    .with("slots", Reply.array(slots))
                    .with("nodes", Reply.array(List.of(node)))
                    .reply());
        }
        return Reply.array(all);
    }

    private Reply nodes(Topology topology, Execution execution) {
        var lines = new StringBuilder();
        for (Place place : topology.places()) {
            Optional<Endpoint> direct = place.addresses().forClusterClients(isTls(execution));
            boolean isSuspect = topology.suspects(place);
            lines.append(place.id())
                    .append(' ')
                    .append(place.addresses().direct().host())
                    .append(':')
                    .append(direct.map(Endpoint::port).orElse(0))
                    .append('@')
                    .append(place.addresses().peer().port())
                    .append(place.is(topology.self()) ? " myself,master" : " master")
                    .append(isSuspect ? ",fail?" : "")
                    .append(direct.isEmpty() ? ",noaddr" : "")
                    .append(" - 0 0 ")
                    .append(topology.epoch())
                    .append(isSuspect ? " disconnected" : " connected");
            for (Run run : topology.runs()) {
                if (place.is(run.leader()))
                    lines.append(' ').append(run.first()).append('-').append(run.last());
            }
            lines.append('\n');
        }
        return new Reply.Verbatim("txt", lines.toString());
    }

    /// Two links for each node, because sending and receiving use separate connections.
    private static Reply links(Topology topology, Execution execution) {
        List<Reply> all = new ArrayList<>();
        for (PeerLink link : topology.links()) {
            Place place = link.node().flatMap(topology::place).orElse(null);
            if (place == null) continue;
            link.sendsSince().ifPresent(since -> all.add(link("to", place, since, link.waitingBytes())));
            link.receivesSince().ifPresent(since -> all.add(link("from", place, since, 0)));
        }
        return Reply.array(all);
    }

    private static Reply link(String direction, Place place, Instant since, long waitingBytes) {
        return new NamedValues()
                .with("direction", direction)
                .with("node", place.id())
                .with("create-time", since.toEpochMilli())
                .with("events", direction.equals("to") ? "w" : "r")
                .with("send-buffer-allocated", waitingBytes)
                .with("send-buffer-used", waitingBytes)
                .reply();
    }

    private static int slotCount(Stream<Run> runs) {
        return runs.mapToInt(run -> run.last() - run.first() + 1).sum();
    }

    private Reply info(Topology topology, Execution execution) {
        List<Run> runs = topology.runs();
        int led = slotCount(runs.stream());
        int reached = slotCount(runs.stream()
                .filter(run ->
                        topology.place(run.leader()).filter(topology::suspects).isEmpty()));
        int assigned = topology.metadata().index() == 0 ? 0 : HashSlot.COUNT;
        long sent = topology.links().stream().mapToLong(PeerLink::framesSent).sum();
        long received =
                topology.links().stream().mapToLong(PeerLink::framesReceived).sum();
        long leaders = runs.stream().map(Run::leader).distinct().count();
        return new Reply.Verbatim(
                "txt",
                String.join(
                        "\r\n",
                        "cluster_enabled:1",
                        "cluster_state:" + (led == HashSlot.COUNT ? "ok" : "fail"),
                        "cluster_slots_assigned:" + assigned,
                        "cluster_slots_ok:" + reached,
                        "cluster_slots_pfail:" + (led - reached),
                        "cluster_slots_fail:" + (assigned - led),
                        "cluster_known_nodes:" + topology.places().size(),
                        "cluster_size:" + leaders,
                        "cluster_current_epoch:" + topology.epoch(),
                        "cluster_my_epoch:" + topology.epochOf(topology.self()),
                        "cluster_stats_messages_sent:" + sent,
                        "cluster_stats_messages_received:" + received,
                        "total_cluster_links_buffer_limit_exceeded:0",
                        ""));
    }
}
