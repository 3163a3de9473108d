package io.quorate.server.command;

import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.users.ClusterUsers;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.UserKeys;
import io.quorate.server.config.UserLine;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.users.UserFile;
import io.quorate.server.users.Users;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Carries out the commands that change users or write them to a file.
record UserChanges(Host host) {
    private static final String NO_FILE = "ERR This Redis instance is not configured to use an ACL file. You may want"
            + " to specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
            + " configuration file set) in order to store users in the Redis configuration.";

    /// Changes the users. A client that removes its own user gets the reply before its connection ends.
    ///
    /// @param edit a pure function, which may throw [Refusal]; in a cluster it may run several times
    /// @param reply makes the reply from the users to which the edit was applied. In a cluster it runs once the
    ///     change is made, and `-UNCERTAIN` replaces its result if a node has not confirmed the change
    Reply change(Execution execution, UnaryOperator<Accounts> edit, Function<Accounts, Reply> reply) {
        ClientConnection client = ClientConnection.of(execution.caller());
        Users users = host.users();
        if (users.areInCluster() || execution.isAlone()) {
            refuseInTransaction(execution, "a change of users waits for the other nodes");
            var later = new Reply.Later();
            execution.effect(() -> make(client, edit, Optional.empty(), reply, answer -> later.complete(answer)));
            return later;
        }
        Accounts before = seenBy(execution, users.accounts());
        Accounts after = users.tried(_ -> edit.apply(before));
        users.checkStorage();
        execution.draft(after);
        String self = client.user().name();
        boolean removesSelf = before.find(self).isPresent() && after.find(self).isEmpty();
        execution.effect(() -> make(client, edit, Optional.empty(), _ -> Reply.OK, answer -> {
            // The disk has failed since the check. The transaction's reply is made already, and must not arrive.
            if ((answer instanceof Reply.Closing(Reply last) ? last : answer) instanceof Reply.Error) client.close();
        }));
        Reply made = reply.apply(before);
        return removesSelf ? new Reply.Closing(made) : made;
    }

    /// The users with the changes of the earlier commands of a transaction, which take effect only at its end.
    static Accounts seenBy(Execution execution, Accounts present) {
        return execution.drafted() instanceof Accounts drafted ? drafted : present;
    }

    private void make(
            ClientConnection client,
            UnaryOperator<Accounts> edit,
            Optional<List<UserLine>> lines,
            Function<Accounts, Reply> reply,
            Consumer<Reply> then) {
        client.state().changesUsers(true);
        host.users().change(edit, lines, outcome -> {
            client.state().changesUsers(false);
            Reply answer = switch (outcome) {
                case ClusterUsers.Outcome.Done(Accounts before, List<String> unaware) -> {
                    Reply made = reply.apply(before);
                    yield unaware.isEmpty() ? made : unconfirmed(unaware);
                }
                case ClusterUsers.Outcome.Failed(Reply error) -> error;
            };
            then.accept(client.isAuthenticated() ? answer : new Reply.Closing(answer));
        });
    }

    private static Reply unconfirmed(List<String> nodes) {
        return Reply.error("UNCERTAIN the change is made, but not confirmed by " + String.join(", ", nodes)
                + ": a node that runs and is cut off takes the former logins until it reaches the others"
                + " (stop it, or bring it back); a stopped node applies the change at its start");
    }

    /// `ACL SAVE`.
    Reply save(Execution execution) {
        String file = file(execution, "ACL SAVE");
        var later = new Reply.Later();
        execution.effect(() -> {
            Accounts accounts = host.users().accounts();
            host.aside(() -> saved(file, accounts), answer -> {
                List<UserLine> lines = UserFile.lines(accounts);
                Runnable end = () -> {
                    if (answer.equals(Reply.OK)) written(lines);
                    later.complete(answer);
                };
                // Nodes that share the file read it before the reply, after which the operator may edit it again.
                if (answer.equals(Reply.OK) && host.users().areShared())
                    host.users().change(users -> users, Optional.of(lines), _ -> end.run());
                else end.run();
            });
        });
        return later;
    }

    /// The `aclfile` has these lines, and they are applied.
    private void written(List<UserLine> lines) {
        host.onAll(its -> its.users().written(lines));
    }

    /// Not on the shard's thread.
    private static Reply saved(String file, Accounts accounts) {
        try {
            UserFile.write(Path.of(file), accounts);
        } catch (IOException | InvalidPathException failure) {
            NodeLog.warn("users.unsaved", "file", file, "why", failure);
            return Reply.error(
                    "ERR There was an error trying to save the ACLs. Please check the server logs for more information");
        }
        NodeLog.info("users.saved", "file", file, "count", accounts.all().size());
        return Reply.OK;
    }

    /// `ACL LOAD`. A file without `default` leaves that user as it is: Redis would take its password away.
    Reply load(Execution execution) {
        file(execution, "ACL LOAD");
        ClientConnection client = ClientConnection.of(execution.caller());
        Configuration configuration = host.configuration();
        var later = new Reply.Later();
        execution.effect(() -> host.aside(
                () -> loading(configuration),
                loaded -> make(
                        client,
                        host.users().areOutdated(loaded.lines()) ? UserChanges::refuseOldFile : loaded.edit(),
                        Optional.of(loaded.lines()),
                        _ -> {
                            written(loaded.lines());
                            return Reply.OK;
                        },
                        answer -> later.complete(answer))));
        return later;
    }

    private static Accounts refuseOldFile(Accounts users) {
        throw new Refusal("ERR no user has changed, because this node's aclfile is older than the one that another node"
                + " has applied: give this node the newer file, or send ACL LOAD to that node");
    }

    private record Loaded(List<UserLine> lines, UnaryOperator<Accounts> edit) {}

    /// Reads the file; not on the shard's thread.
    private static Loaded loading(Configuration configuration) {
        try {
            List<UserLine> lines = UserFile.lines(configuration);
            return new Loaded(lines, UserFile.loading(lines, configuration));
        } catch (ConfigurationException wrong) {
            return new Loaded(List.of(), _ -> {
                throw new Refusal("ERR " + String.valueOf(wrong.getMessage()).replaceAll("\\s", " ")
                        + ". WARNING: ACL errors detected, no change to the previously active ACL rules was performed");
            });
        }
    }

    private String file(Execution execution, String command) {
        String file = host.configuration().get(UserKeys.ACLFILE);
        if (file.isEmpty()) throw new Refusal(NO_FILE);
        refuseInTransaction(execution, command + " waits for the disk");
        return file;
    }

    private static void refuseInTransaction(Execution execution, String why) {
        if (!execution.isAlone()) throw new Refusal("ERR " + why + ", and so is not allowed inside a transaction");
    }
}
