package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import org.junit.jupiter.api.Test;

class GrantsTest {
    private static final NodeId HOLDER = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);
    private static final LeaseTerms TERMS = new LeaseTerms(100, 0);

    private long now = 1_000;

    private Grants grants(long start, LeaseTerms terms) {
        return new Grants(start, terms, () -> now, Rules.ALL);
    }

    @Test
    void aLeaseIsSatOutToItsLastNanosecond() {
        Grants grants = grants(1, TERMS);
        assertThat(grants.isFree(HOLDER, OTHER)).isTrue();
        assertThat(grants.grant(HOLDER, 60)).isEqualTo(60);
        now = 1_059;
        assertThat(grants.isFree(HOLDER, OTHER)).isFalse();
        assertThat(grants.isFree(HOLDER, HOLDER))
                .as("its holder may have a newer epoch")
                .isTrue();
        assertThat(grants.isFree(null, OTHER)).as("promised to nobody").isTrue();
        assertThat(grants.isFree(OTHER, HOLDER))
                .as("another leader's partition")
                .isTrue();
        now = 1_060;
        assertThat(grants.isFree(HOLDER, OTHER)).isTrue();
    }

    @Test
    void noLeaseIsLongerThanTheTerms() {
        Grants grants = grants(1, TERMS);
        assertThat(grants.grant(HOLDER, 500)).isEqualTo(100);
        now = 1_100;
        assertThat(grants.isFree(HOLDER, OTHER)).isTrue();
    }

    @Test
    void aShorterLeaseDoesNotEndALongerOne() {
        Grants grants = grants(1, TERMS);
        grants.grant(HOLDER, 100);
        now = 1_010;
        grants.grant(HOLDER, 20);
        now = 1_099;
        assertThat(grants.isFree(HOLDER, OTHER)).isFalse();
        grants.grant(HOLDER, 20);
        now = 1_118;
        assertThat(grants.isFree(HOLDER, OTHER)).isFalse();
    }

    @Test
    void aQuestionWithoutALeaseGrantsNone() {
        Grants grants = grants(1, TERMS);
        assertThat(grants.grant(HOLDER, 0)).isZero();
        assertThat(grants.isFree(HOLDER, OTHER)).isTrue();
    }

    @Test
    void aProcessThatWasStartedAgainSitsOutWhatTheFormerOneMayHaveGranted() {
        Grants grants = grants(2, TERMS);
        now = 1_099;
        assertThat(grants.isFree(null, OTHER)).isFalse();
        now = 1_100;
        assertThat(grants.isFree(null, OTHER)).isTrue();
        assertThat(grants(1, TERMS).isFree(null, OTHER))
                .as("there was none before")
                .isTrue();
        assertThat(grants(2, LeaseTerms.NONE).isFree(null, OTHER)).isTrue();
    }

    @Test
    void aLeaderCountsOnLessThanItWasGrantedByTwiceTheDrift() {
        assertThat(new LeaseTerms(1_000, 0).heldNanos(1_000)).isEqualTo(1_000);
        assertThat(new LeaseTerms(1_000, 110_000).heldNanos(1_000)).isEqualTo(780);
        assertThat(new LeaseTerms(1_000, 1).heldNanos(1_000)).as("rounded down").isEqualTo(999);
    }

    @Test
    void termsThatNoClockKeepsAreRefused() {
        assertThatThrownBy(() -> new LeaseTerms(-1, 0)).hasMessageContaining("lengthNanos: -1");
        assertThatThrownBy(() -> new LeaseTerms(1, -1)).hasMessageContaining("driftPpmMax: -1");
        assertThatThrownBy(() -> new LeaseTerms(1, 500_000)).hasMessageContaining("driftPpmMax: 500000");
        assertThat(new LeaseTerms(0, 499_999).lengthNanos()).isZero();
    }

    @Test
    void withoutLeasesNoClockIsRead() {
        Grants grants = new Grants(
                2,
                LeaseTerms.NONE,
                () -> {
                    throw new AssertionError("the clock is read");
                },
                Rules.ALL);
        assertThat(grants.grant(HOLDER, 10)).isZero();
        assertThat(grants.isFree(HOLDER, OTHER)).isTrue();
    }
}
