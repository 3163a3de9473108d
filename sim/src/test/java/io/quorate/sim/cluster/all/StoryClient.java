package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;

/// A client of a story that keeps its connection.
final class StoryClient {
    final List<String> replies = new ArrayList<>();
    final NodeProcess process;
    final SimShard shard;
    final OpenConnection connection;
    private final Story story;

    StoryClient(Story story, NodeProcess process, SimShard shard) {
        this.story = story;
        this.process = process;
        this.shard = shard;
        connection = new OpenConnection(process, shard, 0);
    }

    static List<StoryClient> atEachShard(Story story) {
        return story.run
                .fleet()
                .processes()
                .flatMap(process -> process.shards().stream().map(shard -> new StoryClient(story, process, shard)))
                .toList();
    }

    void send(String line) {
        connection.send(line, reply -> replies.add(Replies.toString(reply)));
    }

    /// Sends a pipeline, and returns its last reply.
    String ask(String... lines) {
        int count = replies.size() + lines.length;
        for (String line : lines) send(line);
        story.await(() -> replies.size() == count);
        return replies.getLast();
    }

    /// Sends a request whose words may have any bytes, and returns its reply.
    Reply call(List<String> words) {
        List<Reply> its = new ArrayList<>();
        connection.send(words, its::add);
        story.await(() -> !its.isEmpty());
        return its.getFirst();
    }
}
