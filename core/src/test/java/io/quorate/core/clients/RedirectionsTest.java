package io.quorate.core.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.HandNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedirectionsTest implements Redirections.Receivers {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final List<byte[]> KEYS = List.of(new byte[] {'a'}, new byte[0]);

    private final HandNetwork network = new HandNetwork();
    private final List<String> seen = new ArrayList<>();
    private final List<Redirections.Stream> streams = new ArrayList<>();
    private boolean isConnected = true;

    @Override
    public boolean has(long id) {
        return isConnected;
    }

    @Override
    public void invalidate(long id, List<byte[]> keys) {
        seen.add(keys.size() + " keys");
    }

    @Override
    public void disconnect(long id) {
        isConnected = false;
    }

    private Redirections start(NodeId node) {
        return new Redirections(new ProcessId(node, 1), network, _ -> network.others(node), this, network.at(node));
    }

    private void open() {
        start(B);
        start(A).open(7, streams::add, refusal -> seen.add(refusal.toString()));
        network.run(Duration.ofSeconds(10));
    }

    @Test
    void eachInvalidationArrivesOnceAndTheReceiverOutlastsTheStream() {
        network.repeat();
        open();
        assertThat(streams.getFirst().send(KEYS)).isTrue();
        streams.getFirst().end();
        network.run(Duration.ofSeconds(10));
        assertThat(seen).containsExactly("2 keys");
        assertThat(isConnected).isTrue();
    }

    @Test
    void aLostInvalidationDisconnectsTheReceiver() {
        open();
        network.isolate(A);
        assertThat(streams.getFirst().send(KEYS)).isTrue();
        network.heal();
        network.run(Duration.ofSeconds(2));
        assertThat(isConnected).isFalse();
        assertThat(streams.getFirst().send(KEYS)).isFalse();
    }

    @Test
    void aSilentSenderDisconnectsTheReceiver() {
        open();
        network.isolate(A);
        network.run(Duration.ofSeconds(5));
        assertThat(isConnected).isFalse();
    }

    @Test
    void noStreamOpensToASilentNode() {
        network.isolate(B);
        open();
        assertThat(streams).isEmpty();
        assertThat(seen).singleElement().asString().contains("TRYAGAIN");
    }
}
