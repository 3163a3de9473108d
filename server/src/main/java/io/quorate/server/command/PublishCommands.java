package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.MAY_REPLICATE;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.PUBSUB;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.publish.Exchange;
import io.quorate.core.publish.KeyspaceChannels;
import io.quorate.core.publish.Kind;
import io.quorate.core.publish.Subscriptions;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.net.ClientConnection;
import java.util.ArrayList;
import java.util.List;

/// `SUBSCRIBE`, `PUBLISH` and their families, and `PUBSUB`.
record PublishCommands(Host host) {
    private static final String GROUP = "pubsub";
    private static final byte[] ALL = {'*'};

    private static final String HELP = """
        CHANNELS [<pattern>]
            Return the currently active channels matching a <pattern> (default: '*').
        NUMPAT
            Return number of subscriptions to patterns.
        NUMSUB [<channel> ...]
            Return the number of subscribers for the specified channels, excluding
            pattern subscriptions(default: no channels).
        SHARDCHANNELS [<pattern>]
            Return the currently active shard level channels matching a <pattern> (default: '*').
        SHARDNUMSUB [<shardchannel> ...]
            Return the number of subscribers for the specified shard level channel(s)\
        """;

    private Exchange exchange() {
        return host.clients().exchange();
    }

    private Subscriptions subscriptions() {
        return exchange().subscriptions();
    }

    // ---- Declarations ----

    List<Command> commands() {
        return List.of(
                beginning(Kind.CHANNEL, "2.0.0", "Listens for messages published to channels.", "channel [channel ...]")
                        .complexity("O(N) where N is the number of channels to subscribe to.")
                        .examples("%channel")
                        .does(execution -> subscribe(execution, Kind.CHANNEL)),
                end(Kind.CHANNEL, "2.0.0", "Stops listening to messages posted to channels.", "[channel [channel ...]]")
                        .complexity("O(N) where N is the number of channels to unsubscribe.")
                        .examples("", "%channel")
                        .does(execution -> unsubscribe(execution, Kind.CHANNEL)),
                beginning(
                                Kind.PATTERN,
                                "2.0.0",
                                "Listens for messages published to channels that match one or more patterns.",
                                "pattern [pattern ...]")
                        .complexity("O(N) where N is the number of patterns to subscribe to.")
                        .examples("%channel*")
                        .does(execution -> subscribe(execution, Kind.PATTERN)),
                end(
                                Kind.PATTERN,
                                "2.0.0",
                                "Stops listening to messages published to channels that match one or more patterns.",
                                "[pattern [pattern ...]]")
                        .complexity("O(N) where N is the number of patterns to unsubscribe.")
                        .examples("", "%channel*")
                        .does(execution -> unsubscribe(execution, Kind.PATTERN)),
                beginning(
                                Kind.SHARD_CHANNEL,
                                "7.0.0",
                                "Listens for messages published to shard channels.",
                                "shardchannel [shardchannel ...]")
                        .channels(KeyRange.all(KeyRange.Use.NOT_KEY))
                        .complexity("O(N) where N is the number of shard channels to subscribe to.")
                        .examples("%channel")
                        .does(execution -> subscribe(execution, Kind.SHARD_CHANNEL)),
                end(
                                Kind.SHARD_CHANNEL,
                                "7.0.0",
                                "Stops listening to messages posted to shard channels.",
                                "[shardchannel [shardchannel ...]]")
                        .channels(KeyRange.all(KeyRange.Use.NOT_KEY))
                        .complexity("O(N) where N is the number of shard channels to unsubscribe.")
                        .examples("", "%channel")
                        .does(execution -> unsubscribe(execution, Kind.SHARD_CHANNEL)),
                publishing("publish", "2.0.0", "Posts a message to a channel.", "channel message")
                        .complexity("O(N+M) where N is the number of clients subscribed to the receiving channel and M"
                                + " is the total number of subscribed patterns (by any client).")
                        .examples("%channel %value")
                        .does(execution -> publish(execution, Kind.CHANNEL)),
                publishing("spublish", "7.0.0", "Posts a message to a shard channel.", "shardchannel message")
                        .channels(KeyRange.one(1, KeyRange.Use.NOT_KEY))
                        .complexity("O(N) where N is the number of clients subscribed to the receiving shard channel.")
                        .examples("%channel %value")
                        .does(execution -> publish(execution, Kind.SHARD_CHANNEL)),
                questions());
    }

    private static Command.Declaration named(String name, String since, String summary) {
        return Command.named(name)
                .flags(PUBSUB, LOADING, STALE)
                .group(GROUP)
                .since(since)
                .summary(summary);
    }

    private static Command.Declaration beginning(Kind kind, String since, String summary, String syntax) {
        return named(kind.beginning(), since, summary)
                .arity(-2)
                .flags(NOSCRIPT)
                .syntax(syntax)
                .traits(Trait.FOR_SUBSCRIBERS);
    }

    private static Command.Declaration end(Kind kind, String since, String summary, String syntax) {
        return named(kind.end(), since, summary)
                .arity(-1)
                .flags(NOSCRIPT)
                .syntax(syntax)
                .traits(Trait.FOR_SUBSCRIBERS);
    }

