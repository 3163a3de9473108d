package io.quorate.cli.cluster;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A file system for tests: ext4 in a file, which can be cut off as by a loss of power, or memory of a fixed size.
///
/// Mounting needs root. The file system is unmounted when this object is closed or when the JVM ends; leftovers of a
/// killed run are unmounted by the next run, which recognizes them by name.
public final class MountedDisk implements AutoCloseable {
    private static final String NAME = "quorate-test-disk-";

    // _IOR('X', 125, __u32), from include/uapi/linux/ext4.h (EXT4_IOC_SHUTDOWN), and its flag to cut without writing
    // the journal first. The same call as in `godown` of xfstests.
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587dL;
    private static final int EXT4_GOING_FLAGS_NOLOGFLUSH = 2;

    /// Waits until no loop device has the file `$1`. [SystemCommand] limits the time.
    private static final String AWAIT_RELEASE =
            "while held=$(losetup --associated \"$1\") || exit; [ -n \"$held\" ]; do sleep 0.1; done";

    private static final Set<Path> MOUNTED = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> MOUNTED.forEach(MountedDisk::unmountAtLast)));
    }

    private final Path parent;
    private final Path folder;
    private final List<String> mount;

    private MountedDisk(Path parent, List<String> mount) throws IOException {
        this.parent = parent;
        this.folder = Files.createDirectory(parent.resolve("mnt"));
        this.mount = new ArrayList<>(mount);
        this.mount.add(folder.toString());
    }

    /// Mounts a new ext4 file system in a file, through a loop device that ends with the mount.
    ///
    /// @throws NotPrivilegedException if that is not allowed here
    public static MountedDisk ext4(int megabytes) throws IOException {
        Path parent = newParent();
        Path image = parent.resolve("image");
        SystemCommand.run(List.of("truncate", "--size", megabytes + "M", image.toString()));
        SystemCommand.run(List.of("mkfs.ext4", "-q", "-F", image.toString()));
        var disk = new MountedDisk(parent, List.of("mount", "-t", "ext4", "-o", "loop,discard", image.toString()));
        disk.mountFirst();
        return disk;
    }

    /// Mounts a new file system in memory.
    ///
    /// @param options mount options after the size, such as `ro`
    /// @throws NotPrivilegedException if that is not allowed here
    public static MountedDisk memory(int megabytes, String... options) throws IOException {
        var all = new ArrayList<>(List.of("size=" + megabytes + "m"));
        all.addAll(List.of(options));
        var disk = new MountedDisk(
                newParent(), List.of("mount", "-t", "tmpfs", "-o", String.join(",", all), "quorate-test"));
        disk.mountFirst();
        return disk;
    }

    private static Path newParent() throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        unmountLeftovers();
        return Files.createTempDirectory(
                temporary, NAME + ProcessHandle.current().pid() + "-");
    }

    /// The mount point.
    public Path folder() {
        return folder;
    }

    /// Cuts the file system off: data that is not on the disk yet never gets there, and further writes fail.
    @SuppressWarnings("restricted") // there is no other way to call ioctl
    public void cut() throws IOException {
        Linker linker = Linker.nativeLinker();
        MethodHandle open = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("open"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
        MethodHandle ioctl = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("ioctl"),
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
                Linker.Option.firstVariadicArg(2));
        MethodHandle close = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("close"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try (var arena = Arena.ofConfined()) {
            MemorySegment flags = arena.allocateFrom(ValueLayout.JAVA_INT, EXT4_GOING_FLAGS_NOLOGFLUSH);
            int descriptor = (int) open.invokeExact(arena.allocateFrom(folder.toString()), 0);
            int result = (int) ioctl.invokeExact(descriptor, EXT4_IOC_SHUTDOWN, flags);
            int _ = (int) close.invokeExact(descriptor);
            if (result != 0) throw new IOException("EXT4_IOC_SHUTDOWN failed on " + folder);
        } catch (IOException | RuntimeException failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new AssertionError(impossible);
        }
    }

    /// Mounts the file system again after a cut, so that it recovers as after a loss of power. It must not be in use.
    public void powerUp() throws IOException {
        unmount();
        release();
        mount();
    }

    /// A process with mounts of its own, such as a container, may still have a copy of the mount. The next mount would
    /// then be the same broken file system. Deleting the mount point ends all copies. Only a process that is just
    /// exiting keeps its copy a moment longer, so this also waits for the loop device.
    private void release() throws IOException {
        Files.delete(folder);
        Files.createDirectory(folder);
        String image = parent.resolve("image").toString();
        SystemCommand.run(List.of("sh", "-c", AWAIT_RELEASE, "sh", image));
    }

    private void mountFirst() throws IOException {
        try {
            SystemCommand.runPrivileged(mount);
            MOUNTED.add(folder);
        } catch (IOException refused) {
            close();
            throw refused;
        }
    }

    private void mount() throws IOException {
        SystemCommand.run(mount);
        MOUNTED.add(folder);
    }

    private void unmount() throws IOException {
        SystemCommand.run(List.of("umount", folder.toString()));
        MOUNTED.remove(folder);
    }

    @Override
    public void close() throws IOException {
        if (MOUNTED.contains(folder)) unmount();
        Files.deleteIfExists(folder);
        Files.deleteIfExists(parent.resolve("image"));
        Files.deleteIfExists(parent);
    }

    /// Unmounts leftovers of runs that have ended.
    private static synchronized void unmountLeftovers() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/mounts"), StandardCharsets.UTF_8)) {
            String folder = line.split(" ", -1)[1];
            int name = folder.indexOf(NAME);
            if (name < 0) continue;
            String pid = folder.substring(name + NAME.length()).split("-", -1)[0];
            boolean isGone = ProcessHandle.of(Long.parseLong(pid)).isEmpty();
            if (isGone) SystemCommand.run(List.of("umount", "-l", folder));
        }
    }

    private static void unmountAtLast(Path folder) {
        try {
            SystemCommand.run(List.of("umount", "-l", folder.toString()));
        } catch (IOException failure) {
            // The JVM is ending; the next run tries again.
        }
    }
}
