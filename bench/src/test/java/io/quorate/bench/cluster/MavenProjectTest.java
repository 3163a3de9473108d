package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MavenProjectTest {
    @TempDir
    Path checkout;

    @Test
    void aBuildGivesTheJars() throws Exception {
        Files.createDirectories(checkout.resolve("project"));
        String launcher = launcher("test \"$*\" = 'mvn -q -f project package' && cd \"${0%/*}\""
                + " && mkdir -p project/target/lib && touch project/target/lib/store-5.0.jar");
        MavenProject project = MavenProject.build(launcher, "project");
        assertThat(project.jar("store-")).isEqualTo(checkout.resolve("project/target/lib/store-5.0.jar"));
        assertThat(project.classPath()).isEqualTo(checkout.resolve("project/target/lib") + "/*");
        assertThatThrownBy(() -> project.jar("other-")).hasMessageStartingWith("no jar begins with other- in ");
    }

    @Test
    void aFailedBuildNamesTheCommandThatShowsTheReason() throws IOException {
        Files.createDirectories(checkout.resolve("project"));
        String launcher = launcher("exit 1");
        assertThatThrownBy(() -> MavenProject.build(launcher, "project"))
                .isInstanceOf(IOException.class)
                .hasMessage("project cannot be built; for the reason run ./quorate mvn -f project package");
    }

    @Test
    void aReleaseHasNoProjectsToBuild() throws IOException {
        String launcher = launcher("exit 1");
        assertThatThrownBy(() -> MavenProject.build(launcher, "project"))
                .isInstanceOf(IOException.class)
                .hasMessage("project must be built, which needs a checkout");
    }

    private String launcher(String script) throws IOException {
        Path launcher = Files.writeString(checkout.resolve("quorate"), "#!/bin/sh\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return launcher.toString();
    }
}
