package io.quorate.server.cluster;

import io.quorate.core.control.bootstrap.Arrival;
import io.quorate.core.control.bootstrap.ArrivalMessage;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Division;
import io.quorate.core.table.Table;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerBridge;
import io.quorate.server.peer.PeerLink;
import io.quorate.server.peer.PeerListener;
import io.quorate.storage.StandingFile;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Brings a node without a cluster into one: an [Arrival] over real connections and a real file.
///
/// On the node's thread, which may block on the disk: no client is served yet.
public final class Gathering implements PeerListener {
    /// Receives the result, by one last call of [#gathered] or [#refused].
    public interface Owner {
        /// The reason why the node must not belong to a cluster, before its data folder says that it does; empty if
        /// there is none.
        Optional<String> objection(Standing standing);

        /// The node belongs to a cluster, and its data folder says so.
        void gathered(Standing standing);

        /// The node cannot join, and an operator has to act.
        void refused(String reason);
    }

    private final PeerBridge network;
    private final StandingFile file;
    private final Owner owner;
    private final Arrival arrival;
    private String waitsFor = "";

    /// @param standing the node's identity and cluster in the data folder so far
    /// @param newcomer the node's introduction to others
    /// @param list addresses of the nodes that are to form the cluster
    /// @param division that of the table `default`, if this node forms the cluster
    /// @param initial the partitions with which tables by hash begin then
    /// @param tables tables of the single node whose data the folder holds; empty if there is no such data
    public Gathering(
            PeerBridge network,
            StandingFile file,
            Standing standing,
            Newcomer newcomer,
            List<Endpoint> list,
            Division division,
            LayoutPolicy initial,
            Optional<List<Table>> tables,
            Owner owner) {
        this.network = network;
        this.file = file;
        this.owner = owner;
        List<String> places = list.stream().map(Endpoint::toString).toList();
        arrival = new Arrival(
                standing,
                newcomer,
                places,
                Partitioning.DEFAULT,
                division,
                tables,
                new SecureRandom(),
                new ArrivalEnv());
        arrival.beginWith(initial);
    }

    /// See [Arrival#expect].
    public void expect(IntSupplier count) {
        arrival.expect(count);
    }

    /// See [Arrival#restoreFrom].
    public void restoreFrom(String source, Arrival.BackupReader reader) {
        arrival.restoreFrom(source, reader);
    }

    /// The node's introduction to others.
    public Introduction introduction() {
        return arrival.introduction();
    }

    /// The reason for waiting, in words; empty while it is not known yet.
    public String waitsFor() {
        return waitsFor;
    }

    /// Takes the next step. Must be called a few times a second.
    public void tick() {
        arrival.tick();
        String why = arrival.waitsFor()
                + network.links().stream()
                        .filter(PeerLink::lacksSecret)
                        .map(link -> "; a connection was refused: " + link.problem())
                        .findFirst()
                        .orElse("");
        if (why.equals(waitsFor)) return;
        waitsFor = why;
        NodeLog.info("cluster.waits", "why", waitsFor);
    }

    private final class ArrivalEnv implements Arrival.Env {
        @Override
        public Optional<String> keep(Standing standing) {
            Optional<String> objection = standing.cluster().flatMap(_ -> owner.objection(standing));
            if (objection.isPresent()) return objection;
            try {
                file.write(standing);
                return Optional.empty();
            } catch (IOException failure) {
                return Optional.of("the data folder cannot be written: " + failure.getMessage());
            }
        }

        @Override
        public void introduce(Introduction self) {
            network.introduce(self);
        }

        @Override
        public List<Introduction> heard() {
            return network.heard();
        }

        @Override
        public void send(NodeId to, byte[] frame) {
            network.send(to, frame, false);
        }

        @Override
        public void arrived(Standing standing) {
            Standing.Belonging belonging = standing.cluster().orElseThrow();
            boolean isFormer =
                    standing.pledgedTo().filter(standing.node()::equals).isPresent();
            NodeLog.info(
                    isFormer ? "cluster.formed" : "cluster.joined",
                    "id",
                    Long.toHexString(belonging.clusterId()),
                    "founder",
                    belonging.founding().isPresent());
            owner.gathered(standing);
        }

        @Override
        public void refused(String reason) {
            owner.refused(reason);
        }
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        ArrivalMessage.decode(frame).ifPresent(message -> arrival.receive(from, message));
    }

    @Override
    public void heard(Introduction said) {
        tick();
    }

    @Override
    public void lost(NodeId node) {}

    @Override
    public void ended(ProcessId process) {
        // The node is dialled again, and may come back.
    }

    @Override
    public void removed() {
        throw new IllegalStateException("a node that never belonged to a cluster was removed from it");
    }
}
