package io.quorate.core.shard;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Ticket;
import io.quorate.core.table.Definition;
import io.quorate.core.table.TableOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Another node sends a waiting pop again, as after a change of the tables, just when its element has come.
class RepeatedPopTest {
    /// A client of another node, which answers the questions for its presence when the test says so.
    private static final class Remote implements Client {
        private final Talker talker = new Talker();
        private final ArrayDeque<Runnable> questions = new ArrayDeque<>();
        private boolean isInReach = true;
        /// True once no further question is needed.
        private boolean isConfirmed;

        private int waitCount;

        @Override
        public void reply(Reply reply) {
            if (reply instanceof Reply.Blocked) waitCount++;
            else talker.reply(reply);
        }

        @Override
        public boolean isPresent(long moment, Runnable then) {
            if (!isConfirmed) questions.add(then);
            return isConfirmed;
        }

        @Override
        public boolean isInReach() {
            return isInReach;
        }

        @Override
        public Optional<ShardId> origin() {
            return Optional.of(new ShardId(new NodeId(2), ShardId.FIRST));
        }

        @Override
        public User user() {
            return User.DEFAULT;
        }
    }

    private final Node node = Node.serving();
    private final Remote remote = new Remote();
    private final Connection connection = node.shard.connect(remote, Connection.Kind.REMOTE);
    private final Node.Session laterWaiter = node.connect();
    private final Node.Session reader = node.connect();

    @BeforeEach
    void repeatThePopWhileItsNodeIsAsked() {
        var ticket = new Ticket(new byte[] {1}, 1, 1);
        node.shard.receive(connection, ticket.on(Talker.words("BLPOP list 0")));
        laterWaiter.say("BLPOP list 0");
        node.settle();
        node.connect().say("RPUSH list a");
        reader.say("LLEN list");
        node.shard.receive(connection, ticket.again().on(Talker.words("BLPOP list 0")));
        node.settle();
        assertThat(remote.questions).hasSize(2);
    }

    private void answerQuestion() {
        remote.questions.remove().run();
        node.settle();
    }

    @Test
    void nobodyElseSeesOrTakesTheElement() {
        Node.Session newcomer = node.connect().say("LPOP list");
        answerQuestion();
        assertThat(List.of(remote.talker.heard, laterWaiter.heard(), reader.heard(), newcomer.heard()))
                .allMatch(List::isEmpty);

        answerQuestion();
        assertThat(remote.talker.heard).containsExactly("[list, a]");
        assertThat(laterWaiter.heard()).isEmpty();
        assertThat(reader.heard()).containsExactly("0");
        assertThat(newcomer.heard()).containsExactly("nil");
    }

    @Test
    void aSilentNodeIsPassedOverAndKeepsItsPlace() {
        remote.isInReach = false;
        node.rest();
        assertThat(laterWaiter.heard()).containsExactly("[list, a]");
        assertThat(reader.heard()).containsExactly("0");

        laterWaiter.say("BLPOP list 0");
        remote.isInReach = true;
        answerQuestion();
        answerQuestion();
        assertThat(remote.waitCount).isEqualTo(2);
        node.given("RPUSH list b");
        assertThat(remote.questions).hasSize(1);
        assertThat(laterWaiter.heard()).hasSize(1);
    }

    @Test
    void aNodeThatIsOutOfReachAlreadyHoldsNobodyUp() {
        answerQuestion();
        answerQuestion();
        laterWaiter.leave();
        var ticket = new Ticket(new byte[] {1}, 2, 1);
        node.shard.receive(connection, ticket.on(Talker.words("BLPOP list 0")));
        node.given("RPUSH list b");
        remote.isInReach = false;
        node.shard.receive(connection, ticket.again().on(Talker.words("BLPOP list 0")));
        Node.Session newcomer = node.connect().say("LPOP list");
        node.settle();
        assertThat(newcomer.heard()).containsExactly("b");
    }

    private void changeTables() {
        node.tables.define(new Definition.Created(TableOptions.created("t", List.of())), _ -> {});
    }

    @Test
    void aChangeOfTheTablesLetsNoLaterWaiterOvertake() {
        changeTables();
        node.rest();
        assertThat(laterWaiter.heard()).isEmpty();

        answerQuestion();
        answerQuestion();
        node.rest();
        assertThat(remote.talker.heard).containsExactly("[list, a]");
        assertThat(laterWaiter.heard()).isEmpty();
        node.given("RPUSH list b");
        assertThat(laterWaiter.heard()).containsExactly("[list, b]");
    }

