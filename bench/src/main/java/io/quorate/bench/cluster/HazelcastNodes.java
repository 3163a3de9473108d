package io.quorate.bench.cluster;

import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Three members of Hazelcast with an `IMap` of two synchronous backups, driven through Hazelcast's own client.
final class HazelcastNodes {
    private static final int COUNT = 3;

    private HazelcastNodes() {}

    static Store start(Launch launch, Settings settings) throws IOException {
        MavenProject project = settings.javaClients();
        List<Integer> ports = Ports.free(COUNT);
        for (int port : ports) launch.add(command(project, ports), Durability.BUFFERED, port);
        List<ServerProcess> servers = launch.awaitReady(ServerProcess::listens);
        String version = project.jar("hazelcast-").getFileName().toString();
        var clients = new JavaClients(ServerProcess.addresses(servers), "key:", settings);
        return new JavaStore(servers, version, "", clients, _ -> clients.filled("hazelcast"), Optional.empty());
    }

    private static ServerCommand command(MavenProject project, List<Integer> ports) {
        String members = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<String> words = JavaClients.java(
                project,
                "-Xms1g",
                "-Xmx1g",
                "-Dquorate.bench.data={data}", // Hazelcast stores nothing on disk
                "-Dhazelcast.phone.home.enabled=false",
                "-Dhazelcast.config=classpath:bench-hazelcast.xml",
                "-Dbench.port={port}",
                "-Dbench.members=" + members);
        words.add("com.hazelcast.core.server.HazelcastMemberStarter");
        return new ServerCommand("hazelcast", words);
    }
}
