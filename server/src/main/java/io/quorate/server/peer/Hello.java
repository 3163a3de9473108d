package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.FolderHistory;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;

/// The first message of each end.
///
/// ```
/// | instance u64 | nonce u8 * 32 | has password u8 | introduction | use u8 | has secret u8 | compresses u8 |
/// | knows tickets u8 | is in doubt u8 | former cluster u64 | history of the folder | newer fields |
/// ```
///
/// @param instance random number of the process: distinguishes two processes that run from copies of one folder
/// @param nonce random bytes for this connection
/// @param hasPassword whether this end requires the proof of a secret
/// @param use what this end opens the connection for
/// @param hasSecret whether this end can prove a secret, which it need not require of others
/// @param compresses whether this end offers [Compression]
/// @param knowsTickets whether this end reads and sends proofs with [Tickets]
/// @param folder empty from a release that keeps no record of its folder
record Hello(
        long instance,
        byte[] nonce,
        boolean hasPassword,
        Introduction introduction,
        Use use,
        boolean hasSecret,
        boolean compresses,
        boolean knowsTickets,
        Optional<PeerWitness.Folder> folder) {
    /// The purpose of a connection.
    enum Use {
        /// All frames.
        ALL(1),
        /// Heartbeats, beside the connection for all frames.
        BEATS(2);

        private final int code;

        Use(int code) {
            this.code = code;
        }

        private static Use of(int code) {
            for (Use each : values()) if (each.code == code) return each;
            throw new MalformedException("use " + code + " of a connection");
        }
    }

    static final int NONCE_BYTES = 32;

    private static final int BYTES = 256;

    NodeId node() {
        return process().node();
    }

    ProcessId process() {
        return introduction.newcomer().process();
    }

    /// The processes that have used its folder, as far as it names them.
    FolderHistory history() {
        return folder.map(PeerWitness.Folder::history)
                .orElseGet(() -> FolderHistory.of(process().start(), instance));
    }

    /// True if `quorate recover` has taken this end's folder out of the cluster of another end.
    boolean supersedes(Hello other) {
        return folder.isPresent()
                && PeerAdmission.clusterId(other.introduction())
                        .equals(Optional.of(folder.get().formerClusterId()));
    }

    /// True if both ends offer compression, and are in different regions.
    boolean isCompressedWith(Hello other) {
        return compresses
                && other.compresses
                && !introduction
                        .newcomer()
                        .description()
                        .region()
                        .equals(other.introduction.newcomer().description().region());
    }

    String name() {
        return introduction.newcomer().description().name();
    }

    /// The feature level that its program supports.
    int level() {
        return introduction.newcomer().description().level();
    }

    /// The address of its peer port, if it gives one.
    Optional<Endpoint> endpoint() {
        return Addresses.of(introduction.newcomer().description()).map(Addresses::peer);
    }

    /// The node in the format of log messages and refusals.
    @Override
    public String toString() {
        String at = endpoint().map(endpoint -> ", at " + endpoint).orElse("");
        return name() + " (node " + process() + at + ")";
    }

    byte[] encode() {
        var sink = new ByteSink(BYTES);
        sink.putLong(instance);
        sink.putBytes(nonce);
        sink.putByte(hasPassword ? 1 : 0);
        introduction.encode(sink);
        sink.putByte(use.code);
        sink.putByte(hasSecret ? 1 : 0);
        if (compresses || knowsTickets || folder.isPresent()) sink.putByte(compresses ? 1 : 0);
        if (knowsTickets || folder.isPresent()) sink.putByte(knowsTickets ? 1 : 0);
        folder.ifPresent(its -> {
            sink.putByte(its.isInDoubt() ? 1 : 0);
            sink.putLong(its.formerClusterId());
            its.history().encode(sink);
        });
        return sink.toByteArray();
    }

    /// @throws MalformedException if the bytes are not a valid message
    static Hello decode(byte[] body) {
        var source = new ByteSource(body);
        long instance = source.getLong();
        byte[] nonce = source.getBytes(NONCE_BYTES);
        boolean hasPassword = source.getByte() != 0;
        var introduction = Introduction.decode(source);
        // Programs before the last release may end here. They are read, so that their refusal can name the cause.
        Use use = source.remaining() == 0 ? Use.ALL : Use.of(source.getByte());
        boolean hasSecret = source.remaining() == 0 ? hasPassword : source.getByte() != 0;
        boolean compresses = source.remaining() > 0 && source.getByte() == 1;
        boolean knowsTickets = source.remaining() > 0 && source.getByte() == 1;
        Optional<PeerWitness.Folder> folder = Optional.empty();
        if (source.remaining() > 0) {
            boolean isInDoubt = source.getByte() == 1;
            long formerClusterId = source.getLong();
            folder = Optional.of(new PeerWitness.Folder(FolderHistory.decode(source), isInDoubt, formerClusterId));
        }
        return new Hello(instance, nonce, hasPassword, introduction, use, hasSecret, compresses, knowsTickets, folder);
    }
}
