package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.cli.rdb.AppendFolder;
import io.quorate.cli.rdb.CommandReader;
import io.quorate.cli.rdb.CommandReader.Step;
import io.quorate.cli.rdb.DamageException;
import io.quorate.cli.rdb.Input;
import io.quorate.cli.rdb.RdbReader;
import io.quorate.cli.rdb.RdbWriter;
import io.quorate.cli.rdb.Value;
import io.quorate.server.client.RespClient;
import io.quorate.server.process.WorkFolder;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// Copies an RDB file, an append-only file or a folder of these to a target.
///
/// A first pass only reads, so a damaged file changes nothing. A repeated import has the same result.
///
/// Logged commands run on a temporary node, and the target gets their result. So a key that the log ends without stays
/// as the target has it.
public final class FileImport {
    private static final int GZIP_FIRST_BYTE = 0x1f;
    private static final int KIB = 10;
    private static final int END_MARK_BYTES = 40;
    private static final Path STANDARD_INPUT = Path.of("-");

    private final Job job;
    private final Path scratch;
    private final PrintWriter out;

    /// The keys that the replay of a log has left wrong.
    private final Leftovers leftovers = new Leftovers();

    private final SortedSet<Integer> databases = new TreeSet<>();
    private final LoggedKeys logged = new LoggedKeys();

    /// The bytes of the files that this pass has read.
    private long readBytes;

    private long shownKib;
    private long commandCount;
    private Optional<String> cutOff = Optional.empty();

    /// A file that can be read twice, with the name that the user has given.
    private record Named(String name, Path file) {}

    private interface Commands {
        void take(List<Step> steps) throws IOException;
    }

    /// @param scratch a folder for large values, the content of a pipe, and the temporary node
    public FileImport(Job job, Path scratch) {
        this.job = job;
        this.scratch = scratch;
        out = job.out();
    }

    /// @param from `-` for the standard input
    public Outcome run(Path from) throws IOException {
        List<Path> named = from.equals(STANDARD_INPUT) ? List.of(from) : AppendFolder.filesOf(from);
        long began = System.nanoTime();
        job.to().connect().close();
        try (var targets = job.targets();
                var own = new WorkFolder(scratch, "quorate-import")) {
            List<Named> files = new ArrayList<>();
            for (Path file : named) files.add(readable(file, own));
            String stamps = stamps(files);
            read(
                    files,
                    database -> {
                        databases.add(database);
                        return false;
                    },
                    steps -> check(steps, targets));
            targets.require(databases);
            cutOff.ifPresent(out::println);
            long totalKib = Math.max(1, readBytes >> KIB);
            Optional<Path> result = commandCount == 0 ? Optional.empty() : Optional.of(replay(files, own, totalKib));
            var source = new Keys(files, result, stamps, targets);
            try (var ledger = Ledger.open(job, List.of("files"))) {
                Clash.refuse(source, targets, ledger);
                var refused = new Leftovers();
                Progress progress = progress(totalKib);
                var loader = new Loader(targets, ledger, new HeldDeadlines(false), refused, null, _ -> show(progress));
                source.read(loader);
                loader.flush();
                progress.close();
                report(loader, targets, began);
                return new Verdict(job, leftovers, (_, _) -> {}).on(source, null, targets, ledger, refused);
            }
        }
    }

    private void report(Loader loader, Targets targets, long beganNanos) {
        out.printf(
                Locale.ROOT,
                "copied %,d keys%s, in %.1f s%n",
                loader.keyCount(),
                commandCount > 0 ? String.format(Locale.ROOT, " and replayed %,d commands", commandCount) : "",
                (System.nanoTime() - beganNanos) / 1e9);
        if (loader.expiredCount() > 0)
            out.printf(Locale.ROOT, "left out %,d keys that have expired%n", loader.expiredCount());
        List<Integer> others =
                databases.stream().filter(database -> !targets.takes(database)).toList();
        if (!others.isEmpty()) out.println("not copied, as asked: the databases " + others);
    }

    /// A text that changes when a server appends to one of the files, or replaces it.
    private static String stamps(List<Named> files) {
        return files.stream()
                .map(each -> each.file().toFile())
                .map(file -> file.length() + " " + file.lastModified())
                .toList()
                .toString();
    }

