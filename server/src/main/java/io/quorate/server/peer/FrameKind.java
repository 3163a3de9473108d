package io.quorate.server.peer;

/// The kinds of frames.
final class FrameKind {
    /// A [Hello].
    static final int HELLO = 1;
    /// A [Proof]; empty without a password.
    static final int PROOF = 2;
    /// A [PeerRefusal]; the last frame from its end.
    static final int REFUSED = 3;
    /// A beat: empty, only shows that the end is alive.
    static final int BEAT = 4;
    /// A changed [io.quorate.core.control.bootstrap.Introduction].
    static final int INTRODUCTION = 5;
    /// A message of the node's protocols.
    static final int FRAME = 6;
    /// Announces a long body, which follows in parts; see [Frames].
    static final int LONG = 7;
    /// The next part of the long body.
    static final int PART = 8;

    /// A [#FRAME] after its [Compression].
    static final int COMPRESSED = 9;

    /// The key of one of the [Tickets], from its issuer.
    static final int TICKET = 10;
    /// The answer to a [#TICKET] that is stored; empty.
    static final int TICKET_KEPT = 11;

    private FrameKind() {}
}
