package io.quorate.cli.migration;

import java.io.IOException;

/// The reason why keys cannot be copied, in one line.
public sealed class MigrationException extends IOException permits Paging.RefusedException {
    private static final long serialVersionUID = 1;

    MigrationException(String why) {
        super(why);
    }

    MigrationException(String why, IOException cause) {
        super(why, cause);
    }
}
