package io.quorate.cli.migration;

import io.quorate.cli.rdb.RdbReader;
import java.io.IOException;
import java.util.Optional;

/// The keys and libraries that an import copies: those of running servers, or of files.
interface Source {
    /// Takes the content of a source.
    interface Reader extends RdbReader.Listener {
        @Override
        default boolean wants(int database) {
            return true;
        }

        /// False for a key whose value is not needed.
        default boolean takes(int database, String key) throws IOException {
            return true;
        }

        /// Learns of something that the source does not show.
        ///
        /// @param why a few words that follow the key's name
        default void unreadable(int database, String key, String why) throws IOException {}
    }

    /// The writes that a source has taken in some time, from best to worst.
    enum Writes {
        NONE,
        /// The source does not count the writes to the chosen databases.
        UNKNOWN,
        SOME
    }

    /// Reads the chosen databases and the libraries. A key may come twice.
    void read(Reader reader) throws IOException;

    /// The writes since the import has begun to watch the source.
    Writes writes() throws IOException;

    /// False if the deadlines that were read are computed from times to live, or moved to the target's clock.
    default boolean hasExactDeadlines() {
        return true;
    }

    /// The reason why the source may lack writes of its clients, with the way out.
    default Optional<String> gap() throws IOException {
        return Optional.empty();
    }
}
