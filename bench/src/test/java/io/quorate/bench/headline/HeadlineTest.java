package io.quorate.bench.headline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.LoadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeadlineTest {
    private final List<Reading> readings = new ArrayList<>();
    private final Results results = new Results(readings);

    /// Quorate has twice the figure of each peer.
    @BeforeEach
    void measure() {
        for (Section section : Section.values()) {
            for (Line line : section.lines()) {
                readings.add(reading(line.row(), Reading.QUORATE, 1_500, 10, 2_000, 2_020));
                for (Peer peer : line.peers()) readings.add(reading(line.row(), peer.store, 500, 20, 1_000, 1_000));
            }
        }
    }

    private static Reading reading(String row, String store, double p99Micros, double cpu, double... rates) {
        var latency = new LoadResult.Latency(1, p99Micros, 1, 1);
        return new Reading(
                row,
                store,
                Reading.RATE,
                Arrays.stream(rates)
                        .mapToObj(rate -> new Sample(rate, latency, cpu, 0, 0, new TreeMap<>(), new TreeMap<>()))
                        .toList());
    }

    @Test
    void theSummaryShowsTheWeakestRow() {
        assertThat(results.summary()).doesNotContain("HSET");
        readings.addFirst(reading("peers HSET: with a description", Reading.QUORATE, 1, 1, 250));
        assertThat(results.summary()).contains("| `HSET` | 250/s | 0.25 x Redis; 0.25 x Valkey; 0.25 x Kvrocks |");
    }

    @Test
    void aRowWithErrorsOrWithoutItsPeerIsRefused() throws IOException {
        readings.addFirst(
                new Reading("GET 64", Reading.QUORATE, Reading.RATE, List.of(Sample.of(1, 1, Map.of("ERR", 1L)))));
        readings.removeIf(reading -> reading.store().equals("etcd"));

        results.check(Section.PEERS);
        assertThatThrownBy(() -> results.check(Section.SINGLE)).hasMessageContainingAll("GET 64", "quorate");
        assertThatThrownBy(() -> results.check(Section.CLUSTER)).hasMessageContainingAll("write 64", "etcd");
    }

    @Test
    void aRunReplacesTheFiguresOfOurPagesAndNothingElse(@TempDir Path checkout) throws Exception {
        Pages pages = copyPages(checkout);
        Path page = checkout.resolve(Pages.PERFORMANCE);
        String before = Files.readString(page);

        pages.write(results, "An earlier machine.\n");
        pages.write(results, "This machine.\n");

        String blocks = "(?s)<!-- headline .*?<!-- end of headline -->";
        assertThat(Files.readString(page).replaceAll(blocks, "")).isEqualTo(before.replaceAll(blocks, ""));
        assertThat(Files.readString(page))
                .contains("This machine.", "| `GET` | 2.00k/s | 2.0 x Redis [1.89-2.14] | 1.50 / 0.50 | 10.0 / 20.0 |")
                .doesNotContain("An earlier machine.");
        assertThat(Files.readString(checkout.resolve(Pages.README))).contains(results.summary());
        var chart = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(checkout.resolve(Pages.CHART).toFile());
        assertThat(chart.getDocumentElement().getTextContent()).contains("BullMQ jobs", "2.0 x Kvrocks");
    }

    @Test
    void aMissingMarkChangesNoPage(@TempDir Path checkout) throws IOException {
        Pages pages = copyPages(checkout);
        Path page = checkout.resolve(Pages.PERFORMANCE);
        Files.writeString(page, Files.readString(page).replaceFirst("<!-- end of headline -->", ""));

        assertThatThrownBy(pages::check).hasMessageContainingAll(Pages.PERFORMANCE, "end of headline");
        assertThatThrownBy(() -> pages.write(results, "")).isInstanceOf(IOException.class);
        assertThat(checkout.resolve(Pages.README)).hasSameBinaryContentAs(Path.of("..", Pages.README));
    }

    @Test
    void neitherAnOlderRedisNorValkeyPassesForRedis() {
        assertThat(Versions.parse("Redis server v=8.8.0 sha=0:1", "Redis", 8)).contains("Redis 8.8.0");
        assertThat(Versions.parse("Redis server v=7.0.15 malloc=jemalloc-9.3.0", "Redis", 8))
                .isEmpty();
        assertThat(Versions.parse("Valkey server v=9.1.0", "Redis", 8)).isEmpty();
    }

    private static Pages copyPages(Path checkout) throws IOException {
        Files.createDirectories(checkout.resolve("docs/reference"));
        for (String page : List.of(Pages.README, Pages.PERFORMANCE))
            Files.copy(Path.of("..", page), checkout.resolve(page));
        return new Pages(checkout);
    }
}
