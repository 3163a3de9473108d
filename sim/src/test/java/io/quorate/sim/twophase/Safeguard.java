package io.quorate.sim.twophase;

/// The rules of the protocol. Each is switched off once, and the search must then find harm.
enum Safeguard {
    /// A participant prepares only under the unbroken grant with which the run has read.
    PREPARE_NEEDS_GRANT,
    /// An intent never times out.
    INTENT_STAYS,
    /// A new leader restores the hold of an intent before it serves.
    HOLD_IS_RESTORED,
    /// The home decides only after the intent is committed.
    DECIDE_AFTER_COMMITTED_INTENT,
    /// A participant finishes only after the decision is committed.
    FINISH_AFTER_COMMITTED_DECISION,
    /// Only a confirmed leader of the home answers "aborted".
    ABORT_IS_CONFIRMED,
    /// The home answers "aborted" only after it has ended the attempt.
    ABORT_ENDS_ATTEMPT,
    /// The home does not answer "aborted" while it has a decision, even an uncommitted one.
    ABORT_KNOWS_UNCOMMITTED_DECISION,
    /// The home keeps the decision until the participant's finish is committed.
    DECISION_STAYS,
    /// A failure after the decision is appended is uncertain.
    DECIDED_IS_UNCERTAIN,
    /// A retry has a new name.
    RETRY_IS_RENAMED,
    /// The reply waits until the participant's finish is committed.
    REPLY_AFTER_FINISH,
    /// After a run without writes, a participant confirms that its grant is unbroken.
    READ_CONFIRMS_GRANT,
    /// After a run without writes, each leader confirms that it still leads.
    READ_CONFIRMS_LEADER,
    /// After a run without writes, each leader waits until what it has shown is committed.
    READ_AWAITS_COMMIT
}
