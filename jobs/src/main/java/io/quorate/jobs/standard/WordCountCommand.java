package io.quorate.jobs.standard;

import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.files.FileOptions;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.spark.HashPartitioner;
import org.apache.spark.api.java.JavaPairRDD;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import scala.Tuple2;

/// `quorate batch word-count`. A combiner sums the words of a task before the shuffle (Dean and Ghemawat 2004,
/// section 4.3).
@Command(
        name = "word-count",
        description = "Counts words without and with a combiner, and shows the bytes that each way moved.")
public final class WordCountCommand extends JobCommand {
    /// Letters and digits, with apostrophes between them.
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}]*+(?:'\\p{L}++)*+");

    @Parameters(paramLabel = "FILE", description = "Text files or folders (default: Quorate's manual).")
    private List<String> names = new ArrayList<>();

    @Option(names = "--limit", paramLabel = "N", description = "Number of words to show (default: 10).")
    private int limit = 10;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Encoding of the files (default: UTF-8, or that of a byte order mark).")
    private @Nullable String encoding;

    @Override
    public Integer call() throws IOException {
        checkBounds("--limit", limit, SHOWN_ROWS_MAX);
        List<String> inputs = names.isEmpty()
                ? List.of(
                        Path.of(System.getProperty("quorate.root", "."), "docs").toString())
                : names;
        try (Run run = start()) {
            JavaPairRDD<String, Long> ones = new DataFiles(run, FileOptions.withEncoding(encoding))
                    .lines(inputs)
                    .flatMapToPair(WordCountCommand::words);
            int cores = run.context().defaultParallelism();
            // A task for each small file would leave the combiner little to sum.
            JavaPairRDD<String, Long> mapped = ones.coalesce(cores);
            var byWord = new HashPartitioner(cores);
            var plain = run.measure(() -> top(mapped.partitionBy(byWord).reduceByKey(byWord, Long::sum)));
            var combined = run.measure(() -> top(mapped.reduceByKey(byWord, Long::sum)));
            if (!plain.result().equals(combined.result())) throw new Refusal("the files changed while the job ran");

            var words = new TextTable("word", "count");
            for (var word : plain.result()) words.add(word._1(), Figures.count(word._2()));
            var ways = new TextTable("way", "pairs shuffled", "bytes shuffled", "time");
            add(ways, "without a combiner", plain.figures());
            add(ways, "with a combiner", combined.figures());
            run.print(words + "\n\n" + ways);
            run.report(Figures.count(plain.figures().shuffledRows(), "word") + ", the same result both ways");
        }
        return 0;
    }

    private static void add(TextTable ways, String way, Figures figures) {
        ways.add(way, Figures.count(figures.shuffledRows()), Figures.bytes(figures.shuffledBytes()), figures.time());
    }

    private static Iterator<Tuple2<String, Long>> words(String line) {
        String plain = Normalizer.normalize(line, Normalizer.Form.NFC).replace('’', '\'');
        return WORD.matcher(plain.toLowerCase(Locale.ROOT))
                .results()
                .map(word -> new Tuple2<>(word.group(), 1L))
                .iterator();
    }

    private List<Tuple2<String, Long>> top(JavaPairRDD<String, Long> counts) {
        return List.copyOf(counts.takeOrdered(limit, new MostFrequentFirst()));
    }

    private record MostFrequentFirst() implements Comparator<Tuple2<String, Long>>, Serializable {
        @Override
        public int compare(Tuple2<String, Long> a, Tuple2<String, Long> b) {
            int byCount = Long.compare(b._2(), a._2());
            return byCount != 0 ? byCount : a._1().compareTo(b._1());
        }
    }
}
