package io.quorate.core.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.table.UseReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class BandwidthTest {
    private static final long MILLI = 1_000_000;

    private long nowNanos;
    private final Bandwidth bandwidth = new Bandwidth(() -> nowNanos);

    private void work(long nanos) {
        nowNanos += nanos;
        bandwidth.worked(nowNanos - nanos);
    }

    @Test
    void movesRestOnlyWhileClientsKeepTheNodeBusy() {
        work(10 * MILLI);
        assertThat(bandwidth.restNanos()).isZero();
        bandwidth.leads(1_000);
        work(10 * MILLI);
        assertThat(bandwidth.restNanos()).isEqualTo(70 * MILLI);
        bandwidth.leads(100);
        assertThat(bandwidth.restNanos())
                .as("after the move has slowed the clients down")
                .isEqualTo(70 * MILLI);
        bandwidth.leads(0);
        assertThat(bandwidth.restNanos()).isZero();
    }

    @Test
    void restsAreShortWhileThreadAndMachineHaveTimeLeft() {
        bandwidth.leads(1_000);
        bandwidth.measured(new UseReport.Work(30, 120));
        work(10 * MILLI);
        assertThat(bandwidth.restNanos()).isEqualTo(10 * MILLI);

        nowNanos += 20_000 * MILLI;
        work(10 * MILLI);
        assertThat(bandwidth.restNanos()).as("without a recent measurement").isEqualTo(70 * MILLI);

        for (UseReport.Work busy : List.of(new UseReport.Work(95, 700), new UseReport.Work(30, 10))) {
            nowNanos += bandwidth.restNanos();
            bandwidth.measured(busy);
            work(10 * MILLI);
            assertThat(bandwidth.restNanos()).isEqualTo(70 * MILLI);
        }
    }

    @Test
    void aStepThatHasWaitedForAFailoverEarnsNoLongRest() {
        bandwidth.leads(1_000);
        work(5_000 * MILLI);
        assertThat(bandwidth.restNanos()).isEqualTo(700 * MILLI);
    }

    @Test
    void aNodeThatLeadsNothingRestsWhileTheOthersAreBusy() {
        bandwidth.othersLead(1_000);
        bandwidth.leads(0);
        work(10 * MILLI);
        assertThat(bandwidth.restNanos()).isEqualTo(70 * MILLI);
    }
}
