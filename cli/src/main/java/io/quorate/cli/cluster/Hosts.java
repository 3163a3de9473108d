package io.quorate.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Hosts for the nodes of a cluster on this machine: network namespaces, joined by a bridge in another namespace,
/// which this machine reaches as well. Traffic between two of them can be cut or lost, in each direction separately.
///
/// Needs root, and Debian's packages `iproute2` and `nftables`. Leftovers of a killed run are removed by the next
/// run, which recognizes them by name.
public final class Hosts implements AutoCloseable {
    private static final String NAME = "quorate-";
    private static final Path NAMESPACES = Path.of("/run/netns");
    /// The address of this machine's own end; hosts count from 1.
    private static final int OWN = 254;

    private static final int THOUSAND = 1_000;

    private final String name;
    /// The first three numbers of all addresses.
    private final String network;

    private final String link;
    private final int count;
    /// Lost packets per thousand, by sending and receiving host.
    private final int[][] lost;

    private boolean isLinked;

    private Hosts(int count) {
        long pid = ProcessHandle.current().pid();
        this.count = count;
        name = NAME + pid;
        link = "q" + pid;
        network = network(pid);
        lost = new int[count][count];
    }

    /// Creates hosts.
    ///
    /// @throws NotPrivilegedException if that is not allowed here
    public static Hosts open(int count) throws IOException {
        removeLeftovers();
        var hosts = new Hosts(count);
        SystemCommand.runPrivileged(List.of("ip", "netns", "add", hosts.name));
        try {
            hosts.connect();
            return hosts;
        } catch (IOException failure) {
            hosts.close();
            throw failure;
        }
    }

    private void connect() throws IOException {
        // After the hosts are removed, packets to them must not leave this machine.
        batch(List.of(), "route add blackhole " + network + ".0/24 metric 1000");
        batch(
                List.of("-n", name),
                "link add bridge type bridge",
                "link set bridge up",
                "link add own type veth peer name " + link + " netns "
                        + ProcessHandle.current().pid(),
                "link set own master bridge up");
        isLinked = true;
        batch(List.of(), "addr add " + network + "." + OWN + "/24 dev " + link, "link set " + link + " up");
        for (int host = 0; host < count; host++) {
            SystemCommand.run(List.of("ip", "netns", "add", name(host)));
            batch(
                    List.of("-n", name),
                    "link add h" + host + " type veth peer name eth0 netns " + name(host),
                    "link set h" + host + " master bridge up");
            batch(
                    List.of("-n", name(host)),
                    "link set lo up",
                    "addr add " + address(host) + "/24 dev eth0",
                    "link set eth0 up");
        }
    }

    private static void batch(List<String> options, String... lines) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(options);
        command.addAll(List.of("-batch", "-"));
        SystemCommand.run(command, String.join("\n", lines) + "\n");
    }

    private String name(int host) {
        return name + "-" + host;
    }

    /// The address of a host.
    public String address(int host) {
        return network + "." + (host + 1);
    }

    /// The address at which the hosts reach this machine.
    public String ownAddress() {
        return network + "." + OWN;
    }

    /// The words that run a command on a host.
    ///
    /// Not `ip netns exec`, which gives the command its own mounts: it would not follow those of a [MountedDisk].
    public List<String> before(int host) {
        return List.of("nsenter", "--net=" + NAMESPACES.resolve(name(host)));
    }

    // ---- What passes between them ----

    /// Drops a share of the packets from one host to another at random, from now on.
    ///
    /// @param share 0 to 1, in steps of a thousandth; 1 cuts this direction
    public void lose(int from, int to, double share) throws IOException {
        lost[from][to] = (int) Math.round(share * THOUSAND);
        filter(to);
    }

    /// Drops all packets between a host and the others, from now on.
    public void isolate(int host) throws IOException {
        for (int other = 0; other < count; other++) {
            if (other == host) continue;
            lost[host][other] = THOUSAND;
            lost[other][host] = THOUSAND;
            filter(other);
        }
        filter(host);
    }

    /// Ends all faults.
    public void heal() throws IOException {
        for (int host = 0; host < count; host++) {
            lost[host] = new int[count];
        }
        for (int host = 0; host < count; host++) filter(host);
    }

    /// Replaces the rules for packets that a host drops.
    private void filter(int host) throws IOException {
        var rules = new StringBuilder("flush ruleset\ntable ip faults {\n chain in {\n");
        rules.append("  type filter hook input priority 0; policy accept;\n");
        for (int from = 0; from < count; from++) {
            int share = lost[from][host];
            if (share == 0) continue;
            rules.append("  ip saddr ").append(address(from));
            if (share < THOUSAND)
                rules.append(" numgen random mod " + THOUSAND + " < ").append(share);
            rules.append(" drop\n");
        }
        List<String> command = new ArrayList<>(before(host));
        command.addAll(List.of("nft", "-f", "-"));
        SystemCommand.run(command, rules + " }\n}\n");
    }

    // ---- The end ----

    /// Removes the hosts. Processes on them must have ended.
    @Override
    public void close() throws IOException {
        // The kernel would delete the link with its namespace, but too late for the next hosts, which need its name.
        try {
            if (isLinked) batch(List.of(), "link del " + link);
        } finally {
            remove(name, network);
        }
    }

    private static void remove(String name, String network) throws IOException {
        try (Stream<Path> all = Files.list(NAMESPACES)) {
            for (Path each : all.toList()) {
                String its = each.getFileName().toString();
                if (its.equals(name) || its.startsWith(name + "-"))
                    SystemCommand.run(List.of("ip", "netns", "del", its));
            }
        }
        SystemCommand.run(List.of("ip", "route", "del", "blackhole", network + ".0/24", "metric", "1000"));
    }

    private static synchronized void removeLeftovers() throws IOException {
        if (!Files.isDirectory(NAMESPACES)) return;
        List<String> names;
        try (Stream<Path> all = Files.list(NAMESPACES)) {
            names = all.map(each -> each.getFileName().toString()).toList();
        }
        for (String each : names) {
            if (!each.matches(NAME + "\\d{1,18}")) continue;
            long pid = Long.parseLong(each.substring(NAME.length()));
            try {
                if (ProcessHandle.of(pid).isEmpty()) remove(each, network(pid));
            } catch (IOException removedMeanwhile) {
                // Another run that starts at this moment removes the same leftovers.
            }
        }
    }

    private static String network(long pid) {
        return "10." + (100 + pid / 250 % 100) + "." + pid % 250;
    }
}
