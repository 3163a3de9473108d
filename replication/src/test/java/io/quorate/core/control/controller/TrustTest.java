package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A controller's experience with nodes 1 to 3, of which node 1 leads the only partition.
class TrustTest {
    private static final long BEGIN = 5_000;
    private static final int FAIL = 10;
    private static final int CALM = 100;
    private static final int STEADY = 1_500;
    private static final PartitionId PARTITION = new PartitionId(1, 0);

    private final Trust trust = new Trust(new ControllerConfig(FAIL, 1, STEADY, 1, 1), BEGIN);
    private Metadata metadata =
            apply(Samples.cluster(3, 1), new Change.EpochGiven(PARTITION, 1, process(1), replicas(1, 2, 3)));

    private void observe(long time, NodeId... suspected) {
        trust.observe(BEGIN + time, metadata, new Observations(new TreeSet<>(List.of(suspected)), new TreeMap<>()));
    }

    private void restartAt(long time, int number) {
        Member member = metadata.members().find(node(number)).orElseThrow();
        var next = new Newcomer(new ProcessId(member.id(), member.start() + 1), member.description());
        metadata = apply(metadata, new Change.Started(next));
        observe(time);
    }

    private void assertSteadyFrom(long time, int number) {
        observe(time - 1);
        assertThat(trust.isSteady(node(number))).as("before %d", time).isFalse();
        observe(time);
        assertThat(trust.isSteady(node(number))).as("at %d", time).isTrue();
    }

    @Test
    void aNodeIsProvenOnceItWasWatchedAndANewOneAtOnce() {
        observe(0);
        assertThat(trust.isSteady(node(1))).isTrue();
        observe(CALM - 1);
        assertThat(trust.isProven(node(1))).isFalse();
        metadata = apply(metadata, new Change.Joined(Samples.newcomer(4)));
        observe(CALM - 1);
        assertThat(trust.isProven(node(4))).isTrue();
        observe(CALM);
        assertThat(trust.isProven(node(1))).isTrue();
    }

    @Test
    void aNodeThatStopsIsNotSteady() {
        var none = new TreeSet<NodeId>();
        trust.observe(BEGIN, metadata, new Observations(none, none, new TreeSet<>(List.of(node(2))), new TreeMap<>()));
        assertThat(trust.isSteady(node(2))).isFalse();
        assertThat(trust.isSteady(node(3))).isTrue();
    }

    @Test
    void aProcessThatHasEndedCannotLeadButItsCopiesWaitForARestart() {
        observe(0);
        var ended = new TreeSet<>(List.of(node(2)));
        trust.observe(BEGIN + 1, metadata, new Observations(ended, ended, new TreeMap<>()));
        assertThat(trust.isUnfitToLead(node(2))).isTrue();
        assertThat(trust.isUnfitToLead(node(3))).isFalse();
        trust.observe(BEGIN + 1 + FAIL, metadata, new Observations(ended, ended, new TreeMap<>()));
        assertThat(trust.isFailed(node(2))).isFalse();
        observe(2 + FAIL);
        assertThat(trust.isUnfitToLead(node(2))).isFalse();
    }

    @Test
    void aNodeHasFailedAfterALastingSuspicionAndWhenItIsRemoved() {
        observe(0, node(2));
        assertThat(trust.isSteady(node(2))).isFalse();
        observe(FAIL - 1, node(2));
        assertThat(trust.isFailed(node(2))).isFalse();
        observe(FAIL, node(2));
        assertThat(trust.isFailed(node(2))).isTrue();
        observe(FAIL + 1);
        assertThat(trust.isFailed(node(2))).isFalse();

        assertThat(trust.isFailed(node(3))).isFalse();
        metadata = apply(metadata, new Change.Removed(node(3)));
        observe(FAIL + 2);
        assertThat(trust.isFailed(node(3))).isTrue();
        assertThat(trust.isSteady(node(3))).isFalse();
        assertThat(trust.isProven(node(3))).isFalse();
    }

    @Test
    void aSecondFailureSoonAfterTheFirstIsTheSameTrouble() {
        observe(0);
        restartAt(1_000, 1);
        restartAt(1_000 + CALM - 1, 1);
        assertSteadyFrom(1_000 + CALM - 1 + CALM, 1);
    }

    @Test
    void aRelapseDoublesTheTimeOfALeaderUntilItWasSteady() {
        observe(0);
        restartAt(1_000, 1);
        restartAt(1_000 + CALM, 1);
        assertSteadyFrom(1_000 + CALM + 2 * CALM, 1);
        restartAt(1_000 + CALM + STEADY, 1);
        assertSteadyFrom(1_000 + CALM + STEADY + CALM, 1);
    }

    @Test
    void aNodeThatReceivesACopyRelapsesAndAnIdleOneDoesNot() {
        metadata = apply(apply(metadata, new Change.Joined(Samples.newcomer(4))), new Change.Admitted(node(4)));
        observe(0);
        restartAt(1_000, 4);
        restartAt(1_000 + CALM, 4);
        assertSteadyFrom(1_000 + 2 * CALM, 4);
        metadata = apply(metadata, new Change.LearnerAdded(PARTITION, node(4)));
        restartAt(3_000, 4);
        restartAt(3_000 + CALM, 4);
        assertSteadyFrom(3_000 + CALM + 2 * CALM, 4);
    }

    @Test
    void aLeaderThatCouldNotServeIsDistrustedForTheLongestTime() {
        observe(1_000);
        trust.stalled(node(1));
        trust.stalled(node(9));
        assertSteadyFrom(1_000 + STEADY, 1);
        assertThat(trust.isFailed(node(9))).isTrue();
    }
}
