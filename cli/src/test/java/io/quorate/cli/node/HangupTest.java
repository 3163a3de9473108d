package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Subject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HangupTest {
    @Test
    void sighupReadsTheCertificateAgainAndTheNodeRunsOn(@TempDir Path folder) throws Exception {
        var authority = Authority.create("ours");
        var files = authority.issue(Subject.node("first", "localhost")).write(folder, "node");
        try (var node = Launched.start(
                folder.resolve("data"),
                List.of(),
                "--tls-port=0",
                "--tls-auth-clients=no",
                "--tls-cert-file=" + files.certificate(),
                "--tls-key-file=" + files.key())) {
            authority.issue(Subject.node("second", "localhost")).write(folder, "node");

            assertThat(new ProcessBuilder("sh", "-c", "kill -HUP " + node.pid())
                            .start()
                            .waitFor())
                    .isZero();

            assertThat(node.awaitLine(line -> line.contains("tls.reload")))
                    .contains("tls.reloaded certificate='CN=second'");
            assertThat(node.output()).doesNotContain("node.stopping");
        }
    }
}
