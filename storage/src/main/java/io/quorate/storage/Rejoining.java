package io.quorate.storage;

import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The way of a cluster's node from a damaged folder to an empty one, with which it joins its cluster again.
///
/// ```
/// PEERS         a line "cluster self", then a line "node address" for each other member
/// DAMAGED       the name of the folder that the data are about to be moved to
/// damaged-TIME  the former data, as a data folder of their own. Only an operator deletes them
/// ```
///
/// Each step may be repeated after a crash. All calls block on the disk, and need the folder's lock.
public final class Rejoining {
    private static final String PEERS = "PEERS";
    private static final String DAMAGED = "DAMAGED";
    private static final List<String> DATA = List.of(
            "log",
            "rows",
            DataFolder.SHARDS,
            StandingFile.NAME,
            HistoryFile.NAME,
            DataFolder.FUNCTIONS,
            DataFolder.ACCOUNTS,
            "ORIGIN");

    /// Fewer other members are no majority without this node.
    private static final int PEERS_MIN = 2;

    private static final String ASIDE = "damaged-";

    /// A disk that damages the data again and again must not be filled with their copies.
    private static final int ASIDE_MAX = 2;

    /// A node's last knowledge of its cluster, which outlasts damage to all its other files.
    ///
    /// @param addresses of the peer ports of the other members that have data
    public record Peers(long clusterId, NodeId self, SortedMap<NodeId, Endpoint> addresses) {}

    private final Path folder;

    Rejoining(Path folder) {
        this.folder = folder;
    }

    public void remember(Peers peers) throws IOException {
        var text = new StringBuilder(peers.clusterId() + " " + peers.self().value() + "\n");
        peers.addresses().forEach((node, address) -> text.append(node.value() + " " + address + "\n"));
        write(PEERS, text.toString());
    }

    /// The remembered peers; empty if there are none, or the file is damaged, too.
    public Optional<Peers> peers() {
        try {
            List<String> lines = Files.readAllLines(folder.resolve(PEERS));
            SortedMap<NodeId, Endpoint> addresses = new TreeMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] words = line.split(" ", -1);
                addresses.put(
                        new NodeId(Long.parseLong(words[0])),
                        Endpoint.parse(words[1]).orElseThrow());
            }
            String[] first = lines.getFirst().split(" ", -1);
            return Optional.of(new Peers(Long.parseLong(first[0]), new NodeId(Long.parseLong(first[1])), addresses));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException _) {
            return Optional.empty();
        }
    }

    /// Has the next start set the data aside.
    ///
    /// @return false if that is not [possible][#isPossible], so that they stay
    public boolean giveUp() throws IOException {
        if (!isPossible()) return false;
        write(DAMAGED, ASIDE + System.currentTimeMillis());
        return true;
    }

    /// True if the node knows a cluster that could rebuild its data, and has not set too many aside before.
    public boolean isPossible() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(ASIDE))
                                    .count()
                            < ASIDE_MAX
                    && peers().filter(its -> its.addresses().size() >= PEERS_MIN && isOfOwnCluster(its))
                            .isPresent();
        }
    }

    /// False after `quorate recover`, which begins another cluster.
    private boolean isOfOwnCluster(Peers peers) {
        try {
            return new StandingFile(folder)
                    .read()
                    .flatMap(Standing::cluster)
                    .filter(cluster -> cluster.clusterId() == peers.clusterId())
                    .isPresent();
        } catch (UnusableStoreException unusable) {
            return unusable.isDamage();
        }
    }

    /// Moves data that were given up out of the way, and gives the node a new identity. It is no founder, so it never
    /// forms a cluster of its own.
    ///
    /// @return the folder with the former data; empty if none were given up
    public Optional<Path> setAside() throws IOException {
        if (Files.notExists(folder.resolve(DAMAGED))) return Optional.empty();
        Peers peers = peers().orElseThrow(() -> new IOException(folder.resolve(PEERS) + " cannot be read"));
        Path aside = Files.createDirectories(folder.resolve(Files.readString(folder.resolve(DAMAGED))));
        Files.copy(folder.resolve("FORMAT"), aside.resolve("FORMAT"), StandardCopyOption.REPLACE_EXISTING);
        int shardCount = DataFolder.shardCount(folder);
        Files.writeString(aside.resolve(DataFolder.SHARD_COUNT), shardCount + "\n");
        for (String name : DATA) {
            if (Files.exists(folder.resolve(name)) && Files.notExists(aside.resolve(name)))
                Files.move(folder.resolve(name), aside.resolve(name));
        }
        SyncedFiles.syncFolder(aside);
        Files.createDirectories(folder.resolve("log"));
        Files.createDirectories(folder.resolve("rows"));
        DataFolder.makeShards(folder, shardCount);
        var cluster = new Standing.Belonging(
                peers.clusterId(),
                Optional.empty(),
                List.copyOf(peers.addresses().keySet()));
        new StandingFile(folder)
                .write(Standing.first(new NodeId(new SecureRandom().nextLong(1, Long.MAX_VALUE)))
                        .belonging(cluster));
        Files.delete(folder.resolve(DAMAGED));
        SyncedFiles.syncFolder(folder);
        return Optional.of(aside);
    }

    private void write(String name, String text) throws IOException {
        new NoteFile(folder, name).write(text);
    }
}
