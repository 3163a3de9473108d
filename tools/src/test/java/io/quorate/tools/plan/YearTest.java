package io.quorate.tools.plan;

import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.typesafe.config.Config;
import io.quorate.core.table.Preset;
import io.quorate.tools.Run;
import io.quorate.tools.report.Figure;
import io.quorate.tools.scenario.Answer;
import io.quorate.tools.scenario.Stage;
import io.quorate.tools.scenario.Timings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YearTest {
    /// Each machine fails ten times a year, for a day.
    private static final String MACHINES =
            "--fleet 1 --rate all=0,machine=10 --lasts machine=1d --years 2000 partition=one ";

    /// The share of the time for which such a machine is down.
    private static final double DOWN = 1 - Math.exp(-10 * Figure.DAY / Hazard.YEAR);

    private static Config figure(String options, String name) {
        return Run.json("plan year " + options).getConfigList("figures").stream()
                .filter(row -> row.getString("in-a-year").equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// The interval is narrow, and twice that interval has the true value.
    private static void assertAgrees(Config figure, double expected) {
        double width = figure.getDouble("high") - figure.getDouble("low");
        assertThat(width).isLessThan(expected / 4);
        assertThat(figure.getDouble("estimate")).isCloseTo(expected, within(width));
    }

    private static void assertDown(String options, double share) {
        assertAgrees(figure(options, "minutes down, any key"), share * Hazard.YEAR / Figure.MINUTE);
    }

    @Test
    void serversInSeriesAndMajoritiesAgreeWithTheirClosedForms() {
        assertDown(MACHINES + "--nodes 1", DOWN);
        assertDown(MACHINES + "--nodes 2", 1 - Math.pow(1 - DOWN, 2));
        assertDown(MACHINES + "--nodes 3", 3 * Math.pow(DOWN, 2) - 2 * Math.pow(DOWN, 3));
    }

    @ParameterizedTest
    @CsvSource({"rack, 20, 60, 3.5", "power, 1, 750, 6", "rewiring, 1, 1800, 2.4", "overheating, 0.5, 1800, 36"})
    void aSharedFaultStrikesANodeAsOftenAsItsSizeSays(String kind, double count, double machines, double hours) {
        assertDown(
                "--nodes 1 partition=one --years 5000 --rate all=0," + kind + "=" + count,
                count * machines / 1_800 * hours * Figure.HOUR / Hazard.YEAR);
    }

    @Test
    void aSingleCopyIsLostWithItsDisk() {
        assertAgrees(
                figure(
                        "--nodes 1 partition=one --years 2000 --fleet 2 --rate all=0,disk=1",
                        "chance of losing a whole partition"),
                1 - Math.exp(-0.5));
    }

    /// The second of three disks has to fail within the day for which the first is gone.
    @Test
    void aMajorityIsLostIfTwoDisksFailTogether() {
        String disks = "partition=one --data 0 --years 4000 --fleet 1 --rate all=0,disk=4 --lasts disk=1d --nodes ";
        String name = "chance of losing acknowledged writes";
        assertAgrees(figure(disks + 3, name), 1 - Math.exp(-3 * 4 * 2 * 4 * Figure.DAY / Hazard.YEAR));
        assertThat(figure(disks + 4, name).getDouble("high"))
                .as("with a node for the repair")
                .isLessThan(0.02);
    }

    /// Two failovers, and two outages of a majority. The simulator's clients write to all partitions in turn.
    @Test
    @Tag("seeds")
    void theModelAgreesWithTheSimulator() {
        List<Hazard.Fault> faults = List.of(
                new Hazard.Fault(5, 30, 1, 2, false), new Hazard.Fault(15, 10, 2, 3, false),
                new Hazard.Fault(100, 30, 2, 3, false), new Hazard.Fault(110, 40, 0, 1, false));
        Cluster cluster = new Described(List.of(""), List.of("z"), List.of(Preset.STRONG.table("t")), 0, 64).on(3);
        var speeds = new Year.Speeds(Timings.measure(1), 600, 1);
        Year.Outcome modelled = Year.of(new Layout(cluster, cluster.tables().getFirst()), speeds, faults);

        var stage = new Stage(1, 3);
        stage.create("n=3");
        var down = new BitSet();
        List<Answer> answers = new ArrayList<>();
        long pace = 100 * MILLI;
        for (long at = 0; at < 160 * SECOND; at += pace) {
            for (Hazard.Fault fault : faults) {
                if (at == Math.round(fault.at()) * SECOND) {
                    stage.crash(fault.end());
                    down.set(fault.end());
                } else if (at == Math.round(fault.at() + fault.seconds()) * SECOND) {
                    stage.start(fault.end());
                    down.clear(fault.end());
                }
            }
            stage.send(down.nextClearBit(1), answers::add, "SET t:" + at + " v");
            stage.pass(pace);
        }
        stage.awaitAnswers();
        double seconds = (double) answers.stream()
                        .filter(answer -> !answer.isDone() || answer.nanos() > pace)
                        .count()
                * pace
                / SECOND;

        assertThat(modelled.keySeconds()).isGreaterThan(30).isCloseTo(seconds, withinPercentage(15));
    }
}
