package io.quorate.core.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.table.Preset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Reports of leaders, and their evaluation by a controller.
class ReportsTest {
    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId CONTROLLER = new NodeId(2);
    private static final NodeId OTHER = new NodeId(3);
    private static final PartitionId A = new PartitionId(1, 0);
    private static final PartitionId B = new PartitionId(1, 1);

    private final ReportSender sender = new ReportSender(1);
    private final ReportBoard board = new ReportBoard();
    private final SortedMap<PartitionId, PartitionReport> current = new TreeMap<>();
    private final Learners learners = new Learners();
    /// The metadata that the leader knows.
    private Metadata known = HandNode.cluster(4, Preset.STRONG);
    /// The node without a replica.
    private final NodeId learner = known.members().byId().keySet().stream()
            .filter(node -> !known.isInvolved(node))
            .findFirst()
            .orElseThrow();

    @Test
    void nothingIsSaidWhileNothingChanges() {
        current.put(A, report(1, true));
        sender.noted(noted(said(CONTROLLER, 5)));
        assertThat(sender.next(CONTROLLER, 5, reports())).isEmpty();
    }

    @Test
    void whatIsNotNotedIsSaidAgain() {
        current.put(A, report(1, true));
        assertThat(said(CONTROLLER, 5)).isEqualTo(said(CONTROLLER, 5));
    }

    @Test
    void onlyWhatChangedIsSaid() {
        current.put(A, report(1, true));
        current.put(B, report(4, false));
        sender.noted(noted(said(CONTROLLER, 5)));
        current.put(B, report(4, true));
        assertThat(said(CONTROLLER, 5).reports()).containsOnlyKeys(B);
    }

    @Test
    void anAnswerToAnEarlierReportDoesNotCoverALaterOne() {
        current.put(A, report(1, false));
        ControlMessage.Reported first = said(CONTROLLER, 5);
        current.put(A, report(1, true));
        ControlMessage.Reported second = said(CONTROLLER, 5);
        sender.noted(noted(first));
        assertThat(said(CONTROLLER, 5)).isEqualTo(second);
    }

    @Test
    void anAnswerToAFormerProcessCoversNoReport() {
        current.put(A, report(1, true));
        ControlMessage.Noted late = noted(said(CONTROLLER, 5));
        var restarted = new ReportSender(2);
        current.put(A, report(2, true));
        var first = restarted.next(CONTROLLER, 5, reports());
        restarted.noted(late);
        assertThat(restarted.next(CONTROLLER, 5, reports())).isPresent().isEqualTo(first);
    }

