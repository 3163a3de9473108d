package io.quorate.server.command;

import io.quorate.core.command.Command;
import java.util.ArrayList;
import java.util.List;

/// All commands about connections and about the node itself.
public final class NodeCommands {
    private NodeCommands() {}

    /// @param host the node
    public static List<Command> all(Host host) {

        List<Command> all = new ArrayList<>();
        all.addAll(new ConnectionCommands(host).commands());
        all.add(new ClientCommands(host).command());
        all.addAll(new ServerCommands(host).commands());
        all.add(new InfoCommand(host).command());
        all.add(new ConfigCommands(host).command());
        all.add(new AclCommands(host).command());
        all.addAll(new PublishCommands(host).commands());
        all.add(new MonitorCommand(host).command());
        all.add(new SlowLogCommands(host).command());
        all.add(new LatencyCommands(host).command());
        all.add(new MemoryCommands(host).command());
        all.add(new CommandCommands(host).command());
        all.addAll(new ClusterCommands(host).commands());
        all.add(new SentinelCommands(host).command());
        all.add(new MemberCommands(host).command());
        all.add(new ClocksCommand(host).command());
        return all;
    }
}
