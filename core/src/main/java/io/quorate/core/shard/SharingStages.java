package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.order.SharedTransactions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.Key;
import java.util.List;

/// The stages of the request path, as requests that share a transaction use them.
record SharingStages(Features features, RequestRouter router, CommandObserver observer)
        implements SharedTransactions.Stages {
    @Override
    public Request parse(Connection connection, Connection.Incoming words) {
        return features.parser.parse(connection, words.words(), words.address());
    }

    @Override
    public boolean allows(Request request) {
        Command command = request.command();
        return command.accepts(request.arguments().length)
                && !command.is(Command.Flag.INTERNAL)
                && features.authorizer.allows(request.connection(), command, request.arguments())
                && request.connection().client().refusal(command) == null;
    }

    @Override
    public Target targetOf(Request request) {
        return router.targetOf(request);
    }

    @Override
    public Reply runAll(List<Invocation> parts, Execution execution) {
        return features.transactions.runAll(parts, execution);
    }

    @Override
    public void executed(Request request, Reply reply, long nanos) {
        Connection connection = request.connection();
        connection.client().asksFor(request.command());
        if (connection.client().isShown()) {
            MonitorFeed.before(request);
            MonitorFeed.after(request, request.arguments());
        }
        observer.executed(connection, request.command(), request.arguments(), nanos, reply);
    }

    @Override
    public void answered(Target target, List<Request> commands, long nanos) {
        features.sampler.shared(target, commands);
        features.spanning
                .counts()
                .shared(
                        target,
                        () -> commands.stream()
                                .flatMap(each -> each.invocation().keys().stream())
                                .map(Key::head)
                                .toList(),
                        nanos);
    }
}
