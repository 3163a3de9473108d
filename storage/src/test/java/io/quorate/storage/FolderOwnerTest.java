package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Skips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderOwnerTest {
    private static final int SERVICE = 12_345;

    @TempDir
    private Path folder;

    @Tag("slow")
    @Test
    void whatRootMakesBelongsToWhomTheFolderAboveBelongs() throws IOException {
        Skips.unless(Files.getAttribute(folder, "unix:uid").equals(0), "root, to give files away");
        Files.setAttribute(folder, "unix:uid", SERVICE);
        Path target = folder.resolve("lib/data");
        FolderOwner owner = FolderOwner.of(target);
        Files.createDirectories(target);
        Path file = Files.createFile(target.resolve("FORMAT"));
        owner.take();
        for (Path each : new Path[] {folder.resolve("lib"), target, file}) {
            assertThat(Files.getAttribute(each, "unix:uid")).as(each.toString()).isEqualTo(SERVICE);
        }
    }

    @Test
    void whatThisUserMakesAtHomeStaysAsItIs() throws IOException {
        FolderOwner owner = FolderOwner.of(folder);
        Files.createFile(folder.resolve("FORMAT"));
        owner.take();
        assertThat(owner.made()).isEqualTo(folder);
        assertThat(Files.getOwner(folder.resolve("FORMAT"))).isEqualTo(Files.getOwner(folder));
    }
}
