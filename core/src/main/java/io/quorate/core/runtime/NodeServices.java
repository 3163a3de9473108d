package io.quorate.core.runtime;

import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Execution;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.Node;
import io.quorate.core.publish.Exchange;
import io.quorate.core.publish.NodeWatch;
import io.quorate.core.script.FunctionCommands;
import io.quorate.core.script.Interpreter;
import io.quorate.core.script.Libraries;
import io.quorate.core.script.ScriptCache;
import io.quorate.core.script.ScriptCommands;
import io.quorate.core.script.ScriptSpread;
import io.quorate.core.script.Surroundings;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.tracking.Tracker;
import io.quorate.core.tracking.Tracking;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The services around the shard of every node, alone or in a cluster: scripts, libraries of functions, bulk reads,
/// published messages and tracking. On the shard's thread.
public final class NodeServices {
    /// Callbacks to the owner of the clients' connections.
    public interface Host {
        /// The node's current users.
        Accounts accounts();

        /// The tracker of a client of this node; null for any other connection.
        default @Nullable Tracker trackerOf(@Nullable Connection connection) {
            return null;
        }

        /// True if a client runs `MONITOR`.
        default boolean isMonitored() {
            return false;
        }

        /// Shows a command that a script has called to those clients.
        default void monitor(int database, byte[][] arguments) {}
    }

    private final Host host;
    private final Exchange exchange;
    private final Tracking tracking;
    private final ScriptCache cache = new ScriptCache();
    private final Libraries libraries;
    private final ScriptSpread spread;
    private final ScriptCommands scripts;
    private final FunctionCommands functions;
    private final BulkCommands bulk = new BulkCommands(this::shard);
    private @Nullable Shard shard;

    /// @param libraries as read from the node's disk, with the same interpreter
    public NodeServices(Host host, Interpreter interpreter, Libraries libraries, Exchange exchange, Tracking tracking) {
        this.host = host;
        this.libraries = libraries;
        this.exchange = exchange;
        this.tracking = tracking;
        var surroundings = new ScriptSurroundings();
        spread = new ScriptSpread(cache, this::forgetScripts, () -> libraries, surroundings::longScript);
        scripts = new ScriptCommands(surroundings, interpreter, cache, spread);
        functions = new FunctionCommands(surroundings, interpreter, libraries, spread);
    }

    /// The commands of the services, for the shard's table of commands.
    public List<Command> commands() {
        List<Command> all = new ArrayList<>(List.of(bulk.command()));
        all.addAll(scripts.commands());
        all.addAll(functions.commands());
        return all;
    }

    /// Attaches the services to their shard, before its first request.
    public void serve(Shard served) {
        shard = served;
        served.keepScriptsWith(cache.sent());
        served.rights().follow(host::accounts);
        tracking.nameKeys(served::shownAs);
        served.listen((writeSet, writer) -> tracking.wrote(writeSet, host.trackerOf(writer)));
        exchange.announce(served.keyEvents());
    }

    /// Extends the services to all other shards of a cluster.
    void join(ProcessId self, ShardEnv env, Node node, Supplier<List<ShardId>> peers) {
        exchange.join(self, node.shard().number(), env, peers, new Watch(node), node.replicas()::carry);
        tracking.join(self, env, peers, node.replicas()::carry);
        spread.join(env, peers, node.replicas()::carry);
        spread.commitLibraries(node.libraries());
        cache.sent().searchWith((hashes, pause) -> spread.seek(hashes, scripts::adopt, pause));
        bulk.join(node);
    }

    /// Writes the newest libraries that any node in reach has to this node's disk.
    ///
    /// @param then receives false if the disk has refused them
    public void saveLibraries(Consumer<Boolean> then) {
        spread.catchUp(() -> then.accept(libraries.save()));
    }

    /// See [Libraries#needImport].
    public boolean importsLibraries() {
        return libraries.needImport();
    }

    public ScriptCache scriptCache() {
        return cache;
    }

    public Exchange exchange() {
        return exchange;
    }

    public Tracking tracking() {
        return tracking;
    }

    private Shard shard() {
        return Objects.requireNonNull(shard, "a command runs before its shard exists");
    }

    private void forgetScripts() {
        scripts.forgetAll();
    }

    private record Watch(Node node) implements NodeWatch {
        @Override
        public boolean holdsData(NodeId other) {
            return node.metadata()
                    .members()
                    .find(other)
                    .filter(member -> !member.is(Member.State.SPARE) && !member.isFrontEnd())
                    .isPresent();
        }

        @Override
        public long startOf(NodeId other) {
            return node.startOf(other);
        }

        @Override
        public boolean suspects(NodeId other) {
            return node.suspects(other);
        }

        @Override
        public boolean seemsEnded(ProcessId process) {
            return node.seemsEnded(process);
        }
    }

    private final class ScriptSurroundings implements Surroundings {
        @Override
        public CommandTable commands() {
            return shard().commands();
        }

        @Override
        public Authorizer rights() {
            return shard().rights();
        }

        @Override
        public boolean isIn(int partition, byte[] key) {
            return shard().isIn(partition, key);
        }

        @Override
        public boolean reachesBeyond(Execution script, Command command, byte[][] arguments) {
            return shard().reachesBeyond(script, command, arguments);
        }

        @Override
        public void requireServed(Command command, byte[][] arguments) {
            shard().requireServed(command, arguments);
        }

        @Override
        public boolean isWhole(int partition) {
            return shard().isWhole(partition);
        }

        @Override
        public void use(Execution script, Command command, Execution call) {
            shard().caches().use(script, command, call);
        }

        @Override
        public LongScript longScript() {
            return shard().longScript();
        }

        @Override
        public boolean isShown() {
            return host.isMonitored();
        }

        @Override
        public void show(int database, byte[][] arguments) {
            host.monitor(database, arguments);
        }
    }
}
