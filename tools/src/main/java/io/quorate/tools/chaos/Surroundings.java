package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.ClusterProcesses.Site;
import io.quorate.cli.cluster.Hosts;
import io.quorate.cli.cluster.MountedDisk;
import io.quorate.cli.cluster.NotPrivilegedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The hosts and disks of a cluster's nodes: network namespaces and file systems of our own if that is allowed,
/// otherwise this machine's, which cannot fail.
///
/// @param whyNot the reason why power and network faults are not possible; empty if they are
record Surroundings(int count, Path folder, Optional<Hosts> hosts, List<MountedDisk> disks, Optional<String> whyNot)
        implements AutoCloseable {
    /// @param folder for the data, if there are no disks of our own
    static Surroundings open(int count, int diskMegabytes, Path folder) throws IOException {
        List<MountedDisk> disks = new ArrayList<>();
        try {
            for (int node = 0; node < count; node++) disks.add(MountedDisk.ext4(diskMegabytes));
            return new Surroundings(count, folder, Optional.of(Hosts.open(count)), disks, Optional.empty());
        } catch (NotPrivilegedException refused) {
            for (MountedDisk disk : disks) disk.close();
            return new Surroundings(
                    count, folder, Optional.empty(), List.of(), Optional.of(String.valueOf(refused.getMessage())));
        }
    }

    /// The site of each node.
    List<Site> sites() {
        return IntStream.range(0, count).mapToObj(this::site).toList();
    }

    /// The address at which the nodes reach this machine.
    String ownAddress() {
        return hosts.map(Hosts::ownAddress).orElse("127.0.0.1");
    }

    private Site site(int node) {
        Path data = disks.isEmpty()
                ? folder.resolve(ClusterProcesses.name(node))
                : disks.get(node).folder().resolve("data");
        return hosts.map(ours -> new Site(ours.address(node), ours.before(node), data))
                .orElseGet(() -> Site.local(data));
    }

    /// The network between the nodes.
    Hosts network() {
        return hosts.orElseThrow();
    }

    /// The disk of a node.
    MountedDisk disk(int node) {
        return disks.get(node);
    }

    /// Removes the hosts and disks. The nodes must have ended.
    @Override
    public void close() throws IOException {
        for (MountedDisk disk : disks) disk.close();
        if (hosts.isPresent()) hosts.get().close();
    }
}
