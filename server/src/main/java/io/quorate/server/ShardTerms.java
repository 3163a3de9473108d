package io.quorate.server;

import io.quorate.core.command.Command;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.shard.CommandObserver;
import io.quorate.core.shard.ShardConfig;
import io.quorate.server.net.EventLoopEnv;
import java.util.List;

/// The settings of a node's shard, with and without a cluster.
///
/// @param commands all but those of the shard itself and of the services
/// @param observer notified of each command that ran
record ShardTerms(
        EventLoopEnv env,
        List<Command> commands,
        NodeServices services,
        ShardConfig config,
        CommandObserver observer) {}
