package io.quorate.bench.cluster;

import io.quorate.bench.cluster.Load.Operation;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Runner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A measurement and the stores to compare in it. [ClusterRows] lists all.
sealed interface ClusterRow {
    /// The name in tables and for the option `--only`.
    String name();

    /// The stores to measure, Quorate first.
    List<Contender> contenders();

    /// A load, and the targets for Quorate under it.
    ///
    /// @param aims targets, which also name the peers to measure
    record Loaded(String name, Load load, List<Aim> aims) implements ClusterRow {
        @Override
        public List<Contender> contenders() {
            return Stream.of(Contender.values())
                    .filter(each -> each == Contender.QUORATE
                            || aims.stream().anyMatch(aim -> aim.peer().equals(Optional.of(each.title()))))
                    .toList();
        }

        /// The same row with the target of being as fast as another build, within the noise.
        Loaded besideBaseline() {
            return new Loaded(
                    name,
                    load,
                    Stream.concat(Stream.of(Aim.noLoss(Contender.BASELINE.title())), aims.stream())
                            .toList());
        }
    }

    /// A measurement other than speed, of one store after the other. No other store runs meanwhile.
    record Observed(String name, Observer observer, List<Contender> contenders) implements ClusterRow {}

    interface Observer {
        void measure(Observation of) throws IOException;
    }

    /// A measurement that starts clusters of Quorate itself. No other store runs meanwhile.
    record Alone(String name, Experiment experiment) implements ClusterRow {
        @Override
        public List<Contender> contenders() {
            return List.of(Contender.QUORATE);
        }
    }

    interface Experiment {
        void measure(Runner runner, Plan plan, Settings settings) throws IOException, InterruptedException;
    }

    /// True if Quorate is driven through a Java client.
    default boolean needsJavaClients() {
        return this instanceof Loaded(String _, Load load, List<Aim> _)
                && (load.operation() == Operation.BUFFERED_WRITE_FROM_JAVA || load.operation() == Operation.LOCK);
    }
}
