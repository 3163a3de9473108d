package io.quorate.cli.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Requests with the commands and options that came after Redis 7.4.
final class NewerCommands {
    /// `(a|b)` stands for one of its choices.
    private static final Pattern CHOICE = Pattern.compile("\\(([^()]*)\\)");

    private static final String TIME = "PXAT 4000000000000|EXAT 4000000001";
    private static final String CONDITION = "IFEQ a|IFNE a|IFDEQ e6c632b61e964e1f|IFDNE E6C632B61E964E1F|IFDEQ short";
    private static final String REFERENCES = "(||KEEPREF|DELREF|ACKED|ACKED)";
    private static final String IDS = "IDS (2|2|2|2|0|3) (1|2|3|4)-0 (2|3|4|5)-0";

    private static final List<String> OF_KEYS = List.of(
            "HSETEX (h|h|k) (||FNX|FXX) (|KEEPTTL|PXAT 1|" + TIME
                    + ") (||||FXX|EX -1|what) FIELDS (2|2|2|2|0|3) (a|b|c) 1 (a|b|c) 2",
            "HGETEX h (|PERSIST|PXAT 1|" + TIME + ") FIELDS (2|2|2|0|1) (a|b|c) (a|b|c) (||||PERSIST|EX)",
            "HGETDEL (h|h|k) FIELDS (2|2|2|0|3) (a|b|c) (a|b|c)",
            "MSETEX (2|2|2|2|0|9) (k|l) (a|b) (k|l|h) (a|b) (||NX|XX|GET) (|KEEPTTL|EX 0|" + TIME + ")",
            "SET (k|l|h) (a|b) (|" + CONDITION + ") (||GET)",
            "DELEX (k|l|h) (|IFEQ|what a|" + CONDITION + ")",
            "BITOP (DIFF|DIFF1|ANDOR|ONE|AND|XOR) l (k|l|m) (|k|l|m) (|k|m)",
            "SET m (7|xyz|~!@#$)");

    private static final List<String> OF_STREAMS = List.of(
            "XGROUP CREATE s (g|h) 0 MKSTREAM",
            "XREADGROUP GROUP (g|h) c COUNT 2 STREAMS s >",
            "XACK s (g|h) (1|2|3|4)-0",
            "XDELEX s (DELREF|ACKED) " + IDS,
            "XACKDEL s (g|h) (DELREF|ACKED) " + IDS,
            "XTRIM s (MAXLEN (0|2|4)|MINID (2|4)-0|MAXLEN ~ 3) (DELREF|ACKED)",
            "XADD s (DELREF|ACKED) MAXLEN 4 (6|7|8|9)-0 a b");

    private NewerCommands() {}

    /// Values on both sides of each length at which XXH3 changes its method.
    static List<String[]> digests(SplittableRandom random) {
        List<String[]> requests = new ArrayList<>();
        for (int length : new int[] {0, 1, 3, 4, 8, 9, 16, 17, 33, 97, 128, 129, 240, 241, 1024, 1025, 1088, 5000}) {
            byte[] value = new byte[length];
            random.nextBytes(value);
            requests.add(new String[] {"SET", "k", Digest.text(value)});
            requests.add(new String[] {"DIGEST", "k"});
        }
        return requests;
    }

    /// Some writes on empty servers, and reads of all that they may have changed.
    static List<String[]> sequence(SplittableRandom random) {
        List<String> lines = new ArrayList<>(List.of("FLUSHALL"));
        boolean isOfStreams = random.nextBoolean();
        if (isOfStreams) for (int id = 1; id <= 5; id++) lines.add("XADD s " + id + "-0 a b");
        List<String> patterns = isOfStreams ? OF_STREAMS : OF_KEYS;
        for (int i = 0; i < 12; i++) lines.add(patterns.get(random.nextInt(patterns.size())));
        // Last, because it leaves pending entries that are deleted, which DELREF of a trim keeps only in Redis.
        if (isOfStreams) lines.add("(XDELEX s|XACKDEL s g) " + REFERENCES + " " + IDS);
        lines.addAll(List.of(
                "XRANGE s - +",
                "XPENDING s g",
                "XPENDING s h",
                "HMGET h a b c",
                "HPEXPIRETIME h FIELDS 3 a b c",
                "MGET k l",
                "PEXPIRETIME k"));
        return lines.stream()
                .map(line -> chosen(line, random).strip().split(" +", -1))
                .toList();
    }

    private static String chosen(String pattern, SplittableRandom random) {
        String line = CHOICE.matcher(pattern).replaceAll(choice -> {
            String[] choices = choice.group(1).split("\\|", -1);
            return Matcher.quoteReplacement(choices[random.nextInt(choices.length)]);
        });
        return line.equals(pattern) ? line : chosen(line, random);
    }

    static List<String[]> ofValkey() {
        return Stream.of(
                        "FLUSHALL",
                        "SET k a",
                        "DELIFEQ k b",
                        "DELIFEQ k a",
                        "DELIFEQ k a",
                        "HSETEX h XX FIELDS 1 a b",
                        "HSETEX h NX FIELDS 1 a b",
                        "HSETEX h NX FIELDS 1 c d",
                        "HGETALL h",
                        "DELIFEQ h a",
                        "CLIENT CAPA redirect",
                        "WAITAOF 0 0 -1")
                .map(line -> line.split(" ", -1))
                .toList();
    }
}
