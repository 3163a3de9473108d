package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Node 1 holds a lease of node 2.
class LeaseClockTest implements Confirmations.Reader {
    private static final ProcessId ONE = new ProcessId(new NodeId(1), 1);
    private static final ProcessId TWO = new ProcessId(new NodeId(2), 1);
    private static final long LEASE_NANOS = LeaseTerms.DEFAULT.lengthNanos();

    private long monotonicNanos = 7;
    private long wallNanos = 1_800_000_000_000_000_000L;
    private final List<ShardMessage> sent = new ArrayList<>();
    private final Confirmations one = confirmations(ONE);
    private final Confirmations two = confirmations(TWO);

    @Override
    public void confirmed() {}

    @Override
    public void refused(long promised) {
        throw new AssertionError("refused for epoch " + promised);
    }

    private Confirmations confirmations(ProcessId self) {
        var held = new LeaseClock(() -> monotonicNanos, () -> wallNanos / 1_000);
        return new Confirmations(
                self, (_, message) -> sent.add(message), LeaseTerms.DEFAULT, () -> monotonicNanos, held, Rules.ALL);
    }

    private Confirmations.Reads lead() {
        two.promised(0, 5);
        two.follows(0, ONE.node());
        var reads = one.reignBegins(0, new Assignment(5, ONE, List.of(ONE.node(), TWO.node()), List.of()), this);
        renew(reads);
        return reads;
    }

    private void renew(Confirmations.Reads reads) {
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        two.receive(ONE.node(), sent.getLast());
        one.receive(TWO.node(), sent.getLast());
        assertThat(reads.hasFreshLease()).isTrue();
    }

    @Test
    void aSuspendEndsTheLeaseButNotItsGrant() {
        Confirmations.Reads reads = lead();
        wallNanos += LEASE_NANOS;
        assertThat(reads.hasFreshLease()).isFalse();
        assertThat(two.mayPromise(0, new NodeId(3))).isFalse();
        renew(reads);
    }

    @Test
    void aWallClockThatIsSetBackNeitherProlongsALeaseNorHidesASuspend() {
        Confirmations.Reads reads = lead();
        wallNanos -= 100 * LEASE_NANOS;
        monotonicNanos += LEASE_NANOS;
        renew(reads);
        wallNanos += LEASE_NANOS;
        assertThat(reads.isLeased()).isFalse();
    }

    @Test
    void aLeaseIsNotFreshInItsSecondHalf() {
        Confirmations.Reads reads = lead();
        wallNanos += LEASE_NANOS / 2;
        monotonicNanos += LEASE_NANOS / 2;
        assertThat(reads.hasFreshLease()).isFalse();
        assertThat(reads.isLeased()).isTrue();
    }
}