    /// The controller may know of the first change, even if its reply was lost.
    @Test
    void aChangeThatIsTakenBackBeforeItIsNotedIsSaidAsWell() {
        current.put(A, report(1, true));
        sender.noted(noted(said(CONTROLLER, 5)));
        current.put(A, report(1, false));
        board.take(ShardId.first(LEADER), said(CONTROLLER, 5));
        current.put(A, report(1, true));
        board.take(ShardId.first(LEADER), said(CONTROLLER, 5));
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, report(1, true));
    }

    @Test
    void aNewControllerIsToldEverything() {
        current.put(A, report(1, true));
        sender.noted(noted(said(CONTROLLER, 5)));
        assertThat(said(OTHER, 6).reports()).containsOnlyKeys(A);
    }

    @Test
    void aPartitionThatIsLedAgainIsReportedAgain() {
        current.put(A, report(1, true));
        sender.noted(noted(said(CONTROLLER, 5)));
        assertThat(sender.next(CONTROLLER, 5, new Reporter.Reports(new TreeMap<>(), 1, false)))
                .isEmpty();
        assertThat(said(CONTROLLER, 5).reports()).containsOnlyKeys(A);
    }

    @Test
    void theBoardKeepsTheNewestReportOfANode() {
        board.take(ShardId.first(LEADER), reported(1, 2, report(3, true)));
        board.take(ShardId.first(LEADER), reported(1, 1, report(3, false)));
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, report(3, true));
    }

    @Test
    void theReportsOfANewProcessCountFromOneAgain() {
        board.take(ShardId.first(LEADER), reported(1, 9, report(3, true)));
        board.take(ShardId.first(LEADER), reported(2, 1, report(4, false)));
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, report(4, false));
    }

    @Test
    void aDeposedLeadersReportDoesNotReplaceItsSuccessors() {
        board.take(ShardId.first(OTHER), reported(1, 1, report(4, true)));
        board.take(ShardId.first(LEADER), reported(1, 1, report(3, true)));
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, report(4, true));
    }

    @Test
    void whatANodeThatIsNotHeardHasReportedIsLeftOut() {
        board.take(ShardId.first(LEADER), reported(1, 1, report(3, true)));
        assertThat(board.reportsBut(Set.of(LEADER), learners)).isEmpty();
    }

    // ---- Learners ----

    /// Found by reading the code: the controller counted a replica whose copy had been dropped.
    @Test
    void aReportOnADroppedCopyDoesNotCountForTheNextCopyOnThatNode() {
        addLearner();
        current.put(A, caughtUp(learner));
        ControlMessage.Reported late = said(CONTROLLER, 5);
        Metadata first = known;
        dropLearner();
        addLearner();
        learners.changed(Metadata.EMPTY, first);
        board.take(ShardId.first(LEADER), late);
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, caughtUp(learner));
        learners.changed(first, known);
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, caughtUp());
    }

    @Test
    void aReportIsSentAgainOnceItsLeaderKnowsOfTheLearner() {
        addLearner();
        current.put(A, caughtUp(learner));
        ControlMessage.Reported first = said(CONTROLLER, 5);
        board.take(ShardId.first(LEADER), first);
        sender.noted(noted(first));
        assertThat(sender.next(CONTROLLER, 5, reports())).isEmpty();
        dropLearner();
        addLearner();
        learners.changed(Metadata.EMPTY, known);
        board.take(ShardId.first(LEADER), said(CONTROLLER, 5));
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, caughtUp(learner));
    }

    @Test
    void aLearnerStaysTheSameWhileOtherThingsChange() {
        addLearner();
        learners.changed(Metadata.EMPTY, known);
        current.put(A, caughtUp(learner));
        board.take(ShardId.first(LEADER), said(CONTROLLER, 5));
        Metadata before = known;
        known = HandNode.apply(known, new Change.Joined(HandNode.newcomer(9)));
        learners.changed(before, known);
        assertThat(board.reportsBut(Set.of(), learners)).containsEntry(A, caughtUp(learner));
    }

    private void addLearner() {
        known = HandNode.apply(known, new Change.LearnerAdded(A, learner));
    }

    private void dropLearner() {
        known = HandNode.apply(known, new Change.LearnerDropped(A));
    }

    private static PartitionReport caughtUp(NodeId... nodes) {
        return new PartitionReport(1, true, new TreeSet<>(List.of(nodes)), Optional.empty());
    }

    private Reporter.Reports reports() {
        boolean hasLearner = known.placements().find(A).orElseThrow().isChanging();
        return new Reporter.Reports(current, known.index(), hasLearner);
    }

    private ControlMessage.Reported said(NodeId controller, long epoch) {
        return sender.next(controller, epoch, reports()).orElseThrow();
    }

    private static ControlMessage.Noted noted(ControlMessage.Reported reported) {
        return new ControlMessage.Noted(reported.epoch(), reported.number());
    }

    private static PartitionReport report(long epoch, boolean isServing) {
        return new PartitionReport(epoch, isServing, new TreeSet<>(), Optional.empty());
    }

    private static ControlMessage.Reported reported(long start, long number, PartitionReport report) {
        var reports = new TreeMap<PartitionId, PartitionReport>();
        reports.put(A, report);
        return new ControlMessage.Reported(start, 5, number, reports, 1, false);
    }
}
