package io.quorate.cli.cluster;

import io.quorate.cli.workload.Endpoints;
import io.quorate.cli.workload.UnexplainedException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.List;

/// The nodes of a cluster, as its clients use them in turn. Their only errors may be those that a fault
/// explains.
public final class AnyNode implements Endpoints {
    /// Errors that guarantee that the request had no effect.
    private static final List<String> REFUSALS =
            List.of("TRYAGAIN ", "NOQUORUM ", "CLUSTERDOWN ", "OVERLOADED ", "LOADING ", "MISCONF ");

    private final ClusterProcesses cluster;
    private final int answerMillis;

    /// @param answerMillis time after which a client leaves a node that does not answer
    public AnyNode(ClusterProcesses cluster, int answerMillis) {
        this.cluster = cluster;
        this.answerMillis = answerMillis;
    }

    @Override
    public RespClient connect(int turn) throws IOException {
        return new RespClient(cluster.address(turn % cluster.size()), answerMillis);
    }

    @Override
    public void refused(String[] request, String error) throws UnexplainedException {
        if (!isRefusal(error) && !isUncertain(error)) throw new UnexplainedException(request, error);
    }

    static boolean isRefusal(String error) {
        return REFUSALS.stream().anyMatch(error::startsWith);
    }

    static boolean isUncertain(String error) {
        return error.startsWith("UNCERTAIN ");
    }
}
