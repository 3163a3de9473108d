package io.quorate.core.command;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.STALE;

import java.util.Arrays;

/// `SELECT`, and the database of a request that another node forwards.
///
/// A database above 0 is named by an argument in front of such a request: `| 0 u8 | database u8 |`. No command has such
/// a name.
public final class Databases {
    private Databases() {}

    public static Command select(CommandLimits limits) {
        return Command.named("select")
                .group("connection")
                .categories(Command.Category.CONNECTION)
                .arity(2)
                .flags(LOADING, STALE, FAST)
                .summary("Changes the selected database.")
                .syntax("index")
                .examples("%database")
                .does(new Selection(limits));
    }

    private record Selection(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            int database = number(execution, 1, limits);
            if (database != 0) refuseInClusterMode(execution.caller(), "SELECT is");
            execution.select(database);
            return Reply.OK;
        }
    }

    /// Refuses a command that needs another database than 0 if its sender has none.
    ///
    /// @param what the beginning of Redis's refusal
    public static void refuseInClusterMode(Caller caller, String what) {
        if (caller.seesCluster()) throw new Refusal("ERR " + what + " not allowed in cluster mode");
    }

    /// The number of a database among the arguments.
    ///
    /// @throws Refusal if there is no such database
    public static int number(Execution execution, int place, CommandLimits limits) {
        return number(execution.argument(place), limits);
    }

    private static int number(byte[] argument, CommandLimits limits) {
        long number = Numbers.integer(argument, 0, argument.length);
        if (number != (int) number) {
            throw new Refusal(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        if (number < 0 || number >= limits.databaseCount()) throw new Refusal("ERR DB index is out of range");
        return (int) number;
    }

    /// True for `SELECT`.
    public static boolean isSelect(Command command) {
        return command.body() instanceof Selection;
    }

    /// The database of the commands that follow a command in a transaction.
    ///
    /// @param database that of the command itself
    public static int behind(Command command, byte[][] arguments, int database) {
        if (!(command.body() instanceof Selection(CommandLimits limits))) return database;
        try {
            return number(arguments[1], limits);
        } catch (Refusal _) {
            return database; // the command will be refused in the same way
        }
    }

    /// The refusal of a request for keys in a database above 0.
    public static Refusal withoutLeaders(String table) {
        return new Refusal("ERR table '" + table + "' has no leaders, and such tables have keys in database 0 only");
    }

    /// A request as another node gets it.
    ///
    /// @param database the database of its keys
    public static byte[][] in(int database, byte[][] request) {
        if (database == 0) return request;
        byte[][] marked = new byte[request.length + 1][];
        marked[0] = new byte[] {0, (byte) database};
        System.arraycopy(request, 0, marked, 1, request.length);
        return marked;
    }

    /// The database of a request that another node has sent.
    public static int of(byte[][] request) {
        byte[] first = request[0];
        return first.length == 2 && first[0] == 0 && request.length > 1 ? first[1] : 0;
    }

    /// A request that another node has sent, without its database.
    public static byte[][] without(byte[][] request) {
        return of(request) == 0 ? request : Arrays.copyOfRange(request, 1, request.length);
    }
}
