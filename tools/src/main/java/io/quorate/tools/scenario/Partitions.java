package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Scenarios of network partitions.
final class Partitions {
    private static final long PACE = 100 * MILLI;

    private Partitions() {}

    static Seen cap(Setup setup) {
        Stage stage = setup.stage(setup.option());
        List<Answer> larger = new ArrayList<>();
        List<Answer> smaller = new ArrayList<>();
        long healed = stage.now() + setup.get(Knob.OUTAGE);
        List<Boolean> areStale = new ArrayList<>();
        stage.cutOff(3);
        while (stage.now() < healed) {
            for (int node : List.of(1, 3)) {
                List<Answer> side = node == 1 ? larger : smaller;
                stage.send(node, side::add, "INCR t:likes");
                long acknowledged = Answer.doneCount(larger) + Answer.doneCount(smaller);
                stage.send(node, read -> areStale.add(read.isDone() && read.number() < acknowledged), "GET t:likes");
            }
            stage.pass(PACE);
        }
        stage.awaitAnswers();
        stage.heal();
        stage.pass(10 * SECOND);
        return new Seen(Answer.doneCount(larger) == 0 || Answer.doneCount(smaller) == 0)
                .with("likes sent on each side", larger.size())
                .with("acknowledged on the larger side", Answer.doneCount(larger))
                .with("acknowledged on the smaller side", Answer.doneCount(smaller))
                .with("stale reads", Collections.frequency(areStale, true))
                .with(
                        "likes after healing",
                        stage.insist(3, (setup.hasRemedy() ? "AT all " : "") + "GET t:likes")
                                .number());
    }

    static Seen splitBrain(Setup setup) {
        Stage stage = setup.stage("partition=one " + setup.option());
        int former = stage.leaderOf("t:seat");
        Set<Integer> soldThere = new TreeSet<>();
        Set<Integer> soldHere = new TreeSet<>();
        stage.cutOff(former);
        int seatCount = (int) (setup.get(Knob.OUTAGE) / PACE);
        for (int i = 0; i < seatCount; i++) {
            int seat = i;
            for (int node : List.of(former, stage.after(former))) {
                stage.send(
                        node,
                        answer -> {
                            if (answer.isDone() && answer.number() == 1)
                                (node == former ? soldThere : soldHere).add(seat);
                        },
                        "SETNX t:seat" + seat + " n" + node);
            }
            stage.pass(PACE);
        }
        stage.awaitAnswers();
        long twice = soldThere.stream().filter(soldHere::contains).count();
        return new Seen(twice > 0)
                .with("seats", seatCount)
                .with("sold by the former leader", soldThere.size())
                .with("sold by the new leader", soldHere.size())
                .with("sold twice", twice);
    }

    static Seen siblings(Setup setup) {
        Stage stage = setup.stage("replication=quorum r=1 w=1 " + setup.option());
        long cartCount = setup.get(Knob.REQUESTS);
        List<Answer> additions = new ArrayList<>();
        stage.cutOff(3);
        for (int cart = 0; cart < cartCount; cart++) {
            additions.add(stage.ask(1, "SET t:" + cart + " milk"));
            additions.add(stage.ask(3, "SET t:" + cart + " bread"));
        }
        stage.heal();
        stage.pass(5 * SECOND);
        long itemCount = 0;
        long mergedCount = 0;
        for (int cart = 0; cart < cartCount; cart++) {
            if (!stage.ask(2, "AT all GET t:" + cart).isDone()) {
                List<Reply> found = Replies.elements(
                        stage.insist(2, "AT all SIBLINGS t:" + cart).reply());
                String union = Replies.elements(found.getLast()).stream()
                        .map(Replies::toString)
                        .collect(Collectors.joining(","));
                if (stage.ask(2, "AT all RESOLVE t:" + cart + " " + Replies.toString(found.getFirst()) + " " + union)
                        .isDone()) mergedCount++;
            }
            itemCount += stage.insist(2, "AT all GET t:" + cart).text().split(",", -1).length;
        }
        return new Seen(itemCount < Answer.doneCount(additions))
                .with("items added", Answer.doneCount(additions))
                .with("carts that the client had to merge", mergedCount)
                .with("items after healing", itemCount);
    }
}
