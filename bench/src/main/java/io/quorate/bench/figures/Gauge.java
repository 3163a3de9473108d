package io.quorate.bench.figures;

import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.peer.CpuTime;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.bench.peer.ThreadTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Measures the processor time of servers and of the machine between the two ends of a window.
///
/// The shares of the threads are measured from the gauge's creation to its sample. To read them within the window would
/// delay the requests in flight.
public final class Gauge implements LoadGenerator.WindowListener {
    private final List<ServerProcess> servers;
    private final ThreadTimes threads;
    private Duration serverCpu = Duration.ZERO;
    private Duration machineCpu = Duration.ZERO;

    /// @param servers all servers that share the work
    public Gauge(List<ServerProcess> servers) {
        this.servers = List.copyOf(servers);
        threads = threadTimes();
    }

    private ThreadTimes threadTimes() {
        return ThreadTimes.of(servers.stream().map(ServerProcess::pid).toList());
    }

    @Override
    public void opened() throws IOException {
        serverCpu = Calm.cpuTime(servers);
        machineCpu = CpuTime.ofMachine();
    }

    @Override
    public void closed() throws IOException {
        serverCpu = Calm.cpuTime(servers).minus(serverCpu);
        machineCpu = CpuTime.ofMachine().minus(machineCpu);
    }

    /// The measurements of the window, once it is closed.
    public Sample sample(LoadResult load) {
        return Sample.of(load, serverCpu, threadTimes().sharesSince(threads), machineCpu);
    }
}
