package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Ports;
import io.quorate.server.net.ClientConnection;
import java.util.List;
import java.util.Optional;

/// `SENTINEL`: what client libraries ask a Sentinel. Each node is a Sentinel, and none a replica.
record SentinelCommands(Host host) {
    private static final String HELP = """
            GET-MASTER-ADDR-BY-NAME <master-name>
                Return the address of the node to connect to, for any name.
            MASTER <master-name>
                Return the state of that node.
            MASTERS
                Return the same for each name of the setting sentinel-masters.
            REPLICAS <master-name>
                Return nothing: no node is only a replica.
            SENTINELS <master-name>
                Return the other nodes.
            CKQUORUM <master-name>
                Check that this node hears a majority of the nodes.
            MYID
                Return the node id.\
            """;

    /// Longest name of a master, bytes.
    private static final int NAME_BYTES_MAX = 256;

    private record Server(Endpoint address, String id, boolean isDown) {}

    Command command() {
        return named("sentinel", -2)
                .complexity("Depends on subcommand.")
                .summary("A container for the questions of Sentinel's clients.")
                .subcommand(ofName(
                                "get-master-addr-by-name",
                                "Returns the address of the node to connect to, for any name.")
                        .does(this::address))
                .subcommand(ofName("get-primary-addr-by-name", "").unlisted().does(this::address))
                .subcommand(ofName("master", "Returns the state of that node.").does(run -> master(run, nameOf(run))))
                .subcommand(ofName("primary", "").unlisted().does(run -> master(run, nameOf(run))))
                .subcommand(sub(
                                "masters",
                                2,
                                "Returns that state for each name of `sentinel-masters`, and those that clients have asked for.")
                        .does(this::masters))
                .subcommand(sub("primaries", 2, "").unlisted().does(this::masters))
                .subcommand(ofName("replicas", "Returns nothing: no node is only a replica.")
                        .does(_ -> Reply.EMPTY_ARRAY))
                .subcommand(ofName("slaves", "").unlisted().does(_ -> Reply.EMPTY_ARRAY))
                .subcommand(ofName("sentinels", "Returns the other nodes.").does(this::sentinels))
                .subcommand(ofName("ckquorum", "Checks that this node hears a majority of the nodes.")
                        .does(this::checkQuorum))
                .subcommand(sub("myid", 2, "Returns the ID of this node.")
                        .does(run -> Reply.bulk(self(run).id())))
                .subcommand(
                        ofName("failover", "")
                                .unlisted()
                                .does(
                                        _ -> Reply.error(
                                                "ERR the cluster chooses its leaders: quorate node maintenance takes the leads from a node")))
                .subcommand(HelpText.of("SENTINEL", "connection", HELP))
                .does(execution -> Reply.error(Errors.unknownSubcommand("sentinel", execution.argument(1))));
    }

    private static Command.Declaration named(String name, int arity) {
        return Command.named(name).arity(arity).group("connection").since("2.8.4");
    }

    private static Command.Declaration sub(String name, int arity, String summary) {
        return named("sentinel|" + name, arity)
                .flags(NOSCRIPT, STALE)
                .categories(Command.Category.CONNECTION)
                .summary(summary);
    }

    private static Command.Declaration ofName(String name, String summary) {
        return sub(name, 3, summary).syntax("master-name").examples("quorate");
    }

    private String nameOf(Execution execution) {
        if (execution.argument(2).length > NAME_BYTES_MAX)
            throw new Refusal("ERR a master's name has at most " + NAME_BYTES_MAX + " bytes");
        String name = Arguments.text(execution, 2);
        // The name becomes a word of the messages to other clients.
        if (!name.matches("[^\\s\\p{Cntrl}]+")) throw new Refusal("ERR a master's name is one word");
        boolean isTls = isTls(execution);
        execution.effect(() -> host.onAll(its -> its.sentinel().remember(name, isTls)));
        return name;
    }

    private static boolean isTls(Execution execution) {
        return ((Connection) execution.caller()).client().isTls();
    }

    private Server master(Execution execution) {
        Topology topology = host.topology().orElse(null);
        if (topology == null) return self(execution);
        host.sentinel().look();
        return host.sentinel()
                .master()
                .map(place -> server(execution, topology, place))
                .orElseGet(() -> self(execution));
    }

    /// A single node has the address at which the client has reached it.
    private Server self(Execution execution) {
        Optional<Server> member = host.topology()
                .flatMap(topology -> topology.place(topology.self()).map(place -> server(execution, topology, place)));
        if (member.isPresent()) return member.get();
        String address = ClientConnection.of(execution.caller()).state().localAddress();
        int colon = address.lastIndexOf(':');
        String advertised = host.configuration().get(Keys.ADVERTISE);
        String name = advertised.isEmpty() ? address.substring(0, colon).replaceAll("[\\[\\]]", "") : advertised;
        Ports ports = host.facts().ports();
        int forClients = isTls(execution) ? ports.tls() : ports.plain();
        return new Server(
                new Endpoint(
                        name, isOnOwnPort(execution) ? forClients : Integer.parseInt(address.substring(colon + 1))),
                host.facts().runId(),
                false);
    }

    private static Server server(Execution execution, Topology topology, Topology.Place place) {
        return new Server(Sentinel.endpoint(place, isTls(execution)), place.id(), topology.suspects(place));
    }

    private List<Server> others(Execution execution) {
        return host.topology().stream()
                .flatMap(topology -> topology.places().stream()
                        .filter(place -> !place.is(topology.self()))
                        .map(place -> server(execution, topology, place)))
                .toList();
    }

    private Reply address(Execution execution) {
        nameOf(execution);
        Endpoint address = master(execution).address();
        return Reply.array(List.of(Reply.bulk(address.host()), Reply.bulk(Integer.toString(address.port()))));
    }

    private Reply masters(Execution execution) {
        if (((Connection) execution.caller()).client() instanceof ClientConnection client)
            execution.effect(client.state()::askedForMasters);
        return Reply.array(host.sentinel().names().stream()
                .map(name -> master(execution, name))
                .toList());
    }

    private Reply master(Execution execution, String name) {
        int otherCount = others(execution).size();
        return state(name, master(execution), "master")
                .with("num-slaves", "0")
                .with("num-other-sentinels", Integer.toString(otherCount))
                .with("quorum", Integer.toString((otherCount + 1) / 2 + 1))
                .reply();
    }

    private boolean isOnOwnPort(Execution execution) {
        return Mode.of(host, execution.caller()) == Mode.SENTINEL;
    }

    /// A client of the Sentinel port would refuse the other nodes' plain ports, and their Sentinel ports are not known.
    private Reply sentinels(Execution execution) {
        if (isOnOwnPort(execution)) return Reply.EMPTY_ARRAY;
        return Reply.array(others(execution).stream()
                .map(other -> state(other.id(), other, "sentinel").reply())
                .toList());
    }

    private static NamedValues state(String name, Server server, String role) {
        return new NamedValues()
                .with("name", name)
                .with("ip", server.address().host())
                .with("port", Integer.toString(server.address().port()))
                .with("runid", server.id())
                .with("flags", server.isDown() ? "s_down," + role + ",disconnected" : role)
                .with("role-reported", role);
    }

    private Reply checkQuorum(Execution execution) {
        List<Server> others = others(execution);
        long usable = 1 + others.stream().filter(other -> !other.isDown()).count();
        return 2 * usable > others.size() + 1
                ? new Reply.Simple(
                        "OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached")
                : Reply.error("NOQUORUM " + usable + " usable Sentinels. This node hears no majority of the nodes");
    }
}
