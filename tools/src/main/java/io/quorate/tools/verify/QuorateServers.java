package io.quorate.tools.verify;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.status.Connection;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A node or a cluster of Quorate. The keys lie in three tables of their own.
final class QuorateServers implements Servers {
    private final String table;
    private final String leaderlessTable;
    private final Access access;

    /// The given addresses, and the other members that answered at the start.
    private final List<ClientPort> nodes;

    private final List<String> tables = new ArrayList<>();

    private boolean hasLeaderless;
    private boolean hasFeed;
    private boolean isReplicated;

    QuorateServers(List<ClientPort> given, String name) {
        nodes = new ArrayList<>(given);
        access = given.getFirst().access();
        table = name;
        leaderlessTable = name + "-leaderless";
    }

    @Override
    public RespClient connect(int turn) throws IOException {
        return answering(nodes.get(Math.floorMod(turn, nodes.size())));
    }

    /// A paused node accepts connections, and would carry out their writes much later.
    private static RespClient answering(ClientPort node) throws IOException {
        return Connection.greeted(node.connect(ANSWER_MILLIS), "PING");
    }

    @Override
    public List<String> setUp() throws IOException {
        ClientPort first = firstAlive();
        List<String> notes = new ArrayList<>();
        try {
            first.reply("TABLE", "LIST");
        } catch (IOException refused) {
            boolean isOther = String.valueOf(refused.getMessage()).contains("unknown command");
            throw isOther ? new IOException(first + " is no node of Quorate: add --redis", refused) : refused;
        }
        refuseSeveralStores();
        try {
            addMembers(ClusterReport.ask(first));
        } catch (IOException alone) {
            notes.add("Only the given addresses are used: " + alone.getMessage());
        }
        create(first, table);
        try {
            create(first, leaderlessTable, "replication=quorum", "conflict=crdt");
            hasLeaderless = true;
        } catch (IOException refused) {
            notes.add("Convergence is checked in the table with leaders: " + refused.getMessage());
        }
        try {
            create(first, table + "-feed", "changes=7d");
            hasFeed = true;
        } catch (IOException refused) {
            notes.add("The change feed is not checked: " + refused.getMessage());
        }
        notes.add("Nodes: " + nodes.stream().map(ClientPort::toString).collect(Collectors.joining(", ")) + ".");
        return notes;
    }

    @Override
    public Optional<String> feedTable() {
        return hasFeed ? Optional.of(table + "-feed") : Optional.empty();
    }

    /// In another store the tables are missing, and the keys would stay in its table `default`.
    private void refuseSeveralStores() throws IOException {
        Set<String> stores = new HashSet<>();
        for (ClientPort node : nodes) {
            try (RespClient client = answering(node)) {
                switch (client.ask("NODE", "REPORT")) {
                    case String said -> stores.add(ClusterReport.ask(() -> said).cluster());
                    case RespClient.Refused(String why)
                    when why.contains("does not belong") -> stores.add(node.toString());
                    case null, default -> {}
                }
            } catch (IOException silent) {
                // A node that is down cannot be asked.
            }
        }
        if (stores.size() > 1) throw new IOException(nodes + " are not nodes of one cluster: verify one at a time");
    }

    private ClientPort firstAlive() throws IOException {
        List<String> failures = new ArrayList<>();
        for (ClientPort node : nodes) {
            try {
                answering(node).close();
                return node;
            } catch (IOException failure) {
                failures.add(node + " (" + failure.getMessage() + ")");
            }
        }
        throw new IOException("no node answers at " + String.join(", ", failures));
    }

    /// An address that a member names may lead elsewhere from this machine, so it has to answer for the same cluster.
    private void addMembers(ClusterReport report) {
        isReplicated = report.members().stream()
                        .filter(member -> member.state().equals("member"))
                        .count()
                > 1;
        for (ClusterReport.Member member : report.members()) {
            if (!member.state().equals("member") || member.name().equals(report.asked())) continue;
            try {
                ClientPort node = Servers.at(member.clients().replace(" (TLS)", ""), access);
                if (nodes.contains(node)) continue;
                try (RespClient client = node.connect(ANSWER_MILLIS)) {
                    String said = client.text("NODE", "REPORT");
                    if (ClusterReport.ask(() -> said).cluster().equals(report.cluster())) nodes.add(node);
                }
            } catch (IOException | IllegalArgumentException unreachable) {
                // The report names the nodes that are used.
            }
        }
    }

    private void create(ClientPort node, String name, String... options) throws IOException {
        tables.add(name);
        try {
            node.reply(Stream.concat(Stream.of("TABLE", "CREATE", name), Stream.of(options))
                    .toArray(String[]::new));
        } catch (IOException failure) {
            if (failure.getCause() instanceof RespClient.RefusedException refused
                    && !String.valueOf(refused.getMessage()).startsWith("UNCERTAIN")) tables.remove(name);
            throw failure;
        }
    }

    @Override
    public String prefix() {
        return table + ":";
    }

    @Override
    public String convergingPrefix() {
        return (hasLeaderless ? leaderlessTable : table) + ":";
    }

    @Override
    public List<ClientPort> replicas() {
        return nodes;
    }

    @Override
    public boolean isReplicated() {
        return isReplicated;
    }

    @Override
    public String[] locally(String... command) {
        return Stream.concat(Stream.of("AT", hasLeaderless ? "one" : "eventual"), Stream.of(command))
                .toArray(String[]::new);
    }

    @Override
    public List<String> cleanUp(Supplier<Stream<String>> keys) throws IOException {
        if (tables.isEmpty()) return List.of();
        Collections.rotate(nodes, 1); // each attempt asks another node
        ClientPort node = firstAlive();
        while (!tables.isEmpty()) {
            String name = tables.getLast();
            try {
                node.reply("TABLE", "DROP", name, "FORCE");
            } catch (IOException refused) {
                if (node.askForAll("TABLE", "LIST").stream().anyMatch(line -> line.startsWith(name + " ")))
                    throw refused;
            }
            tables.removeLast();
        }
        List<String> warnings = new ArrayList<>();
        for (ClientPort each : nodes) {
            try {
                answering(each).close();
            } catch (SocketTimeoutException paused) {
                warnings.add(
                        each + " stands still, and may yet carry out some writes: when it is back, delete the keys "
                                + table + "*.");
            } catch (IOException ended) {
                // The requests to a process end with the process.
            }
        }
        return warnings;
    }

    @Override
    public String leftovers() {
        return "send "
                + tables.stream().map(name -> "TABLE DROP " + name + " FORCE").collect(Collectors.joining(" and "));
    }
}
