package io.quorate.bench.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.load.LoadResult;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReadingTableTest {
    private static final List<Aim> GET = List.of(
            Aim.rate("redis", 0.9), Aim.atMost(Aim.Figure.P99, 1.5).times("redis"), Aim.atMost(Aim.Figure.CPU, 9));

    @Test
    void anAimIsMetAtItsBound() {
        Sample redis = sample(100_000, 1_000, 7);

        assertThat(of(GET, sample(90_000, 1_500, 9), redis).isGood()).isTrue();
        assertThat(of(GET, sample(89_999, 1_500, 9), redis).isGood()).isFalse();
        assertThat(of(GET, sample(90_000, 1_501, 9), redis).isGood()).isFalse();
        assertThat(of(GET, sample(90_000, 1_500, 9.1), redis).isGood()).isFalse();
    }

    @Test
    void eachAimIsShownBesideItsPeer() {
        assertThat(print(of(GET, sample(130_000, 873, 5.5), sample(123_456, 500, 7.126)))
                        .lines()
                        .toList())
                .startsWith(
                        "| row | store | measured | p50/p99/p99.9/max us | CPU s/M | first store is at | target | generator/others |",
                        "| --- | --- | --- | --- | --- | --- | --- | --- |",
                        "| GET | quorate | 130k/s | 437/873/8.73m/17.5m | 5.50 | CPU 5.50 s/M | CPU <= 9 s/M met | 0.80/0.10 |",
                        "| GET | redis | 123k/s | 250/500/5.00m/10.0m | 7.13 | 1.05x; p99 1.75x | >= 0.9x met; p99 <= 1.5x MISSED | 0.80/0.10 |");
    }

    @Test
    void theSlowestThousandthHasAnAimOfItsOwn() {
        List<Aim> aims = List.of(Aim.atMost(Aim.Figure.P999, 1.5).times("redis"));
        Sample redis = sample(new LoadResult.Latency(1, 1, 1_000, 1));

        assertThat(print(of(aims, sample(new LoadResult.Latency(9, 9, 1_500, 9)), redis)))
                .contains("| p99.9 <= 1.5x met |");
        assertThat(print(of(aims, sample(new LoadResult.Latency(1, 1, 1_600, 1)), redis)))
                .contains("p99.9 1.60x | p99.9 <= 1.5x MISSED |");
    }

    @Test
    void aRowThatMissesItsAimShowsTheTimeOfItsThreads() {
        var threads = new TreeMap<>(Map.of("JIT", 0.01, "kernel", 3.0, "shard", 4.0));
        var quorate = new Sample(1_000, new LoadResult.Latency(1, 1, 1, 1), 7, 0.8, 0.1, new TreeMap<>(), threads);

        assertThat(print(of(GET, quorate, sample(2_000, 1, 7))))
                .contains("CPU s/M by thread in GET: shard 4.0, kernel 3.0.");
        assertThat(print(of(GET, quorate, sample(1_000, 1, 7)))).doesNotContain("by thread");
    }

    @Test
    void allPairsDecideNotTheBestWindow() {
        ReadingTable table = paired(GET, 95_000, 80_000, 85_000);

        assertThat(table.isGood()).isFalse();
        assertThat(print(table)).contains("| 85.0k/s [80.0k-95.0k] |", "| 0.86x [0.70-1.07, wide];", ">= 0.9x MISSED");
    }

    @Test
    void theLongestRequestOfAllWindowsIsShown() {
        var table = new ReadingTable();
        table.add(reading("quorate", sample(1, 100, 1), sample(1, 900, 1), sample(1, 200, 1)), List.of());

        assertThat(print(table)).contains("| 100/200/2.00m/18.0m |");
    }

    @Test
    void besideAnotherBuildTheIntervalDecides() {
        List<Aim> aims = List.of(Aim.noLoss("redis"));

        assertThat(print(paired(aims, 93_000, 95_000, 97_000))).contains("| 0.95x [0.90-1.00] | no loss met |");
        assertThat(paired(aims, 94_500, 95_000, 95_500).isGood()).isFalse();
    }

    @Test
    void processorTimeIsComparedWithAPeer() {
        List<Aim> aims = List.of(Aim.atMost(Aim.Figure.CPU, 0.1).times("redis"));

        assertThat(print(of(aims, sample(8, 1, 60), sample(1, 1, 600))))
                .contains("| 8.00x; CPU 0.10x | CPU <= 0.1x met |");
        assertThat(of(aims, sample(8, 1, 61), sample(1, 1, 600)).isGood()).isFalse();
    }

    @Test
    void aRowWithErrorsMeetsNothing() {
        ReadingTable table = of(GET, Sample.of(500_000, 1, Map.of("GET: -ERR no", 3L)), sample(100_000, 1_000, 7));

        assertThat(table.isGood()).isFalse();
        assertThat(print(table))
                .contains("ERRORS in GET, quorate: {GET: -ERR no=3}")
                .doesNotContain(" met");
    }

    @Test
    void aPeerThatHasFailedIsNoVictory() {
        ReadingTable table = of(List.of(Aim.rate("redis", 1)), sample(1, 1, 1), Sample.failed("unknown command"));

        assertThat(table.isGood()).isFalse();
        assertThat(print(table)).contains("ERRORS in GET, redis").doesNotContain(" met");
        assertThat(print(of(List.of(Aim.rate("redis", 1)), sample(1, 1, 1), sample(0, 1, 1))))
                .contains("NOT MEASURED");
        assertThat(of(List.of(), sample(1, 1, 1), Sample.failed("unknown command"))
                        .isGood())
                .isFalse();
    }

    @Test
    void withoutItsPeerOnlyWhatNeedsNoRatioIsJudged() {
        assertThat(alone(reading("quorate", sample(1, 1, 9)), GET).isGood()).isTrue();
        ReadingTable slow = alone(reading("quorate", sample(1, 1, 9.5)), GET);
        assertThat(slow.isGood()).isFalse();
        assertThat(print(slow)).contains("| CPU 9.50 s/M | CPU <= 9 s/M MISSED |");
    }

    @Test
    void memoryMustStayBelowItsBoundAndEmptyColumnsAreLeftOut() {
        List<Aim> aims = List.of(Aim.below(600));
        assertThat(alone(Reading.of("RSS", "quorate", "MB", List.of(599.999)), aims)
                        .isGood())
                .isTrue();
        ReadingTable table = alone(Reading.of("RSS", "quorate", "MB", List.of(600.0)), aims);
        table.add(Reading.of("RSS", "redis", "MB", List.of(200.0)), aims);

        assertThat(table.isGood()).isFalse();
        assertThat(print(table))
                .contains("| RSS | quorate | 600 MB | - | < 600 MB MISSED |", "| RSS | redis | 200 MB | 3.00x | - |");
    }

    @Test
    void onlyTheFirstStoreIsJudgedByItsMedianAndItsLongest() {
        List<Aim> aims = List.of(Aim.atMost(1), Aim.atMost(Aim.Figure.LONGEST, 3));
        ReadingTable missed = alone(Reading.of("failover", "quorate", "s", List.of(0.9, 0.5, 3.1)), aims);
        ReadingTable met = alone(Reading.of("failover", "quorate", "s", List.of(1.0)), aims);
        met.add(Reading.of("failover", "etcd", "s", List.of(4.0)), aims);

        assertThat(missed.isGood()).isFalse();
        assertThat(print(missed)).contains("| 0.90 s; longest 3.10 s | <= 1 s met; longest <= 3 s MISSED |");
        assertThat(met.isGood()).isTrue();
    }

    @Test
    void columnsForATerminalAreAligned() {
        List<String> lines = of(GET, sample(1, 1, 1), sample(1, 1, 1))
                .table()
                .toString()
                .lines()
                .toList();

        assertThat(lines.get(0).indexOf("measured")).isEqualTo(lines.get(2).indexOf("1/s"));
        assertThat(lines.get(0)).doesNotContain("|");
    }

    @Test
    void disturbedRowsAreNamed() {
        var disturbed =
                new Sample(1, new LoadResult.Latency(1, 1, 1, 1), 1, 0.97, 0.3, new TreeMap<>(), new TreeMap<>());

        assertThat(print(of(GET, sample(1, 1, 1), disturbed)))
                .contains("Other processes used more than a quarter of a core, measure again: GET.")
                .contains("The generator was the bottleneck: GET.");
        assertThat(print(of(GET, sample(1, 1, 1), sample(1, 1, 1)))).doesNotContain("measure again");
    }

    @Test
    void numbersHaveThreeDigits() {
        assertThat(List.of(
                        Figures.rate(0),
                        Figures.rate(873.4),
                        Figures.rate(9_994),
                        Figures.rate(9_996),
                        Figures.rate(1e6)))
                .containsExactly("0", "873", "9.99k", "10.0k", "1.00M");
        assertThat(List.of(
                        Figures.micros(47.2), Figures.micros(12_345), Figures.micros(2e6), Figures.micros(Double.NaN)))
                .containsExactly("47", "12.3m", "2000m", "-");
    }

    private static String print(ReadingTable table) {
        return table.table().markdown() + table.remarks();
    }

    private static ReadingTable alone(Reading reading, List<Aim> aims) {
        var table = new ReadingTable();
        table.add(reading, aims);
        return table;
    }

    private static ReadingTable of(List<Aim> aims, Sample quorate, Sample redis) {
        ReadingTable table = alone(reading("quorate", quorate), aims);
        table.add(reading("redis", redis), aims);
        return table;
    }

    /// Redis has a rate of 100,000 in every round.
    private static ReadingTable paired(List<Aim> aims, double... rates) {
        ReadingTable table = alone(
                reading(
                        "quorate",
                        Arrays.stream(rates)
                                .mapToObj(rate -> sample(rate, 1_000, 7))
                                .toArray(Sample[]::new)),
                aims);
        table.add(
                reading(
                        "redis",
                        Arrays.stream(rates)
                                .mapToObj(_ -> sample(100_000, 1_000, 7))
                                .toArray(Sample[]::new)),
                aims);
        return table;
    }

    private static Reading reading(String store, Sample... samples) {
        return new Reading("GET", store, Reading.RATE, List.of(samples));
    }

    private static Sample sample(double perSecond, double p99Micros, double cpu) {
        var latency = new LoadResult.Latency(p99Micros / 2, p99Micros, p99Micros * 10, p99Micros * 20);
        return new Sample(perSecond, latency, cpu, 0.8, 0.1, new TreeMap<>(), new TreeMap<>());
    }

    private static Sample sample(LoadResult.Latency latency) {
        return new Sample(1, latency, 1, 0.8, 0.1, new TreeMap<>(), new TreeMap<>());
    }
}