    /// Returns a second waiter for one element, whose pop is sent again and whose node has answered first.
    private Remote confirmedBehind(Remote early) {
        var late = new Remote();
        var ticket = new Ticket(new byte[] {2}, 1, 1);
        Connection itsConnection = node.shard.connect(late, Connection.Kind.REMOTE);
        byte[][] pop = Talker.words("BLPOP other 0");
        node.shard.receive(node.shard.connect(early, Connection.Kind.REMOTE), new Ticket(new byte[] {3}, 1, 1).on(pop));
        node.shard.receive(itsConnection, ticket.on(pop));
        node.given("RPUSH other a");
        node.shard.receive(itsConnection, ticket.again().on(pop));
        late.questions.remove().run();
        node.settle();
        return late;
    }

    @Test
    void aLaterRepeatedPopDoesNotOvertakeThoughItsNodeAnswersFirst() {
        var early = new Remote();
        Remote late = confirmedBehind(early);
        assertThat(late.talker.heard).isEmpty();
        assertThat(late.questions)
                .as("a shard of the same node would answer at once, for ever")
                .isEmpty();

        early.isConfirmed = true;
        early.questions.remove().run();
        node.settle();
        assertThat(early.talker.heard).containsExactly("[other, a]");
        assertThat(late.talker.heard).isEmpty();
        assertThat(late.waitCount).isEqualTo(2);
    }

    /// The nodes of the later waiters answer first, and the last one before the others.
    @Test
    void repeatedPopsAreServedInOrderWithTwoQuestionsEach() {
        List<Remote> waiters = Stream.generate(Remote::new).limit(20).toList();
        List<Runnable> repetitions = new ArrayList<>();
        byte[][] pop = Talker.words("BLPOP other 0");
        for (Remote waiter : waiters) {
            var ticket = new Ticket(new byte[] {2, (byte) repetitions.size()}, 1, 1);
            Connection its = node.shard.connect(waiter, Connection.Kind.REMOTE);
            node.shard.receive(its, ticket.on(pop));
            repetitions.add(() -> node.shard.receive(its, ticket.again().on(pop)));
        }
        node.given(
                "RPUSH other " + IntStream.range(0, 20).mapToObj(i -> "e" + i).collect(joining(" ")));
        repetitions.forEach(Runnable::run);

        int answerCount = 0;
        while (waiters.getLast().talker.heard.isEmpty()) {
            Remote asked = waiters.reversed().stream()
                    .filter(waiter -> !waiter.questions.isEmpty())
                    .findFirst()
                    .orElseThrow();
            asked.questions.remove().run();
            node.settle();
            assertThat(++answerCount).isLessThanOrEqualTo(2 * waiters.size());
        }
        for (int i = 0; i < waiters.size(); i++)
            assertThat(waiters.get(i).talker.heard).containsExactly("[other, e" + i + "]");
    }

    @Test
    void aRepeatedPopGoesOnWhenTheNodeOfAnEarlierWaiterIsOverdue() {
        var early = new Remote();
        Remote late = confirmedBehind(early);
        early.isInReach = false;
        node.rest();

        late.questions.remove().run();
        node.settle();
        assertThat(late.talker.heard).containsExactly("[other, a]");
        assertThat(node.connect().say("LLEN other").heard()).containsExactly("0");
    }

    @Test
    void aRepeatedPopThatWaitsForAnEarlierOneOutlastsAnAbsenceOfItsNode() {
        var early = new Remote();
        Remote late = confirmedBehind(early);
        late.isInReach = false;
        node.rest();
        early.isConfirmed = true;
        early.questions.remove().run();
        node.settle();
        assertThat(early.talker.heard).containsExactly("[other, a]");

        late.isInReach = true;
        late.isConfirmed = true;
        late.questions.forEach(Runnable::run);
        node.rest();
        node.given("RPUSH other b");
        assertThat(late.talker.heard).containsExactly("[other, b]");
    }

    @Test
    void aWaiterThatIsServedWhileTheTablesChangeIsAskedOnce() {
        var first = new Remote();
        var last = new Remote();
        byte[][] pop = Talker.words("BLPOP other 0");
        var ticket = new Ticket(new byte[] {2}, 1, 1);
        Connection firstConnection = node.shard.connect(first, Connection.Kind.REMOTE);
        node.shard.receive(firstConnection, ticket.on(pop));
        Node.Session local = node.connect().say("BLPOP other 0");
        node.shard.receive(node.shard.connect(last, Connection.Kind.REMOTE), new Ticket(new byte[] {3}, 1, 1).on(pop));
        node.given("RPUSH other a b");
        node.shard.receive(firstConnection, ticket.again().on(pop));
        changeTables();
        node.settle();
        first.isInReach = false;
        node.rest();

        assertThat(local.heard()).containsExactly("[other, a]");
        assertThat(last.questions).hasSize(1);
    }

    @Test
    void othersGoOnAtOnceWhenTheClientLeaves() {
        node.shard.disconnect(connection);
        node.settle();
        assertThat(laterWaiter.heard()).containsExactly("[list, a]");
        assertThat(reader.heard()).containsExactly("0");
        assertThat(remote.talker.heard).isEmpty();
    }
}