    /// The keys that the files end with.
    private final class Keys implements Source {
        private final List<Named> files;
        private final Optional<Path> result;
        private final String stamps;
        private final Targets targets;
        private final long watchedNanos = System.nanoTime();

        /// @param result as of [FileImport#replay], if the files have commands
        /// @param stamps those of the files before their first pass
        Keys(List<Named> files, Optional<Path> result, String stamps, Targets targets) {
            this.files = files;
            this.result = result;
            this.stamps = stamps;
            this.targets = targets;
        }

        @Override
        public void read(Reader reader) throws IOException {
            FileImport.this.read(
                    files,
                    new Part(reader, targets::takes, key -> !logged.has(key), result.isEmpty(), OptionalInt.empty()),
                    _ -> {});
            if (result.isEmpty()) return;
            try (InputStream in = Files.newInputStream(result.get())) {
                new RdbReader(
                                new Input(in),
                                new Part(
                                        reader,
                                        _ -> true,
                                        _ -> true,
                                        true,
                                        job.choice().number()))
                        .read(scratch);
            }
        }

        @Override
        public Writes writes() throws IOException {
            // A running server may append to a log.
            while (result.isPresent()
                    && System.nanoTime() - watchedNanos < job.quiet().toNanos()) Target.pause();
            return stamps.equals(stamps(files)) ? Writes.NONE : Writes.SOME;
        }
    }

    /// Gives a reader some of the content of a file.
    ///
    /// @param renumbered the database that the reader is told, if the file has the number of the target's
    private record Part(
            Source.Reader reader,
            IntPredicate databases,
            Predicate<String> keys,
            boolean hasLibraries,
            OptionalInt renumbered)
            implements RdbReader.Listener {
        @Override
        public boolean wants(int database) {
            return databases.test(database);
        }

        @Override
        public void key(int database, String key, long deadlineMillis, Value value) throws IOException {
            int number = renumbered.orElse(database);
            if (keys.test(key) && reader.takes(number, key)) reader.key(number, key, deadlineMillis, value);
        }

        @Override
        public void foreign(int database, String key, String type) throws IOException {
            if (keys.test(key)) reader.foreign(database, key, type);
        }

        @Override
        public void library(String code) throws IOException {
            if (hasLibraries) reader.library(code);
        }
    }

    private static Named readable(Path file, WorkFolder own) throws IOException {
        boolean isInput = file.equals(STANDARD_INPUT);
        if (!isInput && Files.isRegularFile(file)) return new Named(file.toString(), file);
        Path copy = own.path().resolve("input");
        try (InputStream in = isInput ? System.in : new FileInputStream(file.toFile())) {
            Files.copy(in, copy);
        }
        return new Named(isInput ? "the standard input" : file.toString(), copy);
    }

    private void check(List<Step> steps, Targets targets) throws IOException {
        for (Step step : Steps.needed(steps, targets)) {
            if (step.name().equals("SWAPDB")) {
                throw new MigrationException(
                        "the log has a SWAPDB, and nothing was copied: run BGREWRITEAOF in Redis first, or import its dump.rdb");
            }
            commandCount++;
            logged.add(step);
            if (!Steps.isUnknown(step)) Steps.forEachKey(step, targets, (database, _) -> databases.add(database));
        }
    }

    private Progress progress(long totalKib) {
        shownKib = 0;
        return new Progress(out, job.isTerminal(), totalKib, "KiB");
    }

    private void show(Progress progress) {
        progress.advance((readBytes >> KIB) - shownKib, "");
        shownKib = readBytes >> KIB;
    }

