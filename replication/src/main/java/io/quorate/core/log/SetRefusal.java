package io.quorate.core.log;

/// Reason why a replica set cannot be changed now.
public enum SetRefusal {
    /// Only the leader changes the set.
    NOT_LEADING("this node does not lead"),
    /// A set that another leader appended earlier might still take effect besides the new one.
    NOTHING_COMMITTED_IN_EPOCH("the leader has not committed anything in its epoch yet"),
    /// With three sets in play, majorities of the first and the last might not overlap.
    LAST_SET_OPEN("the last change is not committed yet"),
    /// Majorities of sets that differ by more than one replica need not overlap.
    NOT_ONE_REPLICA("the set differs by more or less than one replica"),
    /// A replica may count only once it holds everything that is committed.
    NOT_CAUGHT_UP("the new replica does not follow, or lacks entries that are committed");

    private final String text;

    SetRefusal(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
