package io.quorate.core.control.bootstrap;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// The last processes that have used a node's folder. A copy of the folder lacks the later ones, and the later progress
/// of the one that ran while the copy was made.
///
/// @param runs at least one, the oldest first; the last is the running process
public record FolderHistory(List<Run> runs) {
    /// A node that has missed more starts of another one can only compare their numbers.
    private static final int RUNS_MAX = 64;

    private static final int RUN_BYTES_MIN = 10;

    /// A process, and how far it has got. Durable in its folder before another node learns it.
    ///
    /// @param start the number of its start, which a copy of the folder uses again
    /// @param instance its random number
    /// @param progress grows once a second while the process writes to its logs
    public record Run(long start, long instance, long progress) {
        boolean isOfSameProcess(Run other) {
            return start == other.start && instance == other.instance;
        }

        void encode(ByteSink sink) {
            sink.putVarint(start);
            sink.putLong(instance);
            sink.putVarint(progress);
        }

        static Run decode(ByteSource source) {
            return new Run(source.getVarint(), source.getLong(), source.getVarint());
        }
    }

    public FolderHistory {
        runs = List.copyOf(runs);
    }

    /// The history of a folder that has recorded no earlier process.
    public static FolderHistory of(long start, long instance) {
        return new FolderHistory(List.of(new Run(start, instance, 0)));
    }

    public Run current() {
        return runs.getLast();
    }

    /// True if a process has written to the folder's logs.
    public boolean hasWritten() {
        return runs.stream().anyMatch(run -> run.progress() > 0);
    }

    /// True if the folder may contain all that a process has written. Starts that are not recorded were too long ago,
    /// or were those of a release that recorded none.
    boolean includes(Run seen) {
        if (seen.isOfSameProcess(current())) return true;
        return runs.stream()
                .filter(run -> run.start() == seen.start())
                .findFirst()
                .map(run -> run.instance() == seen.instance() && run.progress() >= seen.progress())
                .orElse(seen.start() < current().start());
    }

    FolderHistory started(long start, long instance) {
        List<Run> next = new ArrayList<>(runs.subList(Math.max(0, runs.size() + 1 - RUNS_MAX), runs.size()));
        next.add(new Run(start, instance, 0));
        return new FolderHistory(next);
    }

    FolderHistory advanced() {
        List<Run> next = new ArrayList<>(runs);
        Run last = next.removeLast();
        next.add(new Run(last.start(), last.instance(), last.progress() + 1));
        return new FolderHistory(next);
    }

    public void encode(ByteSink sink) {
        Fields.put(sink, runs, Run::encode);
    }

    /// @throws MalformedException if the bytes are not a history
    public static FolderHistory decode(ByteSource source) {
        List<Run> runs = Fields.list(source, RUN_BYTES_MIN, Run::decode);
        if (runs.isEmpty()) throw new MalformedException("the history of a folder has no process");
        return new FolderHistory(runs);
    }
}
