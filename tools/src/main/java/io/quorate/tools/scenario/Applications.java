package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.MILLI;

import io.quorate.sim.workload.Replies;
import io.quorate.tools.report.Figure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Scenarios whose remedy lies in the way in which an application asks.
final class Applications {
    private static final int ACCOUNTS = 10;
    private static final int BALANCE = 100;
    private static final String LOCK = "LOCK t:lock 1000";

    private Applications() {}

    static Seen lostReply(Setup setup) {
        Stage stage = setup.stage("partition=one");
        long paymentCount = setup.get(Knob.REQUESTS);
        long lostCount = 0;
        for (int i = 0; i < paymentCount; i++) {
            String payment = (setup.hasRemedy() ? "ONCE payment" + i + " " : "") + "INCR t:booked";
            if (i % 5 == 0) {
                stage.ask(1, payment);
                lostCount++;
            }
            stage.insist(2, payment);
        }
        long bookedCount = stage.insist(3, "GET t:booked").number();
        return new Seen(bookedCount != paymentCount)
                .with("payments", paymentCount)
                .with("lost replies", lostCount)
                .with("booked", bookedCount);
    }

    static Seen pausedLock(Setup setup) {
        Stage stage = setup.stage("partition=one");
        List<Answer> deposits = new ArrayList<>();
        for (int i = 0; i < setup.get(Knob.REQUESTS); i++) {
            long token = stage.insist(1, LOCK).number();
            long balance = stage.insist(1, "GET t:balance").number();
            stage.pass(setup.get(Knob.PAUSE));
            long next = stage.insist(2, LOCK).number();
            if (next != 0)
                deposits.add(deposit(
                        setup, stage, 2, next, stage.insist(2, "GET t:balance").number()));
            deposits.add(deposit(setup, stage, 1, token, balance));
        }
        long balance = stage.insist(3, "GET t:balance").number();
        return new Seen(balance != Answer.doneCount(deposits))
                .with("acknowledged deposits of 1", Answer.doneCount(deposits))
                .with("refused deposits", deposits.size() - Answer.doneCount(deposits))
                .with("balance", balance);
    }

    private static Answer deposit(Setup setup, Stage stage, int node, long token, long balance) {
        Answer answer = stage.ask(
                node, (setup.hasRemedy() ? "FENCED t:lock " + token + " " : "") + "SET t:balance " + (balance + 1));
        stage.insist(node, "UNLOCK t:lock " + token);
        return answer;
    }

    static Seen hotSpot(Setup setup) {
        Stage stage = setup.stage(setup.option());
        long count = setup.get(Knob.REQUESTS);
        Map<String, Long> byLeader = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            byLeader.merge(
                    Replies.toString(stage.insist(1 + i % 3, "WITHRECEIPT COUNTER ADD t:views 1")
                            .receipt("answered-by")),
                    1L,
                    Long::sum);
        }
        Answer read = stage.insist(1, "GET t:views");
        return new Seen(byLeader.size() == 1)
                .with("additions", count)
                .with("nodes that carried them out", byLeader.size())
                .with("share of the busiest node", Figure.share((double) Collections.max(byLeader.values()) / count))
                .with("the counter", read.number())
                .with("time to read it", Figure.nanos(read.nanos()));
    }

    static Seen bank(Setup setup) {
        Stage stage = setup.stage("partition=hash");
        for (int i = 0; i < ACCOUNTS; i++) stage.insist(1, "SET t:" + i + " " + BALANCE);
        String audit =
                IntStream.range(0, ACCOUNTS).mapToObj(i -> "t:" + i).collect(Collectors.joining(" ", "MGET ", ""));
        var random = new SplittableRandom(setup.seed());
        List<Answer> transfers = new ArrayList<>();
        List<Answer> audits = new ArrayList<>();
        long count = setup.get(Knob.REQUESTS);
        for (int i = 0; i < count; i++) {
            int from = random.nextInt(ACCOUNTS);
            String debit = "DECRBY t:" + from + " 10";
            String credit = "INCRBY t:" + (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS + " 10";
            int node = i <= count / 2 ? 3 : 2;
            if (setup.hasRemedy()) stage.send(node, transfers::add, "MULTI", debit, credit, "EXEC");
            else
                stage.send(
                        node,
                        debited -> {
                            if (debited.isDone()) stage.send(node, transfers::add, credit);
                        },
                        debit);
            stage.pass(random.nextLong(2 * MILLI));
            if (i == count / 2) stage.crash(3);
            audits.add(stage.ask(1, audit));
            stage.awaitAnswers();
        }
        long total = ACCOUNTS * (long) BALANCE;
        long wrongCount = audits.stream()
                .filter(each -> each.isDone() && sum(each) != total)
                .count();
        long left = sum(stage.insist(1, audit));
        return new Seen(wrongCount > 0 || left != total)
                .with("acknowledged transfers", Answer.doneCount(transfers))
                .with("audits", Answer.doneCount(audits))
                .with("audits with a wrong sum", wrongCount)
                .with("sum at the start", total)
                .with("sum at the end", left);
    }

    private static long sum(Answer audit) {
        return Replies.elements(audit.reply()).stream()
                .mapToLong(Replies::number)
                .sum();
    }
}
