package io.quorate.cli.dev;

import io.quorate.cli.certs.CertsFolder;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Subject;
import io.quorate.server.tls.ClientTls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The certificates of `dev --tls`. The ports for clients and for nodes speak TLS only; the admin port stays plain.
record DevTls(CertsFolder folder) {
    /// Stands for the folder of a cluster without TLS.
    static final String NONE = "none";

    /// Makes the certificates in the cluster's folder, or renews those of an earlier run.
    static DevTls prepare(Plan plan) throws IOException {
        var folder = new CertsFolder(plan.folder().resolve("certs"));
        Authority authority = folder.authority();
        for (Place place : plan.places()) {
            folder.certify(authority, CertsFolder.node(place.name(), List.of()), Authority.CERTIFICATE_LIFE);
        }
        folder.certify(authority, Subject.client(CertsFolder.CLIENT), Authority.CERTIFICATE_LIFE);
        CertsFolder.addSecret(folder.clusterSecret());
        return new DevTls(folder);
    }

    /// The context of a client.
    ///
    /// @param path that of the certificates, or [#NONE]
    static Optional<SSLContext> context(String path) {
        if (path.equals(NONE)) return Optional.empty();
        var folder = new CertsFolder(Path.of(path));
        return Optional.of(ClientTls.context(
                folder.certificate(CertsFolder.AUTHORITY),
                folder.certificate(CertsFolder.CLIENT),
                folder.key(CertsFolder.CLIENT),
                ""));
    }

    /// Options for `quorate start` that override those of a [Place].
    List<String> options(Place place) {
        return List.of(
                "--port=-1",
                "--direct-port=-1",
                "--tls-port=" + place.port(),
                "--tls-direct-port=" + place.direct(),
                "--tls-cert-file=" + folder.certificate(place.name()),
                "--tls-key-file=" + folder.key(place.name()),
                "--tls-ca-cert-file=" + folder.certificate(CertsFolder.AUTHORITY),
                "--set=tls-peers=require",
                "--set=cluster-secret-file=" + folder.clusterSecret());
    }
}
