package io.quorate.jobs.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Gives this process half of the cores, and its children the other half, as if Spark had a machine of its own.
final class Cores implements AutoCloseable {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String ALLOWED = "Cpus_allowed_list:";
    private static final int ATTEMPTS_MAX = 5;

    private final List<Integer> all;

    private Cores(List<Integer> all) {
        this.all = all;
    }

    /// Divides the cores until [#close()]; empty if there is only one, or no `taskset`.
    static Optional<Cores> divide() throws IOException {
        if (!Files.exists(STATUS)) return Optional.empty();
        List<Integer> all = Files.readAllLines(STATUS).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .flatMap(line -> parse(line.substring(ALLOWED.length())).stream())
                .toList();
        if (all.size() < 2) return Optional.empty();
        var cores = new Cores(all);
        int half = all.size() / 2;
        if (assign(all.subList(0, half), all.subList(half, all.size()))) return Optional.of(cores);
        cores.close();
        return Optional.empty();
    }

    /// Parses a list such as `0-3,8`.
    static List<Integer> parse(String list) {
        List<Integer> cores = new ArrayList<>();
        for (String range : list.strip().split(",", -1)) {
            String[] ends = range.split("-", -1);
            int last = Integer.parseInt(ends[ends.length - 1]);
            for (int core = Integer.parseInt(ends[0]); core <= last; core++) cores.add(core);
        }
        return cores;
    }

    private static boolean assign(List<Integer> own, List<Integer> ofChildren) {
        List<ProcessHandle> children = ProcessHandle.current().descendants().toList();
        return children.stream().allMatch(child -> bind(child, ofChildren)) && bind(ProcessHandle.current(), own);
    }

    /// `taskset` fails if a thread ends while it works, so it gets several attempts.
    private static boolean bind(ProcessHandle process, List<Integer> cores) {
        String list = cores.stream().map(String::valueOf).collect(Collectors.joining(","));
        var taskset = new ProcessBuilder("taskset", "--all-tasks", "--pid", "--cpu-list", list, "" + process.pid())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                if (taskset.start().onExit().join().exitValue() == 0) return true;
            }
            return false;
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public void close() {
        assign(all, all);
    }
}
