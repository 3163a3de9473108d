package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// A receiver's calls to its disk, whatever it is offered.
class SnapshotReceiptTest {
    private static final NodeId SENDER = new NodeId(1);
    private static final long EPOCH = 5;

    private final SlowDisk disk = new SlowDisk();
    private final List<Message> sent = new ArrayList<>();
    private final AnythingWanted owner = new AnythingWanted();
    private final List<NodeId> receivers = new ArrayList<>();
    private final HandPeers peers = new HandPeers((to, message) -> {
        receivers.add(to);
        sent.add(message);
    });
    private final SnapshotReceipt receipt = new SnapshotReceipt(disk, peers, Rules.ALL, owner);

    @Test
    void offersAloneAskNothingOfTheDisk() {
        for (long number = 1; number <= 100; number++) offer(number);
        assertThat(disk.asked).isEmpty();
        assertThat(sent).hasSize(100);
    }

    @Test
    void nothingElseIsBegunWhileAPieceIsOnItsWayToTheDisk() {
        offer(1);
        chunk(1);
        for (long number = 2; number <= 100; number++) {
            offer(number);
            chunk(number);
        }
        assertThat(disk.asked).containsExactly("begin 1", "receive");
    }

    @Test
    void anotherSnapshotIsBegunOnceThePieceIsThere() {
        offer(1);
        chunk(1);
        disk.complete();
        offer(2);
        chunk(2);
        assertThat(disk.asked).containsExactly("begin 1", "receive", "begin 2", "receive");
    }

    @Test
    void whatWasNotBegunNeedNotBeDropped() {
        offer(1);
        receipt.giveUp();
        assertThat(disk.asked).isEmpty();
    }

    @Test
    void anotherSendersSnapshotDoesNotReplaceOneThatIsComing() {
        offer(1);
        assertThat(receipt.isComing(EPOCH)).isTrue();
        assertThat(receipt.isComing(EPOCH + 1)).isFalse();
        sent.clear();
        offer(new NodeId(7), 2);
        assertThat(sent).isEmpty();
        receipt.tick(EPOCH);
        assertThat(receipt.isComing(EPOCH)).as("nothing since the last tick").isFalse();
        offer(new NodeId(7), 2);
        assertThat(sent).hasSize(1);
    }

    @Test
    void aPieceShowsThatASnapshotIsComingAndWhatIsMissedIsAskedForAgain() {
        offer(1);
        receipt.tick(EPOCH);
        chunk(1);
        disk.complete();
        assertThat(receipt.isComing(EPOCH)).isTrue();
        sent.clear();
        receipt.tick(EPOCH);
        assertThat(sent).isEmpty();
        receipt.tick(EPOCH + 1);
        assertThat(sent).as("of nobody in another epoch").isEmpty();
        receipt.tick(EPOCH);
        assertThat(sent)
                .containsExactly(new Message.Fetch(EPOCH, snapshot(1).id(), ((Message.Fetch) sent.getFirst()).after()));
        assertThat(((Message.Fetch) sent.getFirst()).after()).containsExactly(1);
    }

    @Test
    void aWholeSnapshotTakesThePlaceOfTheStateOnce() {
        receiveAll(1);
        assertThat(disk.asked).containsExactly("begin 1", "receive", "install");
        assertThat(receipt.isInstalling()).isTrue();
        assertThat(owner.installed).isEmpty();
        sent.clear();
        offer(2);
        receipt.tick(EPOCH);
        receipt.tick(EPOCH);
        receipt.giveUp();
        assertThat(sent).as("nothing else until it is in place").isEmpty();
        disk.complete();
        assertThat(owner.installed).containsExactly(EPOCH);
        assertThat(receipt.isInstalling()).isFalse();
        assertThat(receipt.isComing(EPOCH)).isFalse();
        receipt.tick(EPOCH);
        receipt.tick(EPOCH);
        assertThat(sent).isEmpty();
        assertThat(disk.asked).doesNotContain("discard");
    }

