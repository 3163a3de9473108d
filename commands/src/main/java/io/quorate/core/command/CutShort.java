package io.quorate.core.command;

/// Ends the run of a command that takes longer than one turn of the shard's thread, or that must not go on. Nothing of
/// the run remains. The shard runs the command again, or answers it.
///
/// Like [Refusal], it can be thrown at any depth of a command, and has no stack trace.
public final class CutShort extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Where a script was, as errors of scripts end; empty if no script ran, or if nobody knows.
    private final String place;

    public CutShort() {
        this("");
    }

    /// @param place as for [#place]
    public CutShort(String place) {
        super("cut short", null, false, false);
        this.place = place;
    }

    /// Where a script was, for example ` script: <hash>, on @user_script:1.`; empty if that is unknown.
    public String place() {
        return place;
    }
}
