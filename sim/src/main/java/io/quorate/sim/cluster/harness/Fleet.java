package io.quorate.sim.cluster.harness;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The nodes of a run and the network between them.
///
/// @param <P> the processes of the nodes
public final class Fleet<P extends SimProcess> {
    private final List<SimNode<P>> nodes = new ArrayList<>();
    private final SimNetwork network;
    private final VirtualTime time;
    private final Trace trace;

    public Fleet(VirtualTime time, Chance chance, Trace trace) {
        this.time = time;
        this.trace = trace;
        network = new SimNetwork(time, chance, trace, this::deliver);
    }

    public void add(SimNode<P> node) {
        nodes.add(node);
        node.onKilled(this::tellEnded);
    }

    /// Forgets a node that never starts again, so that no client asks it.
    public void remove(SimNode<P> node) {
        nodes.remove(node);
    }

    /// Lets the other nodes know that a process has ended: soon after, they find its port closed.
    private void tellEnded(ProcessId ended) {
        var chance = new Chance(time.nowNanos());
        for (SimNode<P> other : nodes) {
            NodeId id = other.id();
            if (id.equals(ended.node())) continue;
            time.after(chance.between(20_000_000, 100_000_000), () -> {
                boolean isCut = network.isCut(id, ended.node()) || network.isCut(ended.node(), id);
                if (!isCut) process(id).ifPresent(process -> process.ended(ended));
            });
        }
    }

    /// All nodes, up or down.
    public List<SimNode<P>> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    public List<NodeId> ids() {
        return nodes.stream().map(SimNode::id).toList();
    }

    /// The node with an identity; empty if that node has lost its folder, and its identity with it.
    public Optional<SimNode<P>> find(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /// The running process of a node; empty if the node is down.
    public Optional<P> process(NodeId id) {
        return find(id).flatMap(SimNode::process);
    }

    /// All running processes.
    public Stream<P> processes() {
        return nodes.stream().flatMap(node -> node.process().stream());
    }

    public boolean isUp(NodeId id) {
        return process(id).isPresent();
    }

    public NodeId any(Chance chance) {
        return chance.oneOf(nodes).id();
    }

    /// The process of any node; empty if that node is down.
    public Optional<P> anyProcess(Chance chance) {
        return process(any(chance));
    }

    // ---- The network ----

    public SimNetwork network() {
        return network;
    }

    /// Cuts the link between two nodes, in both directions.
    public void cutLink(NodeId one, NodeId other) {
        network.cut(one, other);
        network.cut(other, one);
    }

    /// Cuts off a node.
    ///
    /// @param isDeaf true if the node receives no messages
    /// @param isMute true if no other node receives its messages
    public void cutOff(NodeId node, boolean isDeaf, boolean isMute) {
        for (SimNode<P> other : nodes) {
            if (other.id().equals(node)) continue;
            if (isDeaf) network.cut(other.id(), node);
            if (isMute) network.cut(node, other.id());
        }
    }

    private void deliver(NodeId from, NodeId to, byte[] frame, boolean isObsolete) {
        find(to).filter(SimNode::isUp).ifPresent(node -> {
            trace.add(frame);
            if (isObsolete) deliverObsolete(from, node.running(), frame);
            else node.receive(from, frame);
        });
    }

    /// A session that is given up shows in the trace, and so does a hand-over.
    private void deliverObsolete(NodeId from, P process, byte[] frame) {
        process.life().after(0, () -> {
            long before = trace.hash();
            process.receive(from, frame);
            if (trace.hash() != before) {
                throw new IllegalStateException(process.self() + " acts on an obsolete message of " + from);
            }
        });
    }
}