    private void receiveAll(long number) {
        offer(number);
        var chunk = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[0], new byte[] {7});
        receipt.chunk(new Message.Chunk(EPOCH, snapshot(number).id(), chunk));
        disk.complete();
    }

    @Test
    void aSnapshotThatIsNotWantedAnyMoreIsDropped() {
        offer(1);
        chunk(1);
        owner.isWanted = false;
        receipt.tick(EPOCH);
        assertThat(disk.asked).as("a piece is on its way to the disk").doesNotContain("discard");
        disk.complete();
        receipt.tick(EPOCH);
        assertThat(disk.asked).last().isEqualTo("discard");
        owner.isWanted = true;
        offer(1);
        chunk(1);
        assertThat(disk.asked).as("begins again").endsWith("begin 1", "receive");
        receipt.giveUp();
        offer(2);
        chunk(2);
        assertThat(disk.asked).endsWith("discard", "begin 2", "receive");
    }

    @Test
    void aWholeSnapshotThatIsNotWantedAnyMoreIsDropped() {
        offer(1);
        var chunk = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[0], new byte[] {7});
        receipt.chunk(new Message.Chunk(EPOCH, snapshot(1).id(), chunk));
        owner.isWanted = false;
        disk.complete();
        assertThat(disk.asked).containsExactly("begin 1", "receive", "discard");
        assertThat(receipt.isInstalling()).isFalse();
    }

    @Test
    void aChunkOfADistantSenderThatComesEarlyIsStoredInItsTurn() {
        peers.moveAbroad(SENDER);
        offer(1);
        var last = new SnapshotChunk(new byte[] {1}, new byte[0], new byte[] {8});
        receipt.chunk(new Message.Chunk(EPOCH, snapshot(1).id(), last));
        assertThat(disk.asked).isEmpty();
        chunk(1);
        disk.complete();
        disk.complete();
        assertThat(disk.asked).containsExactly("begin 1", "receive", "receive", "install");
    }

    @Test
    void aDistantSenderIsAskedAgainOnlyAfterTwoRoundTrips() {
        peers.moveAbroad(SENDER);
        offer(1);
        for (int tick = 0; tick < 2 * HandPeers.ROUND_TRIP_TICKS; tick++) {
            offer(1);
            receipt.tick(EPOCH);
        }
        assertThat(sent).hasSize(1);
        receipt.tick(EPOCH);
        assertThat(sent).hasSize(2);
    }

    @Test
    void aRollingSnapshotGoesOnWithAnotherSenderButNotWithAView() {
        receiveARollingChunk();
        var other = new NodeId(7);
        var rolling = new Snapshot(SnapshotId.rolling(new ProcessId(other, 1)), Coverage.NOTHING);
        receipt.offered(other, new Message.Offer(EPOCH + 1, rolling));
        assertThat(receivers).last().isEqualTo(other);
        assertThat(((Message.Fetch) sent.getLast()).after()).isNotEmpty();
        receipt.offered(other, new Message.Offer(EPOCH + 1, snapshot(1)));
        assertThat(((Message.Fetch) sent.getLast()).after()).isEmpty();
    }

    @Test
    void theSenderAndTheLeaderAreAskedToKeepTheEntriesBehindARollingSnapshot() {
        var leader = new NodeId(7);
        offer(0);
        receipt.remind(EPOCH, Optional.of(leader));
        assertThat(sent).as("before the first chunk").noneMatch(Message.Awaits.class::isInstance);
        receiveARollingChunk();
        sent.clear();
        receivers.clear();
        receipt.remind(EPOCH, Optional.of(leader));
        assertThat(receivers).containsExactly(SENDER, leader);
        assertThat(sent).containsOnly(new Message.Awaits(EPOCH, 40));
    }

    private void receiveARollingChunk() {
        offer(0);
        var chunk = RollingSourceTest.chunk(SnapshotChunk.BEGINNING, true, 40);
        receipt.chunk(new Message.Chunk(EPOCH, snapshot(0).id(), chunk));
        disk.complete();
    }

    private void offer(long number) {
        offer(SENDER, number);
    }

    private void offer(NodeId sender, long number) {
        receipt.offered(sender, new Message.Offer(EPOCH, snapshot(number)));
    }

    private void chunk(long number) {
        var chunk = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[] {1}, new byte[] {7});
        receipt.chunk(new Message.Chunk(EPOCH, snapshot(number).id(), chunk));
    }

    private static Snapshot snapshot(long number) {
        return new Snapshot(new SnapshotId(new ProcessId(SENDER, 1), number), Coverage.NOTHING);
    }

    private static final class AnythingWanted implements SnapshotReceipt.Owner {
        private final List<Long> installed = new ArrayList<>();
        private boolean isWanted = true;

        @Override
        public boolean isWanted(Coverage coverage) {
            return isWanted;
        }

        @Override
        public void installed(Coverage coverage, long epoch) {
            installed.add(epoch);
        }
    }

    /// A disk that finishes a task when the test asks for it.
    private static final class SlowDisk implements Snapshots {
        private final List<String> asked = new ArrayList<>();
        private final List<Runnable> underWay = new ArrayList<>();

        void complete() {
            List<Runnable> done = List.copyOf(underWay);
            underWay.clear();
            done.forEach(Runnable::run);
        }

        @Override
        public void open(Consumer<View> then) {
            asked.add("open");
        }

        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {
            asked.add("begin " + snapshot.id().number());
        }

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {
            asked.add("receive");
            underWay.add(then);
        }

        @Override
        public void install(Runnable then) {
            asked.add("install");
            underWay.add(then);
        }

        @Override
        public void discard() {
            asked.add("discard");
        }

        @Override
        public void drop(Runnable then) {
            asked.add("drop");
        }
    }

    @Test
    void aPieceThatIsWrittenBelongsToTheSnapshotThatIsGoneOnWith() {
        offer(1);
        chunk(1);
        offer(2);
        sent.clear();
        disk.complete();
        assertThat(sent).hasSize(1);
        Message.Fetch next = (Message.Fetch) sent.getFirst();
        assertThat(next.snapshot()).isEqualTo(snapshot(1).id());
        assertThat(next.after()).containsExactly(1);
    }

    @Test
    void piecesAreEqualIfAllOfTheirBytesAre() {
        byte[] a = {1};
        byte[] b = {2};
        SnapshotChunk chunk = new SnapshotChunk(a, a, a);
        assertThat(chunk).isEqualTo(new SnapshotChunk(a.clone(), a.clone(), a.clone()));
        assertThat(List.of(new SnapshotChunk(b, a, a), new SnapshotChunk(a, b, a), new SnapshotChunk(a, a, b)))
                .doesNotContain(chunk);
    }
}
