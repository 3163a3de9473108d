package io.quorate.core.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Incarnation;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.membership.Sight;
import io.quorate.core.membership.Verdict;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Frames that are sent through a third node.
class DetoursTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId DEAF = new NodeId(2);
    private static final NodeId HELPER = new NodeId(3);
    private static final byte[] FRAME = {7, 7};

    private record Sent(NodeId to, byte[] frame) {}

    /// A clock that stands still, and callbacks that do nothing.
    private static final class World implements NodeEnv, io.quorate.core.membership.MembershipEnv {
        private final List<Sent> sent = new ArrayList<>();

        @Override
        public long monotonicNanos() {
            return 1;
        }

        @Override
        public long wallMicros() {
            return 1;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {}

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            sent.add(new Sent(to, frame));
        }

        @Override
        public void send(NodeId to, MembershipMessage message) {}

        @Override
        public void changed(Verdict verdict) {}

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }

    private final World world = new World();
    private final Membership membership = new Membership(SELF, 1, world, MembershipConfig.DEFAULT, Rules.ALL);

    private void says(NodeId observer, NodeId subject, Sight sight, NodeId other) {
        var opinions = List.of(
                new Opinion(subject, new Incarnation(1, 0), sight),
                new Opinion(other, new Incarnation(1, 0), Sight.HEARD));
        var row = new Row(observer, new Incarnation(1, 0), 1, opinions);
        membership.receive(observer, new Heartbeat(new Stamps(1, 1, Optional.empty()), row, List.of()));
    }

    private Detours detours(Sight ofDeaf, Sight ofHelper) {
        membership.setMembers(new TreeSet<>(List.of(SELF, DEAF, HELPER)));
        says(DEAF, SELF, ofDeaf, HELPER);
        says(HELPER, SELF, ofHelper, DEAF);
        var detours = new Detours(SELF, world);
        detours.follow(membership);
        return detours;
    }

    @Test
    void whoHearsThisNodeIsReachedDirectly() {
        detours(Sight.HEARD, Sight.HEARD).send(DEAF, FRAME, false);
        assertThat(world.sent).containsExactly(new Sent(DEAF, FRAME));
    }

    @Test
    void whoDoesNotHearThisNodeIsReachedByWayOfTheThird() {
        detours(Sight.RELAYED, Sight.HEARD).send(DEAF, FRAME, false);
        assertThat(world.sent).extracting(Sent::to).containsExactly(HELPER);

        var third = new World();
        Optional<Detours.Arrived> passed =
                new Detours(HELPER, third).receive(body(world.sent.getFirst().frame()));
        assertThat(passed).isEmpty();
        assertThat(third.sent).extracting(Sent::to).containsExactly(DEAF);

        Detours.Arrived arrived = new Detours(DEAF, new World())
                .receive(body(third.sent.getFirst().frame()))
                .orElseThrow();
        assertThat(arrived.from()).isEqualTo(SELF);
        assertThat(arrived.frame()).isEqualTo(FRAME);
    }

    @Test
    void heartbeatsGoDirectlyTooSoThatTheyAreHeardWhenTheLinkIsWhole() {
        detours(Sight.RELAYED, Sight.HEARD).send(DEAF, FRAME, true);
        assertThat(world.sent).extracting(Sent::to).containsExactly(DEAF, HELPER);
    }

    @Test
    void whoNobodyReachesIsTriedDirectly() {
        detours(Sight.RELAYED, Sight.RELAYED).send(DEAF, FRAME, false);
        assertThat(world.sent).containsExactly(new Sent(DEAF, FRAME));
    }

    private static ByteSource body(byte[] message) {
        var source = new ByteSource(message);
        assertThat(source.getByte()).isEqualTo(Detours.KIND);
        return source.slice(source.getInt());
    }
}
