package io.quorate.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.sample.Account;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanterTest {
    private static final int RIGHT = 631;
    private static final long STEPS_MAX = 1_000;

    @TempDir
    private Path planted;

    private List<Mutant> mutants = List.of();

    @BeforeEach
    void plantEverything() throws Exception {
        plant(false);
    }

    private void plant(boolean isOfBranches) throws Exception {
        Path classes = Path.of(Account.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path sources = Path.of(System.getProperty("quorate.root")).resolve("mutants/src/test/java");
        Planter planter = new Planter(List.of(classes), List.of(sources), Set.of("sample"), isOfBranches);
        mutants = planter.find();
        Map<Integer, Integer> all = new HashMap<>();
        for (int mutant = 0; mutant < mutants.size(); mutant++) all.put(mutant, mutant);
        planter.plant(all, planted);
    }

    @AfterEach
    void switchOff() {
        Switch.set(Switch.NONE, Long.MAX_VALUE);
    }

    @Test
    void eachKindOfMistakeIsFound() {
        assertThat(mutants)
                .extracting(Mutant::mistake)
                .contains(
                        "condition negated",
                        "boundary shifted",
                        "call of pay left out",
                        "call of add left out",
                        "assignment to balance left out",
                        "result negated",
                        "result one more",
                        "result empty",
                        "4 becomes 5",
                        "max becomes min",
                        "+ becomes -",
                        "step reversed");
    }

    @Test
    void messagesAndInvariantsAreNotMutated() {
        assertThat(mutants)
                .extracting(Mutant::source)
                .noneMatch(line -> line.contains("rich") || line.contains("throw"));
    }

    @Test
    void withoutAMutationTheProgramIsUnchanged() throws Exception {
        assertThat(run(Switch.NONE)).isEqualTo(RIGHT);
        assertThat(Switch.reached().cardinality()).isPositive();
    }

    @Test
    void oneMutationIsActiveAtATime() throws Exception {
        assertThat(run(number("assignment to balance left out"))).isEqualTo(31);
        assertThat(run(number("call of add left out"))).isEqualTo(600);
        assertThat(run(number("max becomes min"))).isEqualTo(-69);
        assertThat(run(Switch.NONE)).isEqualTo(RIGHT);
    }

    @Test
    void anEndlessLoopIsStopped() {
        assertThatThrownBy(() -> run(number("step reversed"))).isInstanceOf(Switch.EndlessLoop.class);
    }

    @Test
    void aBranchCountsAsReachedOnlyIfItIsTaken() throws Exception {
        plant(true);

        assertThat(run(Switch.NONE)).isEqualTo(RIGHT);
        assertThat(new BranchCoverage(mutants, Switch.reached()).missed())
                .satisfiesExactly(
                        branch -> assertThat(branch).contains("never jumps", "last().isPresent()"),
                        branch -> assertThat(branch).contains("always jumps", "payments.isEmpty()"));
    }

    @Test
    void aGuardCanLoseEitherBranch() throws Exception {
        plant(true);
        List<Mutant> guard = mutants.stream().filter(Mutant::isGuard).toList();

        assertThat(guard).extracting(Mutant::source).containsOnly("if (!isTaken(amount)) return;");
        assertThat(run(mutants.indexOf(guard.getFirst()))).isEqualTo(1_041);
        assertThat(run(mutants.indexOf(guard.getLast()))).isZero();
    }

    @Test
    void aRoomIncludesItsSubPackages() {
        assertThat(Mutant.isWithin("shard.request", "shard")).isTrue();
        assertThat(Mutant.isWithin("shard", "shard.request")).isFalse();
        assertThat(Mutant.isWithin("logbook", "log")).isFalse();
    }

    private int number(String mistake) {
        for (int number = 0; number < mutants.size(); number++) {
            if (mutants.get(number).mistake().equals(mistake)) return number;
        }
        throw new AssertionError("no such mistake: " + mistake);
    }

    private int run(int mutant) throws ReflectiveOperationException, IOException {
        Switch.set(mutant, STEPS_MAX);
        try (URLClassLoader loader = new PlantedFirst(planted.toUri().toURL())) {
            Class<?> account = loader.loadClass(Account.class.getName());
            return ((IntSupplier) account.getConstructor().newInstance()).getAsInt();
        }
    }

    /// Loads the planted class instead of the one that the test was compiled with.
    private static final class PlantedFirst extends URLClassLoader {
        PlantedFirst(URL planted) {
            super(new URL[] {planted}, PlanterTest.class.getClassLoader());
        }

        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            return name.equals(Account.class.getName()) ? findClass(name) : super.loadClass(name);
        }
    }
}
