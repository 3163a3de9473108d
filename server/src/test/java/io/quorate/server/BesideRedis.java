package io.quorate.server;

import io.quorate.core.command.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// A test class with a real Redis and a node, which must give the same replies.
public abstract class BesideRedis {
    protected static RedisServer redis;
    protected static RunningNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, StartException {
        redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")));
        node = RunningNode.start(folder.resolve("node"), "slowlog-log-slower-than=-1"); // the machine may be busy
    }

    /// A reply of Redis with the wording that 7.4 has.
    protected static String reworded(String reply) {
        if (redis.version().isFollowed()) return reply;
        return reply.replace("Prints this help", "Print this help").replace("Invalid debug level", "Invalid log level");
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        node.close();
    }
}
