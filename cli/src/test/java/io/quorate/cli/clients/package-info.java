/// Real client libraries against clusters of real processes.
///
/// The libraries for Java are used in the tests directly; the others through scripts in `src/test/clients`. Tests
/// that harm no node share a cluster ([SharedCluster]). [FailoverTest] kills nodes of its own cluster under a
/// [LiveWorkload] of applications, each of which uses a [LiveClient]. [SecureClientsTest] does so over TLS.
@NullMarked
package io.quorate.cli.clients;

import org.jspecify.annotations.NullMarked;
