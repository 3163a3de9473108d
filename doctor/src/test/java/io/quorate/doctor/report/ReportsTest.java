package io.quorate.doctor.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Scalability;
import io.quorate.doctor.eventlog.HandLog;
import java.io.StringReader;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class ReportsTest {
    private static Diagnosis diagnosis(String name, int cores) {
        return Diagnosis.of(
                new HandLog(name, cores).driver(5_000).even(950, 100).end().run());
    }

    private static String unwrapped(String report) {
        return report.replaceAll("\\s+", " ");
    }

    @Test
    void fivePerCentSerialIsTwentyTimesAtBest() {
        String report = TextReport.of(diagnosis("job", 5));
        assertThat(unwrapped(report))
                .contains("Serial share: 5.0 %", "20 times the speed of one core", "More cores pay up to 80 cores");
        assertThat(report.lines()).allMatch(line -> line.length() <= 100);
    }

    @Test
    void severalRunsSayFromWhereOnMoreCoresCost() {
        List<Diagnosis> runs = IntStream.of(2, 8, 32, 64)
                .mapToObj(n -> new HandLog("job", n).stage(100_000L * (100 + n * (n - 1L)) / 100 / n))
                .map(log -> Diagnosis.of(log.end().run()))
                .toList();
        assertThat(unwrapped(TextReport.of(Scalability.of(runs).getFirst())))
                .contains("coherency 0.0100", "fastest on 10 cores")
                .doesNotContain("estimate");
    }

    @Test
    void aRunWithoutAnyTimeHasAReport() {
        Diagnosis instant = Diagnosis.of(new HandLog("job", 2).even(2, 0).end().run());
        assertThat(TextReport.of(instant) + SvgReport.of(List.of(instant), List.of()))
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void aNameStaysTextInTheTerminalAndInThePicture() throws Exception {
        String name = "<script>&%s\u001b[2J\n\ud800x";
        List<Diagnosis> runs = List.of(diagnosis(name, 1), diagnosis(name, 5));
        assertThat(TextReport.of(runs.getFirst())).startsWith("<script>&%s [2J  x\n");
        var source = new InputSource(new StringReader(SvgReport.of(runs, Scalability.of(runs))));
        Document picture =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(source);
        assertThat(picture.getElementsByTagName("script").getLength()).isZero();
        assertThat(picture.getDocumentElement().getTextContent()).contains("<script>&%s [2J  x", "5 cores");
    }
}
