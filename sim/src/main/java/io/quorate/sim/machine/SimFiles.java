package io.quorate.sim.machine;

import io.quorate.core.acl.Accounts;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.script.Interpreter;
import io.quorate.core.script.Libraries;
import io.quorate.core.users.ClusterUsers;
import io.quorate.core.users.StoredUsers;
import java.util.Set;

/// The small files of a data folder, which are synced as they are written: the libraries, and the mark for users.

public final class SimFiles {
    private long libraryVersion;
    private byte[] libraryDump = {};
    private boolean hasUsers;

    /// The files as a shard other than the first has them: it reads them at the start, and never writes them.
    public SimFiles copy() {
        var copy = new SimFiles();
        copy.libraryVersion = libraryVersion;
        copy.libraryDump = libraryDump;
        copy.hasUsers = hasUsers;
        return copy;
    }

    /// The libraries of a process that starts.
    public Libraries libraries(Interpreter interpreter) {
        var libraries = new Libraries(interpreter, (version, dump) -> {
            libraryVersion = version;
            libraryDump = dump;
            return true;
        });
        if (libraryVersion > 0) libraries.recover(libraryVersion, libraryDump);
        return libraries;
    }

    /// The keeper of the users of a process that starts.
    public ClusterUsers.Host users() {
        return new ClusterUsers.Host() {
            private StoredUsers present = StoredUsers.of(Accounts.OPEN);

            @Override
            public boolean hadUsers() {
                return hasUsers;
            }

            @Override
            public void markUsers(UserList users) {
                hasUsers = true;
            }

            @Override
            public StoredUsers present() {
                return present;
            }

            @Override
            public void become(StoredUsers next, Set<String> removed) {
                present = next;
            }
        };
    }
}
