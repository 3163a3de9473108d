package io.quorate.core.acl;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import java.util.HexFormat;

/// A rule that cannot be applied to a user. No text of it contains a password.
public final class RuleException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final String HIDDEN = "(redacted)";

    private final int index;
    private final String rule;
    private final String reason;

    private RuleException(String message, int index, String rule, String reason) {
        super(message, null, false, false);
        this.index = index;
        this.rule = rule;
        this.reason = reason;
    }

    static RuleException of(int index, String rule, String reason) {
        String shown = redacted(Words.bytes(rule));
        return new RuleException("Error in ACL SETUSER modifier '" + shown + "': " + reason, index, shown, reason);
    }

    static RuleException unclosed(int index, String rule) {
        String shown = redacted(Words.bytes(rule));
        String reason = "Unmatched parenthesis in acl selector";
        return new RuleException(reason + " starting at '" + shown + "'.", index, shown, reason);
    }

    /// A rule for a message: one line, at most 128 bytes of it, and nothing from the first password on. A hash that is
    /// not hexadecimal counts as a password.
    public static String redacted(byte[] rule) {
        String text = Words.text(rule);
        for (int i = 0; i < text.length(); i++) {
            boolean beginsWord = i == 0 || text.charAt(i - 1) <= ' ' || "(\"'".indexOf(text.charAt(i - 1)) >= 0;
            if (beginsWord && beginsPassword(text, i)) {
                return Errors.quoted(Words.bytes(text.substring(0, i + 1))) + HIDDEN;
            }
        }
        return Errors.quoted(rule);
    }

    private static boolean beginsPassword(String text, int at) {
        return switch (text.charAt(at)) {
            case '>', '<' -> true;
            case '#', '!' -> !text.substring(at + 1).chars().allMatch(HexFormat::isHexDigit);
            default -> false;
        };
    }

    /// Index of the rule among those that were given; for a selector, that of its first word.
    public int index() {
        return index;
    }

    /// The rule, [redacted][#redacted].
    public String rule() {
        return rule;
    }

    /// The reason, without the rule.
    public String reason() {
        return reason;
    }

    /// The error of `ACL SETUSER`.
    public Refusal refusal() {
        return new Refusal("ERR " + getMessage());
    }
}
