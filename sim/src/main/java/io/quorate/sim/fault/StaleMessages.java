package io.quorate.sim.fault;

import io.quorate.core.identity.ShardId;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.VirtualTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Remembers messages, and delivers them again when their receiver waits for one of their kind.
///
/// A random delay seldom hits such a moment. Two events show it: the sender sends a new message of the same kind, or
/// the receiver sends a message about the same topic, which may be a question. Numbers begin anew with each round, so
/// the n-th message of a round is preceded by the n-th of the round before.
public final class StaleMessages {
    /// Messages that are kept from the beginning of a round, and most replays of a kind in a row.
    private static final int FIRST_MAX = 8;

    /// Messages that are kept of a kind besides these. The n-th is replaced once in 4^n times, so their ages differ.
    private static final int SAMPLES_MAX = 4;

    /// One direction of a conversation.
    private record Topic(ShardId from, ShardId to, WireMessage.Protocol protocol, int partition) {
        Topic reversed() {
            return new Topic(to, from, protocol, partition);
        }
    }

    /// The earlier messages of one kind in a topic.
    private final class History {
        final List<WireMessage> samples = new ArrayList<>();
        List<WireMessage> first = new ArrayList<>();

        /// The first messages of the round before, and its last one.
        List<WireMessage> former = List.of();

        /// Each replay adds a pause to this time. Replays cause answers, and so more replays.
        long restedNanos;

        WireMessage newest() {
            return samples.getFirst();
        }

        void precede(WireMessage fresh) {
            if (fresh.round() != newest().round()) {
                first.add(newest());
                former = first;
                first = new ArrayList<>();
            }
            if (first.size() < Math.min(FIRST_MAX, former.size()) && chance.oneIn(2)) {
                replay(chance.oneIn(4) ? former.getLast() : former.get(first.size()), FIRST_MAX);
            } else {
                replayAny();
            }
        }

        void add(WireMessage fresh) {
            if (first.size() < FIRST_MAX) first.add(fresh);
            while (samples.size() < SAMPLES_MAX) samples.add(fresh);
            samples.set(0, fresh);
            for (int i = 1; i < SAMPLES_MAX && chance.oneIn(4); i++) samples.set(i, fresh);
        }

        void replayAny() {
            if (chance.oneIn(2)) replay(chance.oneOf(former.isEmpty() || chance.oneIn(2) ? samples : former), 1);
        }

        private void replay(WireMessage stale, int burst) {
            if (!isReplaying || restedNanos - time.nowNanos() >= burst * pauseNanos) return;
            restedNanos = Math.max(restedNanos, time.nowNanos()) + pauseNanos;
            deliver.accept(stale);
        }
    }

    private final VirtualTime time;
    private final Chance chance;
    private final Consumer<WireMessage> deliver;
    private final Map<Topic, List<History>> topics = new LinkedHashMap<>();
    private final long pauseNanos;
    private boolean isReplaying;

    /// @param deliver takes each stale message, which is to arrive before any fresh one
    public StaleMessages(VirtualTime time, Chance chance, Consumer<WireMessage> deliver) {
        this.time = time;
        this.chance = chance;
        this.deliver = deliver;
        pauseNanos = chance.between(1_000_000_000, 6_000_000_000L);
    }

    public void setReplaying(boolean is) {
        isReplaying = is;
    }

    /// Takes a message that is sent now, whether it will arrive or not.
    ///
    /// @param isCutOff whether its link is cut. Such a message is not kept: news must not leak through a network
    ///     partition, or deposed leaders would learn of their end
    public void sent(WireMessage fresh, boolean isCutOff) {
        if (fresh.protocol() == WireMessage.Protocol.OTHER || fresh.protocol() == WireMessage.Protocol.DETOUR) return;
        var topic = new Topic(fresh.sender(), fresh.receiver(), fresh.protocol(), fresh.partition());
        List<History> answers = isReplaying ? topics.get(topic.reversed()) : null;
        if (answers != null) chance.oneOf(answers).replayAny();
        if (isCutOff) return;
        List<History> kinds = topics.computeIfAbsent(topic, _ -> new ArrayList<>());
        for (History history : kinds) {
            if (history.newest().kind() != fresh.kind()) continue;
            history.precede(fresh);
            history.add(fresh);
            return;
        }
        kinds.add(new History());
        kinds.getLast().add(fresh);
    }

    /// The newest message of each kind in each topic.
    public List<WireMessage> newest() {
        return topics.values().stream()
                .flatMap(List::stream)
                .map(History::newest)
                .toList();
    }
}
