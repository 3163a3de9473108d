package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Hides the passwords in a request, wherever it is repeated: errors, `MONITOR`, `SLOWLOG`, the audit log.
///
/// A request with a mistake has its password in an unusual place. So in commands that take passwords, only the
/// arguments that are known to be harmless stay.
public final class Secrets {
    /// The text in place of a secret, as in Redis.
    public static final String HIDDEN = "(redacted)";

    private static final byte[] HIDDEN_BYTES = HIDDEN.getBytes(StandardCharsets.US_ASCII);
    /// Longer arguments are neither keywords nor names of settings.
    private static final int WORD_BYTES_MAX = 64;

    private static final String AUTH = "auth";
    private static final List<String> WITH_PASSWORDS = List.of("auth", "hello", "migrate", "config", "acl");
    private static final List<String> BEFORE_PASSWORDS =
            List.of("auth", "auth2", "requirepass", "masterauth", "auth-pass", "sentinel-pass", "password", "setuser");
    private static final List<String> ACL_WITHOUT_PASSWORDS = List.of("deluser", "getuser", "cat", "log", "genpass");
    private static final List<String> RULE_WORDS = List.of(
            "on",
            "off",
            "nopass",
            "resetpass",
            "reset",
            "allkeys",
            "resetkeys",
            "allchannels",
            "alldbs",
            "resetchannels",
            "allcommands",
            "nocommands",
            "clearselectors",
            "sanitize-payload",
            "skip-sanitize-payload");

    private Secrets() {}

    /// A copy of a request without its passwords.
    ///
    /// @param request at least one argument, without modifiers such as `AT`
    /// @param isPlainSetting tells by a name in lower case whether a setting exists and is no secret
    public static byte[][] hidden(byte[][] request, Predicate<String> isPlainSetting) {
        byte[][] shown = request.clone();
        int at = commandIndex(request);
        switch (word(request, at)) {
            case "auth" -> hideFrom(shown, at + 1);
            case "hello" -> hideInHello(shown, at);
            case "migrate" -> hideBehindKeywords(shown, at + 1);
            case "config" -> hideInConfig(shown, at, isPlainSetting);
            case "acl" -> hideInAcl(shown, at);
            default -> {}
        }
        return shown;
    }

    /// As above, for a command that does not exist here: it may be one of Redis, or a mistyped `AUTH`.
    public static byte[][] hiddenInUnknown(byte[][] request) {
        byte[][] shown = request.clone();
        String name =
                new String(request[0], 0, Math.min(request[0].length, WORD_BYTES_MAX), StandardCharsets.ISO_8859_1);
        int space = name.indexOf(' ');
        String first = space < 0 ? name : name.substring(0, space);
        String lower = first.toLowerCase(Locale.ROOT);
        if (resemblesAuth(lower) || WITH_PASSWORDS.contains(lower) && first.length() < name.length()) {
            // Some programs send a whole line as the name.
            if (first.length() < name.length()) shown[0] = (first + " " + HIDDEN).getBytes(StandardCharsets.ISO_8859_1);
            hideFrom(shown, 1);
        } else {
            hideBehindKeywords(shown, 0);
        }
        return shown;
    }

    /// True for `AUTH` with one letter more, less or wrong, or with its letters in another order.
    private static boolean resemblesAuth(String name) {
        int shared = 0;
        for (int i = 0; i < AUTH.length(); i++) if (name.indexOf(AUTH.charAt(i)) >= 0) shared++;
        return shared == 4 ? name.length() <= 5 : shared == 3 && name.length() <= 4;
    }

    /// Index of the command that may have a password: 0, unless the request asks about another request.
    private static int commandIndex(byte[][] request) {
        String name = word(request, 0);
        int from;
        if (name.equals("acl") && word(request, 1).equals("dryrun")) from = 3;
        else if (name.equals("command")) from = 2;
        else return 0;
        while (from < request.length && !WITH_PASSWORDS.contains(word(request, from))) from++;
        return from;
    }

    private static void hideInHello(byte[][] shown, int at) {
        int i = word(shown, at + 1).matches("\\d") ? at + 2 : at + 1;
        while (i < shown.length) {
            String option = word(shown, i++);
            if (option.equals("setname")) {
                i++;
            } else if (option.equals("auth")) {
                hide(shown, i++);
                hide(shown, i++);
            } else {
                hide(shown, i - 1);
            }
        }
    }

    private static void hideInConfig(byte[][] shown, int at, Predicate<String> isPlainSetting) {
        if (word(shown, at + 1).equals("get")) return;
        for (int i = at + 2; i < shown.length; i += 2) {
            String name = word(shown, i);
            if (isPlainSetting.test(name)) continue;
            // A later word that names no setting may be the rest of a password with spaces.
            if (i > at + 2) hide(shown, i);
            hide(shown, i + 1);
        }
    }

    private static void hideInAcl(byte[][] shown, int at) {
        if (ACL_WITHOUT_PASSWORDS.contains(word(shown, at + 1))) return;
        for (int i = at + 2; i < shown.length; i++) {
            boolean isName = i == at + 2;
            if (hasPassword(shown[i]) || !isName && !isRule(shown, i)) hide(shown, i);
        }
    }

    private static boolean isRule(byte[][] request, int index) {
        byte[] rule = request[index];
        return rule.length > 0 && "+-~%&(".indexOf(rule[0]) >= 0 || RULE_WORDS.contains(word(request, index));
    }

    /// True if a word in a rule begins as a password or its hash does.
    private static boolean hasPassword(byte[] rule) {
        for (int i = 0; i < rule.length; i++) {
            boolean beginsWord = i == 0 || rule[i - 1] <= ' ' || "(\"'".indexOf(rule[i - 1]) >= 0;
            if (beginsWord && "><#!".indexOf(rule[i]) >= 0) return true;
        }
        return false;
    }

    private static void hideBehindKeywords(byte[][] shown, int from) {
        for (int i = from; i < shown.length; i++) {
            if (BEFORE_PASSWORDS.contains(word(shown, i))) {
                hideFrom(shown, i + 1);
                return;
            }
        }
    }

    private static void hideFrom(byte[][] shown, int from) {
        for (int i = from; i < shown.length; i++) hide(shown, i);
    }

    private static void hide(byte[][] shown, int index) {
        if (index < shown.length) shown[index] = HIDDEN_BYTES;
    }

    /// An argument in lower case; empty if it is missing or too long for a keyword.
    private static String word(byte[][] request, int index) {
        if (index >= request.length || request[index].length > WORD_BYTES_MAX) return "";
        return new String(request[index], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    }
}