    private static Command.Declaration publishing(String name, String since, String summary, String syntax) {
        return named(name, since, summary).arity(3).flags(MAY_REPLICATE, FAST).syntax(syntax);
    }

    private Command questions() {
        return Command.named("pubsub")
                .arity(-2)
                .group(GROUP)
                .since("2.8.0")
                .complexity("Depends on subcommand.")
                .summary("A container for Pub/Sub commands.")
                .subcommand(named("pubsub|channels", "2.8.0", "Returns the active channels.")
                        .arity(-2)
                        .complexity("O(N) where N is the number of active channels")
                        .syntax("[pattern]")
                        .examples("%channel*")
                        .does(execution -> channels(execution, Kind.CHANNEL)))
                .subcommand(named("pubsub|numsub", "2.8.0", "Returns a count of subscribers to channels.")
                        .arity(-2)
                        .complexity("O(N) for the NUMSUB subcommand, where N is the number of requested channels")
                        .syntax("[channel [channel ...]]")
                        .examples("%channel")
                        .does(execution -> subscriberCounts(execution, Kind.CHANNEL)))
                .subcommand(named("pubsub|numpat", "2.8.0", "Returns a count of unique pattern subscriptions.")
                        .arity(2)
                        .does(_ -> Reply.integer(exchange().patternCount())))
                .subcommand(named("pubsub|shardchannels", "7.0.0", "Returns the active shard channels.")
                        .arity(-2)
                        .complexity("O(N) where N is the number of active shard channels")
                        .syntax("[pattern]")
                        .examples("%channel*")
                        .does(execution -> channels(execution, Kind.SHARD_CHANNEL)))
                .subcommand(named("pubsub|shardnumsub", "7.0.0", "Returns the count of subscribers of shard channels.")
                        .arity(-2)
                        .complexity("O(N) for the SHARDNUMSUB subcommand, where N is the number of requested shard"
                                + " channels")
                        .syntax("[shardchannel [shardchannel ...]]")
                        .examples("%channel")
                        .does(execution -> subscriberCounts(execution, Kind.SHARD_CHANNEL)))
                .subcommand(HelpText.of("PUBSUB", GROUP, HELP))
                .does(execution -> Reply.error(Errors.unknownSubcommand("pubsub", execution.argument(1))));
    }

    // ---- Subscriptions ----

    /// The confirmations are made when the run is known to count: those of one transaction count on from each other.
    private Reply subscribe(Execution execution, Kind kind) {
        ClientConnection client = ClientConnection.of(execution.caller());
        List<Reply> confirmations = new ArrayList<>(execution.count() - 1);
        execution.effect(() -> {
            client.awaitReply();
            for (int i = 1; i < execution.count(); i++) {
                confirmations.add(subscriptions().subscribe(client.subscriber(), kind, execution.argument(i)));
            }
        });
        return whenCounted(execution, new Reply.Sequence(confirmations));
    }

    private Reply unsubscribe(Execution execution, Kind kind) {
        ClientConnection client = ClientConnection.of(execution.caller());
        List<Reply> confirmations = new ArrayList<>();
        execution.effect(() -> {
            client.awaitReply();
            if (execution.count() == 1) confirmations.addAll(subscriptions().unsubscribe(client.subscriber(), kind));
            for (int i = 1; i < execution.count(); i++) {
                confirmations.add(subscriptions().unsubscribe(client.subscriber(), kind, execution.argument(i)));
            }
        });
        return whenCounted(execution, new Reply.Sequence(confirmations));
    }

    /// Delays confirmations until `PUBLISH` and `PUBSUB` count the change on every node. A transaction does not wait.
    private Reply whenCounted(Execution execution, Reply confirmations) {
        if (!execution.isAlone() || host.wholeCluster().isEmpty()) return confirmations;
        Reply.Later later = Reply.Later.passed();
        execution.effect(() -> exchange().whenCounted(() -> later.complete(confirmations)));
        return later;
    }

    // ---- Messages ----

    private Reply publish(Execution execution, Kind kind) {
        byte[] channel = execution.argument(1);
        byte[] payload = execution.argument(2);
        Reply count = Reply.integer(exchange().receivers(kind, channel));
        execution.effect(() -> {
            execution.caller().awaitReply();
            exchange().publish((Connection) execution.caller(), kind, channel, payload);
        });
        return count;
    }

    // ---- Questions ----

    private Reply channels(Execution execution, Kind kind) {
        if (execution.count() > 3) {
            throw new Refusal("ERR unknown subcommand or wrong number of arguments for '"
                    + Errors.quoted(execution.argument(1)) + "'. Try PUBSUB HELP.");
        }
        var pattern = new Glob(execution.count() == 3 ? execution.argument(2) : ALL);
        return Reply.bulks(exchange().channels(kind, pattern).stream()
                .filter(channel -> {
                    byte[] key = KeyspaceChannels.keyIn(channel);
                    return key == null || host.shard().rights().mayRead(execution.caller(), key);
                })
                .toList());
    }

    private Reply subscriberCounts(Execution execution, Kind kind) {
        List<Reply> counts = new ArrayList<>();
        for (int i = 2; i < execution.count(); i++) {
            counts.add(Reply.bulk(execution.argument(i)));
            counts.add(Reply.integer(exchange().subscribers(kind, execution.argument(i))));
        }
        return Reply.array(counts);
    }
}
