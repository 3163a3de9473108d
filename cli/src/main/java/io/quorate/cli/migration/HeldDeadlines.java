package io.quorate.cli.migration;

import io.quorate.cli.rdb.CommandReader.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps keys and fields from expiring while an append-only file is replayed: a later command may extend their lives.
///
/// Deadlines that may pass meanwhile are stored 1,115 years later, and moved back at the end.
final class HeldDeadlines {
    private static final long SHIFT_MILLIS = 1L << 45;
    private static final long NEAR_MILLIS = TimeUnit.DAYS.toMillis(7);

    private final long untilMillis;
    private boolean hasAny;
    private boolean hasFields;

    /// @param isOn false if deadlines stay as they are
    HeldDeadlines(boolean isOn) {
        untilMillis = isOn ? System.currentTimeMillis() + NEAR_MILLIS : Long.MIN_VALUE;
    }

    boolean isOn() {
        return untilMillis != Long.MIN_VALUE;
    }

    /// The deadline to store.
    long hold(long millis, boolean isOfField) {
        if (millis >= untilMillis) return millis;
        hasAny = true;
        hasFields |= isOfField;
        return Math.max(0, millis) + SHIFT_MILLIS;
    }

    /// A command with the deadline to store. Redis logs deadlines in milliseconds since 1970.
    Step hold(Step step) {
        List<String> words = step.words();
        int at = switch (step.name()) {
            case "PEXPIREAT", "HPEXPIREAT" -> 2;
            case "RESTORE", "RESTORE-ASKING" ->
                behind("ABSTTL", words, 4) > 0 && !words.get(2).equals("0") ? 2 : 0;
            case "SET" -> behind("PXAT", words, 3);
            case "HSETEX", "HGETEX" -> behind("PXAT", words.subList(0, Math.max(0, behind("FIELDS", words, 2))), 2);
            case "MSETEX" ->
                words.get(1).matches("[0-9]{1,8}") ? behind("PXAT", words, 2 + 2 * Integer.parseInt(words.get(1))) : 0;
            default -> 0;
        };
        if (at == 0 || at >= words.size() || !words.get(at).matches("-?[0-9]{1,18}")) return step;
        List<String> held = new ArrayList<>(words);
        held.set(
                at,
                Long.toString(hold(Long.parseLong(words.get(at)), step.name().startsWith("H"))));
        return new Step(step.database(), held);
    }

    /// The index behind an option; 0 if there is none.
    static int behind(String option, List<String> words, int from) {
        for (int at = from; at < words.size(); at++) if (words.get(at).equalsIgnoreCase(option)) return at + 1;
        return 0;
    }

    /// Moves all deadlines back, which deletes what has expired.
    void release(Targets targets, KeyJournal journal) throws IOException {
        if (!hasAny) return;
        journal.forEach((database, keys) -> {
            Target target = targets.of(database);
            List<@Nullable Object> deadlines = target.askEach(keys, "PEXPIRETIME");
            List<@Nullable Object> types = hasFields ? target.askEach(keys, "TYPE") : List.of();
            List<String[]> requests = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                if (hasFields && "hash".equals(types.get(i))) releaseFields(target, keys.get(i));
                String millis = released(deadlines.get(i));
                if (millis != null) requests.add(new String[] {"PEXPIREAT", keys.get(i), millis});
            }
            target.askAll(requests);
        });
    }

    private void releaseFields(Target target, String key) throws IOException {
        var hash = new Paging(target::ask, key, "hash");
        hash.forEach(page -> {
            List<Long> deadlines = hash.deadlines(page);
            List<String[]> requests = new ArrayList<>();
            for (int i = 0; i < deadlines.size(); i++) {
                String millis = released(deadlines.get(i));
                if (millis != null)
                    requests.add(new String[] {"HPEXPIREAT", key, millis, "FIELDS", "1", (String) page.get(2 * i)});
            }
            target.askAll(requests);
        });
    }

    private @Nullable String released(@Nullable Object deadline) {
        if (!(deadline instanceof Long millis) || millis < SHIFT_MILLIS || millis >= SHIFT_MILLIS + untilMillis)
            return null;
        return Long.toString(millis - SHIFT_MILLIS);
    }
}
