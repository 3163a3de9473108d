package io.quorate.doctor.eventlog;

/// Makes the text of a log safe for one line of a terminal or a picture.
final class Printable {
    private static final int NAME_CHARS_MAX = 120;

    private Printable() {}

    /// A name; a long one is cut.
    static String name(String text) {
        return text.length() > NAME_CHARS_MAX ? line(text.substring(0, NAME_CHARS_MAX)) + "..." : line(text);
    }

    /// The text with a space for each character that controls a terminal, or that XML forbids.
    static String line(String text) {
        var line = new StringBuilder();
        text.codePoints().forEach(each -> line.appendCodePoint(isShown(each) ? each : ' '));
        return line.toString().strip();
    }

    private static boolean isShown(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
