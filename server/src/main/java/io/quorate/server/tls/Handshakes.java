package io.quorate.server.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.guard.Audit;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The connections of clients that have not finished their handshake, on all ports of one event loop.
///
/// Their number and their memory are bounded. At a bound the oldest connection is closed, because a real client needs
/// only milliseconds.
public final class Handshakes {
    /// Handshakes that may run for clients above the limit of the node or of their address: they are told so over TLS.
    private static final int SPARE = Math.min(32, OpenFiles.ofThisProcess().strangersMax());
    /// Memory for first records that have arrived in part, and for handshakes that are larger than usual. A real hello
    /// has 2 KiB, and nearly always arrives whole.
    static final long PARTS_BYTES_MAX = 4 << 20;

    private final Credentials credentials;
    private final HandshakeLog log = new HandshakeLog();
    private final SmallRecords.Scratch scratch = new SmallRecords.Scratch();
    private final SequencedSet<Handshake> unfinished = new LinkedHashSet<>();
    /// The handshakes that hold some of that memory.
    private final SequencedSet<Handshake> holding = new LinkedHashSet<>();
    /// The handshakes whose addresses had reached their limits of connections.
    private final SequencedSet<Handshake> aboveLimit = new LinkedHashSet<>();

    private long partsBytes;

    public Handshakes(Credentials credentials) {
        this.credentials = credentials;
    }

    /// Gives each failed handshake a line in the audit log, too. Before the first connection.
    public void auditTo(Audit audit, Audit.Via via) {
        log.auditTo(audit, via);
    }

    /// Begins with a new connection to a TLS port.
    ///
    /// @param port the key of the port, for the log
    /// @param then runs after the handshake, and adds the handlers that see the decrypted bytes
    public void begin(Channel channel, String port, Runnable then) {
        add(channel, new Handshake(this, channel, port, then));
    }

    /// As [#begin], for a connection whose address has reached its limit. Only a few of these run, of all addresses.
    public void beginAboveLimit(Channel channel, String port, Runnable then) {
        if (aboveLimit.size() >= SPARE) {
            aboveLimit.removeFirst().abort("crowded: the address has reached limits.address-connections");
        }
        var handshake = new Handshake(this, channel, port, then);
        aboveLimit.add(handshake);
        add(channel, handshake);
    }

    private void add(Channel channel, Handshake handshake) {
        unfinished.add(handshake);
        channel.pipeline().addLast(handshake);
    }

    /// Begins with a new connection to a plain port, which is refused if it speaks TLS.
    ///
    /// @param port the key of the port, for the log
    public void refuseTls(Channel channel, String port) {
        channel.pipeline().addLast(new PlainOnly(log, port));
    }

    /// Closes the oldest connections, so that handshakes do not use up the files of the process.
    ///
    /// @param room number of clients that the node may still take
    public void limitTo(long room) {
        while (unfinished.size() > Math.max(room, 0) + SPARE) {
            unfinished.removeFirst().abort("crowded: more unfinished handshakes than maxclients has room for");
        }
    }

    /// Number of connections that were refused because of TLS. Any thread may call.
    public long failedCount() {
        return log.count();
    }

    Credentials credentials() {
        return credentials;
    }

    SslHandler newHandler(Channel channel) {
        return credentials.clientHandler(channel, scratch);
    }

    HandshakeLog log() {
        return log;
    }

    /// Notes that a handshake holds more input, or nothing any more.
    void holds(Handshake handshake, int changeBytes) {
        partsBytes += changeBytes;
        if (changeBytes < 0) {
            holding.remove(handshake);
            return;
        }
        holding.add(handshake);
        while (partsBytes > PARTS_BYTES_MAX) {
            holding.removeFirst().abort("crowded: unfinished handshakes hold too much input");
        }
    }

    void ended(Handshake handshake) {
        unfinished.remove(handshake);
        aboveLimit.remove(handshake);
    }
}
