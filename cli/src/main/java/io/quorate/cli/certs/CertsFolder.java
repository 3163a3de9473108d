package io.quorate.cli.certs;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.authority.WholeFile;
import io.quorate.server.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// The folder of an authority: `<name>.crt` and `<name>.key` for the authority, each node and each client.
public record CertsFolder(Path path) {
    /// The name of the authority's files.
    public static final String AUTHORITY = "ca";
    /// The name of the first certificate for clients.
    public static final String CLIENT = "client";
    /// Each node's certificate names these too, for tools on its machine.
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

    private static final String CERTIFICATE = ".crt";
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final List<Integer> HOST_TYPES = List.of(2, 7);
    private static final int SECRET_BYTES = 32;
    private static final int AUTHORITY_NUMBER_BYTES = 4;

    /// A node under its hosts, and those of loopback.
    public static Subject node(String name, List<String> hosts) {
        return new Subject(
                name,
                Subject.Purpose.NODE,
                Stream.concat(hosts.stream(), LOOPBACK.stream()).toList());
    }

    public Path certificate(String name) {
        return path.resolve(name + CERTIFICATE);
    }

    public Path key(String name) {
        return path.resolve(name + ".key");
    }

    /// The file with the secret of the nodes.
    public Path clusterSecret() {
        return path.resolve("cluster.secret");
    }

    /// True if the certificate or the key of this name exists.
    public boolean has(String name) {
        return exists(certificate(name)) || exists(key(name));
    }

    static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /// The options with which redis-cli and the commands of `quorate` connect.
    public String clientOptions() {
        return "--tls --cacert " + word(certificate(AUTHORITY)) + " --cert " + word(certificate(CLIENT)) + " --key "
                + word(key(CLIENT));
    }

    /// A path as one word of a shell.
    static String word(Path file) {
        String text = file.toString();
        return text.matches("[\\w./@+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /// The folder's authority; a new one if the folder has none.
    ///
    /// @throws IOException if the authority is incomplete, or has expired
    public Authority authority() throws IOException {
        if (!has(AUTHORITY)) {
            // A number of its own, because verifiers find an authority by its name while two are trusted.
            var made = Authority.create("Quorate authority " + random(AUTHORITY_NUMBER_BYTES));
            made.own().write(path, AUTHORITY);
            return made;
        }
        for (Path file : List.of(certificate(AUTHORITY), key(AUTHORITY))) {
            if (exists(file)) continue;
            throw new IOException(file + ": no such file (an authority needs its certificate and its key: put the file"
                    + " back, or make a new authority in another --dir)");
        }
        PemFiles.Keyed read = PemFiles.keyed(certificate(AUTHORITY), key(AUTHORITY));
        Instant end = read.certificate().getNotAfter().toInstant();
        if (end.isBefore(Instant.now())) {
            throw new IOException(
                    certificate(AUTHORITY) + ": expired on " + end + " (make a new authority in another --dir)");
        }
        try {
            return Authority.of(new Issued(read.certificate(), read.key()));
        } catch (IllegalArgumentException wrong) {
            throw new IOException(certificate(AUTHORITY) + ": " + wrong.getMessage(), wrong);
        }
    }

    /// Writes a certificate. An existing one is renewed for the same key, so that only one file changes.
    ///
    /// @param life ends with the authority's at the latest
    public X509Certificate certify(Authority authority, Subject subject, Duration life) throws IOException {
        Instant from = Instant.now().minus(Authority.BACKDATED);
        Instant last = authority.own().certificate().getNotAfter().toInstant();
        Instant until = from.plus(life).isBefore(last) ? from.plus(life) : last;
        Path file = certificate(subject.name());
        if (!exists(file)) {
            Issued issued = authority.issue(subject, from, until);
            issued.write(path, subject.name());
            return issued.certificate();
        }
        X509Certificate renewed =
                authority.certify(subject, PemFiles.certificate(file).getPublicKey(), from, until);
        WholeFile.write(file, Issued.pem(renewed));
        return renewed;
    }

    /// Writes a random secret, unless the file exists.
    ///
    /// @return whether the file is new
    public static boolean addSecret(Path file) throws IOException {
        if (exists(file)) return false;
        WholeFile.writeSecret(file, newSecret() + "\n");
        return true;
    }

    static String newSecret() {
        return random(SECRET_BYTES);
    }

    private static String random(int count) {
        var bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /// The names of the certificates that the authority has signed, in order.
    List<String> signedBy(Authority authority) throws IOException {
        var issuer = authority.own().certificate().getSubjectX500Principal();
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(file -> file.endsWith(CERTIFICATE))
                    .map(file -> file.substring(0, file.length() - CERTIFICATE.length()))
                    .filter(name -> {
                        X509Certificate each = PemFiles.certificate(certificate(name));
                        return each.getBasicConstraints() < 0
                                && each.getIssuerX500Principal().equals(issuer);
                    })
                    .sorted()
                    .toList();
        }
    }

    /// The holder of an existing certificate.
    Subject subject(String name) throws IOException {
        X509Certificate certificate = PemFiles.certificate(certificate(name));
        try {
            List<String> hosts = new ArrayList<>();
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                for (List<?> each : alternatives) {
                    if (each.getFirst() instanceof Integer type && HOST_TYPES.contains(type)) {
                        hosts.add(String.valueOf(each.get(1)));
                    }
                }
            }
            List<String> purposes = certificate.getExtendedKeyUsage();
            boolean isNode = !hosts.isEmpty() && (purposes == null || purposes.contains(SERVER));
            return new Subject(name, isNode ? Subject.Purpose.NODE : Subject.Purpose.CLIENT, hosts);
        } catch (CertificateParsingException damaged) {
            throw new IOException(certificate(name) + ": " + damaged.getMessage(), damaged);
        }
    }
}
