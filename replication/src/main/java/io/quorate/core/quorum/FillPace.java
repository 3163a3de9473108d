package io.quorate.core.quorum;

/// Shows and paces the rows that a new replica takes from another one.
public interface FillPace {
    /// No limit.
    FillPace NONE = new FillPace() {
        @Override
        public void took(long bytes, double share, Runnable then) {
            then.run();
        }

        @Override
        public void end() {}
    };

    /// Counts some rows.
    ///
    /// @param share the estimated part of all rows that has been taken, above 0
    /// @param then runs when more may be taken
    void took(long bytes, double share, Runnable then);

    /// True while the next rows have to wait. Anti-entropy must not bring them meanwhile.
    default boolean isWaiting() {
        return false;
    }

    /// No more rows of that replica follow.
    void end();
}
