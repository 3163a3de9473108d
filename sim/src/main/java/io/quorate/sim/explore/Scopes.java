package io.quorate.sim.explore;

import static io.quorate.sim.explore.Scope.Events.CANDIDACIES;
import static io.quorate.sim.explore.Scope.Events.CRASHES;
import static io.quorate.sim.explore.Scope.Events.READS;
import static io.quorate.sim.explore.Scope.Events.TAKEOVERS;
import static io.quorate.sim.explore.Scope.Events.TICKS;
import static io.quorate.sim.explore.Scope.Events.WRITES;

import io.quorate.core.rule.Rule;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The scopes to explore.
public final class Scopes {
    private static final Scope THREE = Scope.of(3);

    /// The scopes that every build explores, in seconds.
    public static final List<Scope> SMALL = List.of(
            THREE.with(TAKEOVERS, 2).with(WRITES, 1).with(CRASHES, 1),
            THREE.with(TAKEOVERS, 2).with(WRITES, 1).commitTold(),
            THREE.with(TAKEOVERS, 2).with(TICKS, 1).commitTold(),
            THREE.with(TAKEOVERS, 2).with(WRITES, 1).with(READS, 1),
            THREE.with(CANDIDACIES, 2).with(WRITES, 1).with(CRASHES, 1));

    /// The scopes that the protocol is tested with, in minutes: the small ones and more.
    public static final List<Scope> STANDARD = Stream.concat(
                    SMALL.stream(),
                    Stream.of(
                            THREE.with(TAKEOVERS, 2).with(WRITES, 2).with(CRASHES, 1),
                            THREE.with(TAKEOVERS, 2)
                                    .with(WRITES, 1)
                                    .with(READS, 1)
                                    .with(CRASHES, 1),
                            THREE.with(TAKEOVERS, 2)
                                    .with(WRITES, 1)
                                    .with(CRASHES, 1)
                                    .commitTold(),
                            THREE.with(TAKEOVERS, 2).with(CANDIDACIES, 2).with(CRASHES, 1)))
            .toList();

    /// More scopes, ordered by the time that they need.
    public static final List<Scope> LARGER = List.of(
            THREE.with(TAKEOVERS, 2).with(WRITES, 1).with(TICKS, 1),
            THREE.with(TAKEOVERS, 2).with(CANDIDACIES, 2).with(WRITES, 1).with(CRASHES, 1),
            THREE.with(TAKEOVERS, 3).with(WRITES, 1),
            THREE.with(TAKEOVERS, 2).with(CRASHES, 1).writtenBeforeSynced(),
            THREE.with(TAKEOVERS, 3).with(CRASHES, 1),
            THREE.with(TAKEOVERS, 3).with(WRITES, 2),
            THREE.with(TAKEOVERS, 3).with(WRITES, 1).with(CRASHES, 1),
            THREE.with(TAKEOVERS, 2).with(WRITES, 2).with(CRASHES, 2),
            THREE.with(TAKEOVERS, 2).with(WRITES, 2).with(READS, 1).with(CRASHES, 1),
            THREE.with(TAKEOVERS, 3).with(WRITES, 2).with(CRASHES, 1));

    /// Rules that no scope here shows to be needed, each with the test that fails without the rule. Figure 8 of
    /// Raft takes four epochs. An epoch that is taken twice needs two epochs, a repeat and two reads. No node asks
    /// to cut committed entries while the other rules hold. No entry is acknowledged early here. Counts and rounds
    /// of a former process take two reads and a crash. Clocks are not explored, and so neither are leases. And a
    /// leader asks a follower about all entries that it has sent, so no fewer are matched.
    public static final Map<Rule, String> TOLD_AS_STORIES = stories();

    private Scopes() {}

