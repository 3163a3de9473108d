package io.quorate.server.command;

import io.quorate.server.config.Ports;
import io.quorate.server.guard.Guard;
import io.quorate.server.tls.Credentials;
import java.util.List;

/// Facts about a node's process, memory and disk.
public interface Facts {
    /// Quorate's version.
    String version();

    /// 40 hexadecimal digits, different for every start of a node.
    String runId();

    /// Mechanism that watches the sockets: `epoll` or `nio`.
    String transport();

    /// The port for clients without TLS; 0 if there is none, as Redis reports it.
    int port();

    /// The port for clients with TLS; 0 if there is none.
    int tlsPort();

    /// The numbers of all ports.
    Ports ports();

    /// The node's key, certificates and authorities.
    Credentials credentials();

    /// The check of logins, and the audit log.
    Guard guard();

    /// Number of connections of clients that were refused because of TLS.
    long failedHandshakeCount();

    long processId();

    long startedMillis();

    /// Used heap, in bytes.
    long heapBytes();

    /// Maximum size of the heap, in bytes.
    long heapBytesMax();

    /// Memory of socket buffers, in bytes.
    long bufferBytes();

    /// Memory of the store outside the heap, in bytes.
    long storeBytes();

    /// Resident memory of the process, in bytes; 0 if the operating system does not report it.
    long residentBytes();

    /// Memory of the machine, in bytes.
    long machineBytes();

    /// Processor time of the process, in user mode and in the kernel, in nanoseconds.
    long processorNanos();

    /// Free space on the data's disk, in bytes.
    long diskFreeBytes();

    /// Active alarms for the operator, one sentence each.
    List<String> alarms();
}
