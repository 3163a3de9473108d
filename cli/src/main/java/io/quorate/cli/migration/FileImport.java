package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.cli.rdb.AppendFolder;
import io.quorate.cli.rdb.CommandReader;
import io.quorate.cli.rdb.CommandReader.Step;
import io.quorate.cli.rdb.DamageException;
import io.quorate.cli.rdb.Input;
import io.quorate.cli.rdb.RdbReader;
import io.quorate.server.client.RespClient;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// Copies an RDB file, an append-only file or a folder of these to a target.
///
/// A first pass only reads, so a damaged file changes nothing. A repeated import has the same result.
public final class FileImport {
    private static final int LEFTOVER_NAMES_MAX = 100_000;
    private static final int GZIP_FIRST_BYTE = 0x1f;
    private static final int KIB = 10;

    private final Server to;
    private final Databases.Choice choice;
    private final Path scratch;
    private final PrintWriter out;
    private final Leftovers leftovers = new Leftovers(LEFTOVER_NAMES_MAX);
    private final SortedSet<Integer> databases = new TreeSet<>();

    /// The bytes of the files that this pass has read.
    private long readBytes;

    private long shownKib;
    private long commandCount;
    private Optional<String> cutOff = Optional.empty();

    private interface Commands {
        void take(List<Step> steps) throws IOException;
    }

    /// @param scratch a folder for large values, and for the names of keys
    public FileImport(Server to, Databases.Choice choice, Path scratch, PrintWriter out) {
        this.to = to;
        this.choice = choice;
        this.scratch = scratch;
        this.out = out;
    }

    /// @return whether everything was copied
    public boolean run(Path from, boolean isTerminal) throws IOException {
        List<Path> files = AppendFolder.filesOf(from);
        long began = System.nanoTime();
        to.connect().close();
        Path names = Files.createTempFile(scratch, "keys", "");
        names.toFile().deleteOnExit();
        try (var targets = new Targets(to, choice, _ -> false);
                var journal = new KeyJournal(names)) {
            read(
                    files,
                    database -> {
                        databases.add(database);
                        return false;
                    },
                    steps -> check(steps, targets, journal));
            targets.require(databases);
            cutOff.ifPresent(out::println);

            var progress = new Progress(out, isTerminal, Math.max(1, readBytes >> KIB), "KiB");
            var held = new HeldDeadlines(commandCount > 0);
            var loader = new Loader(targets, held, leftovers, held.isOn() ? journal : null, () -> show(progress));
            if (held.isOn()) replay(files, targets, journal, loader, held, progress);
            else read(files, loader, _ -> {});
            loader.flush();
            progress.close();
            out.printf(
                    Locale.ROOT,
                    "copied %,d keys%s, in %.1f s%n",
                    loader.keyCount(),
                    held.isOn() ? String.format(Locale.ROOT, " and replayed %,d commands", commandCount) : "",
                    (System.nanoTime() - began) / 1e9);
            if (loader.expiredCount() > 0)
                out.printf(Locale.ROOT, "left out %,d keys that have expired%n", loader.expiredCount());
            List<Integer> others = databases.stream()
                    .filter(database -> !targets.takes(database))
                    .toList();
            if (!others.isEmpty()) out.println("not copied, as asked: the databases " + others);
        } finally {
            Files.deleteIfExists(names);
        }
        leftovers.lines().forEach(out::println);
        return leftovers.refusalCount() == 0;
    }

    private void check(List<Step> steps, Targets targets, KeyJournal journal) throws IOException {
        for (Step step : Steps.needed(steps, targets)) {
            if (step.name().equals("SWAPDB")) {
                throw new MigrationException(
                        "the log has a SWAPDB, and nothing was copied: run BGREWRITEAOF in Redis first, or import its dump.rdb");
            }
            commandCount++;
            if (Steps.isUnknown(step)) continue;
            Steps.forEachKey(step, targets, (database, key) -> {
                databases.add(database);
                journal.add(database, key);
            });
        }
    }

    private void show(Progress progress) {
        progress.advance((readBytes >> KIB) - shownKib, "");
        shownKib = readBytes >> KIB;
    }

    private void replay(
            List<Path> files, Targets targets, KeyJournal journal, Loader loader, HeldDeadlines held, Progress progress)
            throws IOException {
        journal.erase(targets, _ -> true); // the commands begin with nothing
        try (var replay = new Replay(targets, UUID.randomUUID().toString(), journal, new Outcomes(targets, progress))) {
            replay.writeMark("0");
            long[] count = {0};
            read(files, loader, steps -> {
                loader.flush();
                replay.add(Steps.needed(steps, targets).stream().map(held::hold).toList(), Long.toString(++count[0]));
            });
            loader.flush();
            replay.flush();
            held.release(targets, journal);
            replay.own().ask("DEL", replay.markKey());
        }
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

        /// Tables without leaders take such commands alone.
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

    private void read(List<Path> files, RdbReader.Listener keys, Commands commands) throws IOException {
        readBytes = 0;
        for (Path file : files) {
            try (InputStream in = open(file)) {
                var input = new Input(in);
                boolean isSnapshot = RdbReader.begins(input.peek());
                if (isSnapshot) new RdbReader(input, keys).read(scratch);
                else if (input.peek() != '*' && input.peek() != '#' && (input.peek() >= 0 || files.size() == 1)) {
                    throw new MigrationException(file + " is neither an RDB file nor an append-only file");
                }
                readCommands(input, commands, file, file.equals(files.getLast()));
            } catch (DamageException | ZipException | EOFException damage) {
                throw new MigrationException(file + " was not copied: " + damage.getMessage(), damage);
            }
        }
    }

    /// As in Redis, the last command of the last file may be cut off.
    private void readCommands(Input input, Commands commands, Path file, boolean isLast) throws IOException {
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