    private static Map<Rule, String> stories() {
        Map<Rule, String> stories = new EnumMap<>(Rule.class);
        stories.put(
                Rule.COMMIT_ENDS_IN_OWN_EPOCH,
                "AppendStoryTest.anEntryOfAnOlderEpochIsCommittedOnlyTogetherWithOneOfTheOwn");
        stories.put(Rule.EPOCH_IS_TAKEN_ONCE, "TakeoverStoryTest.aDeposedLeaderDoesNotTakeItsEpochAgain");
        stories.put(Rule.COMMITTED_IS_NOT_CUT, "AppendStoryTest.whatIsCommittedIsNeverCut");
        stories.put(Rule.ACCEPTED_IS_MATCHED, "AppendStoryTest.anAnswerCoversOnlyWhatWasMatched");
        stories.put(Rule.APPLY_ONLY_WHAT_IS_MATCHED, "AppendStoryTest.aFollowerAppliesOnlyWhatItHasMatched");
        stories.put(Rule.LEDGER_BEFORE_CUT, "AppendStoryTest.anEntryThatWasAnsweredEarlyIsInTheLedgerBeforeItIsCut");
        stories.put(Rule.COUNT_BELONGS_TO_PROCESS, "ConfirmationStoryTest.theCountOfAFormerProcessConfirmsNothing");
        stories.put(Rule.ROUND_BELONGS_TO_PROCESS, "ConfirmationStoryTest.anAnswerToAFormerProcessConfirmsNothing");
        stories.put(Rule.LEASE_IS_WITHIN_GRANT, "LeaseStoryTest.aLeaseIsOverBeforeThoseWhoGrantedItHaveSatItOut");
        stories.put(Rule.GRANT_IS_SAT_OUT, "LeaseStoryTest.nothingNewerIsPromisedWhileALeaseRuns");
        stories.put(Rule.RESTARTED_SITS_OUT_LEASE, "LeaseStoryTest.whoHasStartedAgainSitsTheLongestLeaseOut");
        return Collections.unmodifiableMap(stories);
    }

    /// A scope that shows that a rule is missing; empty if it would be too large, or if the other rules hide
    /// it.
    public static Optional<Scope> whereItShows(Rule rule) {
        return switch (rule) {
            case TAKEOVER_FENCES -> Optional.of(THREE.with(TAKEOVERS, 2));
            case PROMISE_IS_SYNCED, REIGN_ENDS_WITH_PROCESS ->
                Optional.of(THREE.with(TAKEOVERS, 2).with(CRASHES, 1));
            case VOTE_IS_GIVEN_ONCE -> Optional.of(THREE.with(CANDIDACIES, 2));
            case VOTE_NAMES_PROCESS -> Optional.of(THREE.with(CANDIDACIES, 2).with(CRASHES, 1));
            case SERVE_AFTER_OPENING, CONFIRMATION_KNOWS_PROMISES ->
                Optional.of(THREE.with(TAKEOVERS, 2).with(WRITES, 1).with(READS, 1));
            case CONFIRMATION_STARTS_AFTER_READ, COUNT_MOVES_WITH_PROMISE ->
                Optional.of(THREE.with(TAKEOVERS, 2).with(WRITES, 1).with(READS, 2));
            case FENCED_APPEND_IS_REFUSED, DIVERGING_TAIL_IS_CUT -> Optional.of(THREE.with(TAKEOVERS, 3));
            case LATE_APPEND_CUTS_NOTHING -> Optional.of(THREE.with(WRITES, 2));
            case CUT_LOWERS_SYNCED -> Optional.of(THREE.with(TAKEOVERS, 3).with(CRASHES, 1));
            case LONGEST_LOG_IS_BY_EPOCH -> Optional.of(THREE.with(TAKEOVERS, 3).with(WRITES, 1));
            case COMMITTED_IS_SYNCED ->
                Optional.of(THREE.with(TAKEOVERS, 2).with(CRASHES, 1).writtenBeforeSynced());
            default -> Optional.empty();
        };
    }
}
