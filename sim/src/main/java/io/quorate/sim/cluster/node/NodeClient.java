package io.quorate.sim.cluster.node;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client that sends one request at a time, each on its own connection, to the node that it takes for the leader of
/// the key.
public final class NodeClient {
    private static final Pattern LEADER =
            Pattern.compile("(?:TRYAGAIN node |MOVED \\d+ 10\\.0\\.0\\.)(\\d+)(?: leads |:).*");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Connection.Kind kind;
    /// The node that answered last, by key.
    private final Map<String, NodeId> leaders = new TreeMap<>();

    private @Nullable Asked underWay;
    private User user = User.DEFAULT;

    public NodeClient(ClusterRun<NodeProcess> run) {
        this(run, Connection.Kind.DIRECT);
    }

    public NodeClient(ClusterRun<NodeProcess> run, Connection.Kind kind) {
        this.kind = kind;
        this.run = run;
        run.onEnd(this::ended);
        chance = run.chance().split();
    }

    /// A request, with its connection.
    private final class Asked implements Client {
        final NodeProcess process;
        final String about;
        final User askingUser = user;
        final Consumer<Optional<Reply>> then;
        /// Number of replies before the one that counts: those to `MULTI` and to the commands that it queues.
        int before;

        @Nullable
        Connection connection;

        Asked(NodeProcess process, String about, int before, Consumer<Optional<Reply>> then) {
            this.process = process;
            this.about = about;
            this.before = before;
            this.then = then;
        }

        void send(List<List<String>> requests) {
            process.life().after(0, () -> {
                Connection made = process.connect(this, kind);
                connection = made;
                for (List<String> words : requests) process.shard(made).receive(made, Exchange.bytes(words));
            });
        }

        @Override
        public void reply(Reply reply) {
            if (underWay != this) return;
            run.trace().add(Replies.toString(reply));
            if (reply instanceof Reply.Error(String text)) {
                Matcher known = LEADER.matcher(text);
                if (known.matches()) leaders.put(about, new NodeId(Long.parseLong(known.group(1))));
                else if (text.startsWith("CLUSTERDOWN")) leaders.remove(about);
            }
            if (before-- == 0) end(Optional.of(reply));
        }

        @Override
        public User user() {
            return askingUser;
        }

        void end(Optional<Reply> reply) {
            if (underWay != this) return;
            underWay = null;
            if (reply.isEmpty()) leaders.remove(about);
            process.life().after(0, () -> {
                if (connection != null) process.shard(connection).disconnect(connection);
            });
            then.accept(reply);
        }
    }

    /// Sends later requests as another user.
    public void logIn(User other) {
        user = other;
    }

    /// True if the request is unanswered.
    public boolean isWaiting() {
        return underWay != null;
    }

    /// Sends requests on one connection. The reply to the last one counts.
    ///
    /// @param about the key by which the client chooses the node
    /// @param lines requests with `; ` between them, and blanks between their words
    /// @param then takes the reply; empty if none came in time
    /// @return false if the node is down
    public boolean ask(String about, long timeoutNanos, String lines, Consumer<Optional<Reply>> then) {
        return send(
                about,
                timeoutNanos,
                Stream.of(lines.split("; ", -1))
                        .map(line -> List.of(line.split(" ", -1)))
                        .toList(),
                then);
    }

    /// As [#ask], with the words of each request, which may have blanks.
    boolean send(String about, long timeoutNanos, List<List<String>> requests, Consumer<Optional<Reply>> then) {

        NodeId leader = leaders.computeIfPresent(
                about, (_, known) -> run.fleet().find(known).isPresent() ? known : null);
        NodeId node = leader == null || chance.oneIn(30) ? run.fleet().any(chance) : leader;
        Optional<NodeProcess> process = run.fleet().process(node);
        if (process.isEmpty()) {
            leaders.remove(about);
            return false;
        }
        if (leader == null) leaders.put(about, node);
        var asked = new Asked(process.get(), about, requests.size() - 1, then);
        underWay = asked;
        asked.send(requests);
        run.after(timeoutNanos, () -> asked.end(Optional.empty()));
        return true;
    }

    /// A process has ended, and its connections with it.
    private void ended(NodeProcess process) {
        Asked asked = underWay;
        if (asked != null && asked.process == process) asked.end(Optional.empty());
    }
}
