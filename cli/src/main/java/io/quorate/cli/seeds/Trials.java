package io.quorate.cli.seeds;

import io.quorate.cli.progress.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/// Runs the simulations of a table on all cores.
final class Trials {
    private Trials() {}

    /// The result of a trial for each input, in the order of the inputs.
    static <T, R> List<R> run(Iterable<T> inputs, Function<T, R> trial, Progress progress) throws InterruptedException {
        List<R> results = new ArrayList<>();
        try (var executor = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            List<Future<R>> runs = new ArrayList<>();
            for (T input : inputs) runs.add(executor.submit(() -> trial.apply(input)));
            for (Future<R> run : runs) {
                results.add(run.get());
                progress.advance("");
            }
        } catch (ExecutionException bug) {
            throw new IllegalStateException("the simulator itself failed", bug.getCause());
        }
        return results;
    }
}
