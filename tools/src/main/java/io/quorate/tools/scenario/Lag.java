package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.tools.report.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Scenarios of replicas that are far away, or behind.
final class Lag {
    private static final int PAGE_REQUESTS = 10;

    private Lag() {}

    static Seen quorumDial(Setup setup) {
        Stage stage = setup.stage("replication=quorum conflict=lww " + setup.option());
        stage.delay(3, setup.get(Knob.DELAY));
        Seen seen = readBack(setup, stage, 1, 3, false);
        stage.cutOff(3);
        stage.pass(2 * SECOND);
        for (int node : List.of(1, 3)) {
            List<Answer> writes = new ArrayList<>();
            List<Answer> reads = new ArrayList<>();
            for (int i = 0; i < PAGE_REQUESTS; i++) {
                stage.send(node, writes::add, "SET t:" + i + " v");
                stage.send(node, reads::add, "GET t:" + i);
            }
            stage.awaitAnswers();
            String side = node == 1 ? " on the larger side" : " on the smaller side";
            seen.with("writes that work" + side, Figure.share((double) Answer.doneCount(writes) / writes.size()));
            seen.with("reads that work" + side, Figure.share((double) Answer.doneCount(reads) / reads.size()));
        }
        return seen;
    }

    static Seen readLevels(Setup setup) {
        Stage stage = setup.stage("partition=one " + setup.option());
        int leader = stage.leaderOf("t:k");
        stage.pass(5 * SECOND); // a new replica forwards its reads
        stage.delay(stage.after(leader), setup.get(Knob.DELAY));
        return readBack(
                setup, stage, leader, stage.after(leader), setup.option().endsWith("causal"));
    }

    /// Writes through one node, and reads each write through another.
    ///
    /// @param hasTokens whether the reader gets the token of the writer's session
    private static Seen readBack(Setup setup, Stage stage, int writer, int reader, boolean hasTokens) {
        List<Answer> writes = new ArrayList<>();
        List<Answer> reads = new ArrayList<>();
        long staleCount = 0;
        for (int i = 1; i <= setup.get(Knob.REQUESTS); i++) {
            String write = "SET t:k " + i;
            writes.add(hasTokens ? stage.insist(writer, write, "SESSION") : stage.insist(writer, write));
            reads.add(stage.insist(
                    reader, (hasTokens ? "AFTER " + writes.getLast().text() + " " : "") + "GET t:k"));
            if (reads.getLast().number() < i) staleCount++;
        }
        return new Seen(staleCount > 0)
                .with("writes", Answer.doneCount(writes))
                .with("stale reads", staleCount)
                .with("median write", Answer.median(writes))
                .with("median read", Answer.median(reads));
    }

    static Seen asyncLoss(Setup setup) {
        Stage stage = setup.stage("partition=one " + setup.option());
        int leader = stage.leaderOf("t:k");
        stage.delay(leader, setup.get(Knob.DELAY));
        Map<String, Answer> acknowledged = new TreeMap<>();
        for (int i = 0; i < setup.get(Knob.REQUESTS); i++) {
            String key = "t:" + i;
            stage.send(
                    leader,
                    answer -> {
                        if (answer.isDone()) acknowledged.put(key, answer);
                    },
                    "SET " + key + " 1");
            stage.pass(2 * MILLI);
        }
        stage.cutOff(leader); // messages on their way are lost with the machine
        stage.crash(leader);
        stage.story().awaitServing();
        int successor = stage.leaderOf("t:k");
        long lostCount = acknowledged.keySet().stream()
                .filter(key -> stage.insist(successor, "GET " + key).number() == 0)
                .count();
        return new Seen(lostCount > 0)
                .with("acknowledged writes", acknowledged.size())
                .with("missing after the failover", lostCount)
                .with("median write", Answer.median(List.copyOf(acknowledged.values())));
    }

    static Seen slowFollower(Setup setup) {
        Stage stage = setup.stage("partition=one " + setup.option());
        int leader = stage.leaderOf("t:k");
        stage.delay(stage.after(leader), setup.get(Knob.DELAY));
        List<Answer> writes = new ArrayList<>();
        for (int i = 0; i < setup.get(Knob.REQUESTS); i++) writes.add(stage.ask(leader, "INCR t:k"));
        Figure median = Answer.median(writes);
        return new Seen(median.value().doubleValue() * SECOND >= 2 * setup.get(Knob.DELAY))
                .with("acknowledged writes", Answer.doneCount(writes))
                .with("median write", median)
                .with("longest write", Answer.longest(writes));
    }

    static Seen farAway(Setup setup) {
        long distance = setup.get(Knob.DISTANCE);
        var stage = new Stage(setup.seed(), List.of("eu", "eu", "eu", "us", "ap"), distance, NodeConfig.DEFAULT);
        stage.create("partition=one " + setup.option());
        List<Answer> writes = new ArrayList<>();
        List<Answer> reads = new ArrayList<>();
        long began = stage.now();
        for (int i = 0; i < PAGE_REQUESTS / 2; i++) {
            writes.add(stage.insist(1, "INCR t:k"));
            reads.add(stage.insist(1, "GET t:k"));
        }
        long nanos = stage.now() - began;
        for (int node = 1; node <= 3; node++) stage.crash(node);
        stage.pass(10 * SECOND);
        return new Seen(nanos >= PAGE_REQUESTS * distance)
                .with("median write", Answer.median(writes))
                .with("median read", Answer.median(reads))
                .with("the page", Figure.nanos(nanos))
                .with(
                        "writes that work in us after the loss of eu",
                        Figure.share(stage.ask(4, "INCR t:k").isDone() ? 1 : 0));
    }
}
