package io.quorate.cli.migration;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;

/// The source and the target of an import, as a later import recognizes them.
record Way(End from, End to) {
    /// Stands for a database's number in the way of the libraries of functions.
    static final int LIBRARIES = -1;

    /// A database of a server. A restart changes the identity, and another name or another node the address.
    ///
    /// @param identity that of the server's cluster, or else of its process; empty if it names none
    record End(String address, String identity, int database) {
        boolean isOfServer(End other) {
            return address.equals(other.address) || !identity.isEmpty() && identity.equals(other.identity);
        }

        boolean is(End other) {
            return database == other.database && isOfServer(other);
        }

        End in(int number) {
            return new End(address, identity, number);
        }

        private void write(Properties noted, String name) {
            noted.setProperty(name, address);
            noted.setProperty(name + "-identity", identity);
            noted.setProperty(name + "-database", "" + database);
        }

        private static End read(Properties noted, String name) {
            return new End(
                    noted.getProperty(name, ""),
                    noted.getProperty(name + "-identity", ""),
                    Integer.parseInt(noted.getProperty(name + "-database", "")));
        }
    }

    static Way read(Path file) throws IOException {
        var noted = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            noted.load(reader);
            return new Way(End.read(noted, "from"), End.read(noted, "to"));
        } catch (IllegalArgumentException wrong) {
            throw new IOException(file + " is damaged: delete it", wrong);
        }
    }

    void write(Path file) throws IOException {
        var noted = new Properties();
        from.write(noted, "from");
        to.write(noted, "to");
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try (Writer writer = Files.newBufferedWriter(next)) {
            noted.store(writer, "quorate import: source and target of the keys beside this file");
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
