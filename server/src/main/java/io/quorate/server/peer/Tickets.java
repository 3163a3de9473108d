package io.quorate.server.peer;

import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.SyncedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The file `TICKETS` of a data folder: the keys by which members without a `cluster-secret` know each other.
///
/// A node issues a ticket to each other member, once. From then on that member proves the ticket, and so needs no
/// password. The issuer derives the key from its seed and the holder's identity.
///
/// ```
/// | seed u8 * 32 | count | (issuer, holder, key u8 * 32) ... | count | holder ... | CRC32C u32 |
/// ```
///
/// A change waits for the disk, at most twice for each other member. Not thread-safe.
final class Tickets {
    /// @param holder the node that the ticket was issued to
    record Ticket(NodeId holder, byte[] key) {}

    private static final int BYTES_AT_FIRST = 512;

    private final Path file;
    private byte[] seed = new byte[Proof.BYTES];
    private final SortedMap<NodeId, Ticket> byIssuer = new TreeMap<>();
    /// The members that have stored this node's ticket.
    private final SortedSet<NodeId> holders = new TreeSet<>();
    /// True if the file has all of the above.
    private boolean isStored;

    /// Reads the file. Without a readable one the node has no tickets, and needs the password of the other members.
    Tickets(Path folder) {
        file = folder.resolve("TICKETS");
        try {
            read(Files.readAllBytes(file));
            isStored = true;
        } catch (IOException | MalformedException failure) {
            if (!(failure instanceof NoSuchFileException))
                NodeLog.warn("peer.tickets-lost", "file", file, "why", failure);
            byIssuer.clear();
            holders.clear();
            new SecureRandom().nextBytes(seed);
        }
    }

    private void read(byte[] bytes) {
        int length = bytes.length - Integer.BYTES;
        if (length < 0 || ByteBuffer.wrap(bytes).getInt(length) != Digests.crc32c(bytes, 0, length))
            throw new MalformedException("its checksum is wrong");
        var source = new ByteSource(bytes);
        seed = source.getBytes(Proof.BYTES);
        for (int left = source.getCount(NodeId.BYTES); left > 0; left--)
            byIssuer.put(NodeId.decode(source), new Ticket(NodeId.decode(source), source.getBytes(Proof.BYTES)));
        for (int left = source.getCount(NodeId.BYTES); left > 0; left--) holders.add(NodeId.decode(source));
    }

    /// The key of this node's ticket for another node.
    byte[] keyFor(NodeId holder) {
        return new Proof(seed)
                .of(ByteBuffer.allocate(Long.BYTES).putLong(holder.value()).array());
    }

    /// The ticket that another node has issued to this one.
    Optional<Ticket> from(NodeId issuer) {
        return Optional.ofNullable(byIssuer.get(issuer));
    }

    /// True if a member has stored this node's ticket.
    boolean isHeldBy(NodeId member) {
        return holders.contains(member);
    }

    /// Stores the ticket of another node.
    ///
    /// @return whether the ticket is durable
    boolean keep(NodeId issuer, Ticket ticket) {
        Ticket former = byIssuer.put(issuer, ticket);
        if (former == null || !Arrays.equals(former.key(), ticket.key())) isStored = false;
        return store();
    }

    /// Notes that a member has stored this node's ticket.
    void heldBy(NodeId member) {
        if (holders.add(member)) isStored = false;
        var _ = store();
    }

    /// Makes the seed and all tickets durable.
    ///
    /// @return false after a failure, which is logged
    boolean store() {
        if (isStored) return true;
        var sink = new ByteSink(BYTES_AT_FIRST);
        sink.putBytes(seed);
        sink.putVarint(byIssuer.size());
        byIssuer.forEach((issuer, ticket) -> {
            issuer.encode(sink);
            ticket.holder().encode(sink);
            sink.putBytes(ticket.key());
        });
        sink.putVarint(holders.size());
        holders.forEach(holder -> holder.encode(sink));
        sink.putInt(Digests.crc32c(sink.toByteArray()));
        try {
            var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
            SyncedFiles.replace(file, file.resolveSibling("TICKETS.new"), sink.toByteArray(), ownerOnly);
            isStored = true;
        } catch (IOException failure) {
            NodeLog.warn("peer.tickets-unsaved", "file", file, "why", failure);
        }
        return isStored;
    }
}