    /// @return an RDB file with the libraries, and with the keys that commands use
    private Path replay(List<Named> files, WorkFolder own, long totalKib) throws IOException {
        Server node = ScratchNode.start(own, job.to().database());
        var held = new HeldDeadlines(true);
        Progress progress = progress(totalKib);
        var temporary = new Job(node, job.choice(), own.path().resolve("state"), true, job.quiet(), false, out);
        try (var targets = temporary.targets();
                var ledger = Ledger.open(temporary, List.of("files"));
                var journal = new KeyJournal(own.path().resolve("keys"))) {
            var loader = new Loader(targets, ledger, held, leftovers, journal, _ -> show(progress));
            try (var replay = new Replay(
                    targets, "" + UUID.randomUUID(), journal, loader, null, new Outcomes(targets, progress))) {
                replay.writeMark("0");
                long[] count = {0};
                read(files, new Part(loader, targets::takes, logged::has, true, OptionalInt.empty()), steps -> {
                    loader.flush();
                    replay.add(
                            Steps.needed(steps, targets).stream()
                                    .map(held::hold)
                                    .toList(),
                            Long.toString(++count[0]));
                });
                loader.flush();
                replay.flush();
                held.release(targets, journal);
                replay.own().ask("DEL", replay.markKey());
            }
        }
        progress.close();
        Path result = own.path().resolve("result.rdb");
        var said = new StringWriter();
        if (new Export(node, new PrintWriter(said)).run(result, RdbWriter.Format.REDIS, false)) return result;
        throw new MigrationException("the result of the log cannot be read back: " + said);
    }

    private final class Outcomes implements Replay.Observer {
        private final Targets targets;
        private final Progress progress;

        Outcomes(Targets targets, Progress progress) {
            this.targets = targets;
            this.progress = progress;
        }

        @Override
        public void committed() {
            show(progress);
        }

        @Override
        public void answered(Step step, @Nullable Object reply) {
            if (!(reply instanceof RespClient.Refused(String why))) return;
            String reason = why.startsWith("ERR unknown command") ? "Quorate has no such command" : why;
            leftovers.add(
                    step.name() + " failed: " + reason,
                    Steps.keysOf(step).stream().findFirst().orElse(""));
        }

        /// The other commands of such a transaction run alone.
        @Override
        public void refused(List<Step> steps, String why) throws IOException {
            for (Step step : steps) {
                try {
                    boolean staysInside = Steps.otherDatabase(step) < 0 || targets.takesAll();
                    answered(
                            step,
                            staysInside
                                    ? targets.of(step.database())
                                            .askOnce(step.words().toArray(String[]::new))
                                    : new RespClient.Refused(why));
                } catch (Target.BrokenOffException broken) {
                    answered(step, new RespClient.Refused("it may not be applied: " + broken.getMessage()));
                }
            }
        }
    }

    private void read(List<Named> files, RdbReader.Listener keys, Commands commands) throws IOException {
        readBytes = 0;
        for (Named each : files) {
            String file = each.name();
            try (InputStream in = open(each.file())) {
                var input = new Input(in);
                boolean isSnapshot = RdbReader.begins(input.peek());
                if (isSnapshot) new RdbReader(input, keys).read(scratch);
                else if (input.peek() != '*' && input.peek() != '#' && (input.peek() >= 0 || files.size() == 1)) {
                    throw new MigrationException(file + " is neither an RDB file nor an append-only file");
                }
                if (isSnapshot) passEndMark(input, file);
                readCommands(input, commands, file, each.equals(files.getLast()));
            } catch (DamageException | ZipException | EOFException damage) {
                throw new MigrationException(file + " was not copied: " + damage.getMessage(), damage);
            }
        }
    }

    /// `redis-cli --rdb -` cannot cut off the mark with which a master ends a snapshot.
    private static void passEndMark(Input input, String file) throws IOException {
        long end = input.position();
        while (HexFormat.isHexDigit(input.peek())) input.pass(1);
        long length = input.position() - end;
        if (length > 0 && (length != END_MARK_BYTES || input.peek() >= 0))
            throw new MigrationException(file + " was not copied: it is damaged at byte " + end);
    }

    /// As in Redis, the last command of the last file may be cut off.
    private void readCommands(Input input, Commands commands, String file, boolean isLast) throws IOException {
        var reader = new CommandReader(input, 0);
        while (input.peek() >= 0) {
            long position = input.position();
            try {
                commands.take(reader.next());
            } catch (DamageException damage) {
                if (!isLast || !damage.isCutOff()) throw damage;
                cutOff = Optional.of(
                        file + " ends inside the command at byte " + position + ", which is left out, as Redis does");
            }
        }
    }

    private InputStream open(Path file) throws IOException {
        var in = new BufferedInputStream(new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                int count = super.read(into, from, length);
                readBytes += Math.max(0, count);
                return count;
            }
        });
        in.mark(1);
        boolean isCompressed = in.read() == GZIP_FIRST_BYTE;
        in.reset();
        return isCompressed ? new GZIPInputStream(in) : in;
    }
}
