package io.quorate.sim.run;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// A profile of the simulator: how it runs a seed, and what its seeds must show.
///
/// @param rules the rules that the profile tests
/// @param rareEvents events that must each happen somewhere in a thousand seeds. If one does not, the
///     profile no longer tests what it was built to test
/// @param unitTested rules that seeds do not show to be needed soon enough, each with the test that
///     fails without it
public record Plan(List<Rule> rules, List<String> rareEvents, Runner runner, Map<Rule, String> unitTested) {
    /// Runs one seed. The same seed and rules give the same result.
    public interface Runner {
        SeedResult run(long seed, Rules rules);
    }

    public Plan(List<Rule> rules, List<String> rareEvents, Runner runner) {
        this(rules, rareEvents, runner, Collections.emptyMap());
    }

    /// This plan, with one more of the rules that are [#unitTested].
    public Plan tested(Rule rule, String test) {
        return tested(List.of(rule), test);
    }

    /// As above, for several rules with one test.
    public Plan tested(List<Rule> some, String test) {
        Map<Rule, String> tests = new EnumMap<>(Rule.class);
        tests.putAll(unitTested);
        for (Rule rule : some) tests.put(rule, test);
        return new Plan(rules, rareEvents, runner, Collections.unmodifiableMap(tests));
    }

    /// Runs one seed with every rule in force.
    public SeedResult run(long seed) {
        return runner.run(seed, Rules.ALL);
    }

    /// Runs one seed with one rule switched off.
    public SeedResult runWithout(Rule rule, long seed) {
        return runner.run(seed, Rules.without(rule));
    }
}
