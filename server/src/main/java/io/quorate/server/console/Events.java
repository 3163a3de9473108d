package io.quorate.server.console;

import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The latest changes of members and alarms that this node has seen, whether or not a console was open.
final class Events {
    private static final int KEPT_MAX = 200;
    private static final String UP = "up";
    private static final String DOWN = "down";

    /// @param tone that of the console: `good`, `notice`, `warning` or `critical`
    private record Event(long millis, String about, String tone, String words) {}

    private record Seen(String state, long sinceMillis) {}

    /// The newest first.
    private final Deque<Event> events = new ArrayDeque<>();

    private final Map<NodeId, Seen> members = new HashMap<>();

    /// The first part of each alarm, by its words without the figures, which may change while it lasts.
    private Map<String, String> alarms = Map.of();

    void lookAt(Node node, long nowMillis) {
        boolean isFirst = members.isEmpty();
        for (Member member : node.metadata().members().byId().values()) {
            String state = stateOf(member, node);
            Seen before = members.get(member.id());
            if (before != null && before.state().equals(state)) continue;
            members.put(member.id(), new Seen(state, nowMillis));
            if (isFirst) continue;
            String what = before == null ? "has joined" : "is " + state;
            if (before != null && before.state().equals(DOWN) && state.equals(UP))
                what = "is back after " + (nowMillis - before.sinceMillis()) / 1_000 + " s";
            String tone = state.equals(UP) ? "good" : state.equals(DOWN) ? "critical" : "notice";
            add(new Event(nowMillis, "member", tone, member.description().name() + " " + what));
        }
    }

    private static String stateOf(Member member, Node node) {
        boolean isSilent = node.membership()
                .verdict(member.id())
                .filter(its -> !its.isAlive())
                .isPresent();
        if (member.is(Member.State.REMOVED)) return "removed";
        if (isSilent) return DOWN;
        if (member.condition() != Condition.FIT)
            return member.condition().name().toLowerCase(Locale.ROOT);
        return member.is(Member.State.MEMBER) ? UP : member.state().name().toLowerCase(Locale.ROOT);
    }

    void lookAt(List<String> raised, long nowMillis) {
        Map<String, String> now = new TreeMap<>();
        for (String alarm : raised) {
            String head = alarm.split(": ", 2)[0];
            now.put(head.replaceAll("\\b[0-9][0-9.,]*", ""), head);
        }
        alarms.forEach((key, head) -> {
            if (!now.containsKey(key)) add(new Event(nowMillis, "alarm", "good", "over: " + head));
        });
        now.forEach((key, head) -> {
            if (!alarms.containsKey(key)) add(new Event(nowMillis, "alarm", "warning", head));
        });
        alarms = now;
    }

    private void add(Event event) {
        events.addFirst(event);
        if (events.size() > KEPT_MAX) events.removeLast();
    }

    List<Json> asJson() {
        return events.stream()
                .map(each -> new Json()
                        .put("time-ms", each.millis())
                        .put("about", each.about())
                        .put("tone", each.tone())
                        .put("what", each.words()))
                .toList();
    }
}
