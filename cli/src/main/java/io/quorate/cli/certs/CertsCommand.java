package io.quorate.cli.certs;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.CommandName;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Subject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate certs`: makes a private authority and certificates for a cluster.
@Command(
        name = "certs",
        description = {
            "Makes a private authority, certificates for nodes and clients, secrets, users, and a settings file for"
                    + " each node. Without arguments: for n1, n2 and n3 on this machine.",
            "In a folder with an authority it adds certificates, or renews them. It overwrites no key and no secret."
        })
public final class CertsCommand extends BaseCommand {
    private static final List<String> USUAL_NODES = List.of("n1", "n2", "n3");
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    @Parameters(
            paramLabel = "NODE[=HOST,...]",
            description = "A node's name, and the names and IP addresses by which nodes and clients reach it (default:"
                    + " its name). Loopback is always added.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--dir", paramLabel = "DIR", description = "Folder for the files (default: ./certs).")
    private Path path = Path.of("certs");

    @Option(names = "--client", paramLabel = "NAME", description = "Also a certificate for a client; may be repeated.")
    private List<String> clients = new ArrayList<>();

    @Option(
            names = "--renew",
            description = "Replace the named certificates, or all, by new ones for the same keys. A node keeps its"
                    + " hosts unless others are given.")
    private boolean isRenewal;

    @Option(names = "--days", paramLabel = "N", description = "Life of the certificates, 1 to 3650 (default: 825).")
    private @Nullable Integer days;

    @Override
    public Integer call() throws IOException {
        Duration life = life();
        var folder = new CertsFolder(path);
        if (Files.exists(path) && !Files.isDirectory(path)) throw new IOException("--dir " + path + ": not a folder");
        boolean isNew = !folder.has(CertsFolder.AUTHORITY);
        if (isNew && isRenewal)
            throw new IOException(path + " has no authority to renew with (name its folder by --dir)");
        List<Subject> subjects = isRenewal ? renewed(folder) : added(folder, isNew);
        Authority authority = folder.authority();
        PrintWriter out = out();
        if (isNew) tell(out, folder.certificate(CertsFolder.AUTHORITY), "the authority; keep ca.key off the nodes");
        for (Subject subject : subjects) {
            tell(out, folder.certificate(subject.name()), about(subject, folder.certify(authority, subject, life)));
        }
        if (isRenewal) out.println("\nCopy them to their machines. A running node reads its own again on SIGHUP.");
        else addClusterFiles(out, folder, subjects);
        if (isNew && nodes.isEmpty()) tellOfStart(out, folder);
        out.flush();
        return 0;
    }

    private Duration life() {
        if (days == null) return Authority.CERTIFICATE_LIFE;
        if (1 <= days && days <= Authority.LIFE.toDays()) return Duration.ofDays(days);
        throw wrong("--days: " + days + " (must be 1 to " + Authority.LIFE.toDays() + ")");
    }

    // ---- Which certificates ----

    private List<Subject> added(CertsFolder folder, boolean isNew) throws IOException {
        if (!isNew && nodes.isEmpty() && clients.isEmpty()) {
            throw new IOException(path + " has an authority already, and nothing was changed (name a node or a --client"
                    + " to add, use --renew, or choose another --dir)");
        }
        List<Subject> subjects = new ArrayList<>();
        for (String node : isNew && nodes.isEmpty() ? USUAL_NODES : nodes) subjects.add(node(node));
        if (isNew && !clients.contains(CertsFolder.CLIENT)) subjects.add(Subject.client(CertsFolder.CLIENT));
        for (String client : clients) subjects.add(Subject.client(name(client)));
        refuseTwins(subjects);
        for (Subject subject : subjects) {
            if (!folder.has(subject.name())) continue;
            throw new IOException(path + " has a certificate or a key of " + subject.name()
                    + " already, and nothing was changed (--renew replaces a certificate)");
        }
        return subjects;
    }

    private List<Subject> renewed(CertsFolder folder) throws IOException {
        List<String> signed = folder.signedBy(folder.authority());
        List<String> named = new ArrayList<>(nodes);
        named.addAll(clients);
        List<Subject> subjects = new ArrayList<>();
        for (String argument : named.isEmpty() ? signed : named) {
            String name = argument.split("=", 2)[0];
            if (!signed.contains(name)) {
                throw new IOException(path + " has no certificate of " + name + " from its authority (it has: "
                        + String.join(", ", signed) + ")");
            }
            Subject known = folder.subject(name);
            if (!argument.equals(name) && known.purpose() == Subject.Purpose.CLIENT) {
                throw wrong(argument + ": " + name + " is a client, which has no hosts");
            }
            subjects.add(argument.equals(name) ? known : node(argument));
        }
        if (subjects.isEmpty()) throw new IOException(path + " has no certificate to renew");
        refuseTwins(subjects);
        return subjects;
    }

    private Subject node(String argument) {
        String[] parts = argument.split("=", 2);
        String name = name(parts[0]);
        List<String> hosts = new ArrayList<>();
        if (parts.length == 2) hosts.addAll(List.of(parts[1].split(",", -1)));
        if (Subject.isHost(name)) hosts.add(name);
        return parsed(name + ": ", () -> CertsFolder.node(name, hosts));
    }

    private String name(String name) {
        if (name.equalsIgnoreCase(CertsFolder.AUTHORITY)) throw wrong("name '" + name + "' (is that of the authority)");
        if (name.matches(NAME)) return name;
        throw wrong("name '" + name + "' (must be 1 to 64 letters, digits, '.', '_' or '-', and begin with a letter or"
                + " a digit)");
    }

    /// Some file systems ignore case.
    private void refuseTwins(List<Subject> subjects) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Subject each : subjects)
            if (!names.add(each.name())) throw wrong("name '" + each.name() + "' is used twice");
    }

    // ---- The other files, and the output ----

    private static void addClusterFiles(PrintWriter out, CertsFolder folder, List<Subject> subjects)
            throws IOException {
        List<Subject> added = subjects.stream()
                .filter(subject -> subject.purpose() == Subject.Purpose.NODE)
                .toList();
        if (added.isEmpty()) return;
        var files = new ClusterFiles(folder);
        if (CertsFolder.addSecret(folder.clusterSecret())) tell(out, folder.clusterSecret(), "the secret of the nodes");
        if (files.addUsers()) tell(out, files.users(), "users admin and app; see admin.password and app.password");
        for (Subject node : added) {
            if (files.addSettings(node.name())) tell(out, files.settings(node.name()), "settings of " + node.name());
        }
    }

    private static String about(Subject subject, X509Certificate made) {
        String holder = switch (subject.purpose()) {
            case NODE -> "node at " + String.join(", ", subject.hosts());
            case CLIENT -> "client";
        };
        return holder + "; until " + LocalDate.ofInstant(made.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    private static void tell(PrintWriter out, Path file, String what) {
        String name = file.toString();
        int width = name.length() - String.valueOf(file.getFileName()).length() + "cluster.secret".length();
        out.println(name + " ".repeat(Math.max(0, width - name.length())) + "  " + what);
    }

    private static void tellOfStart(PrintWriter out, CertsFolder folder) {
        var files = new ClusterFiles(folder);
        out.println("\nStart the cluster, and connect:");
        for (int i = 1; i <= USUAL_NODES.size(); i++) {
            String node = USUAL_NODES.get(i - 1);
            out.println("  " + CommandName.typed() + " start --config " + CertsFolder.word(files.settings(node))
                    + " --data data/" + node + " --tls-port 700" + i
                    + " --join 127.0.0.1:17001,127.0.0.1:17002,127.0.0.1:17003 &");
        }
        out.println("  REDISCLI_AUTH=$(cat " + CertsFolder.word(files.password("app"))
                + ") redis-cli -p 7001 --user app " + folder.clientOptions());
    }
}
