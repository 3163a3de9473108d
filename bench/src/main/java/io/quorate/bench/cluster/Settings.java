package io.quorate.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Settings for starting stores and writing their keys.
///
/// @param launcher path of the script `quorate`
/// @param nodes number of Quorate's nodes; its peers have three
/// @param idleTables see [ClusterBenchmark.Setup]
/// @param keys number of keys
/// @param valueBytes length of a value
/// @param folder folder of the stores' data; decides which disk is measured
/// @param builtClients present if a store needs them and they could be built
/// @param builtCassandra present if a store needs it and it could be built
record Settings(
        String launcher,
        int nodes,
        int idleTables,
        long keys,
        int valueBytes,
        Path folder,
        Optional<MavenProject> builtClients,
        Optional<CassandraHome> builtCassandra) {
    /// The same settings for another cluster of Quorate.
    Settings withCluster(int otherNodes, int otherIdleTables) {
        return new Settings(
                launcher, otherNodes, otherIdleTables, keys, valueBytes, folder, builtClients, builtCassandra);
    }

    /// The same settings for another build of Quorate.
    Settings withLauncher(String other) {
        return new Settings(other, nodes, idleTables, keys, valueBytes, folder, builtClients, builtCassandra);
    }

    /// @throws IOException if the clients were not built
    MavenProject javaClients() throws IOException {
        return builtClients.orElseThrow(() -> new IOException("the Java clients are not built"));
    }

    /// @throws IOException if the jars were not fetched
    CassandraHome cassandraHome() throws IOException {
        return builtCassandra.orElseThrow(() -> new IOException("the jars of Cassandra were not fetched"));
    }
}
