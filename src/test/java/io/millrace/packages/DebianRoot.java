package io.millrace.packages;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ExitCleanup;
import io.millrace.testkit.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A root folder that looks like this machine's and keeps what is changed in it to itself, to install packages in. Needs the rights of
 * root and the kernel's overlay file system. Owned by one test thread.
 */
final class DebianRoot implements AutoCloseable {
    /** An installation creates the CDS archive, and gives up after five minutes. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private final Path root;
    private final Path changes;

    private DebianRoot(Path root, Path changes) {
        this.root = root;
        this.changes = changes;
    }

    static DebianRoot mount(Path home) throws IOException, InterruptedException {
        Path changes = Files.createDirectory(home.resolve("changes"));
        Path work = Files.createDirectory(home.resolve("work"));
        Path root = Files.createDirectory(home.resolve("root"));
        DebianRoot mounted = new DebianRoot(root, changes);
        ExitCleanup.register(mounted);
        // Without "volatile", unmounting waits until the whole underlying file system is synced.
        program(
                "mount",
                "-t",
                "overlay",
                "millrace",
                "-o",
                "volatile,lowerdir=/,upperdir=" + changes + ",workdir=" + work,
                root + "");
        program("mount", "--bind", "/proc", root.resolve("proc").toString());
        program("mount", "--bind", "/dev", root.resolve("dev").toString());
        return mounted;
    }

    /** A folder in here, as the machine outside sees it. */
    Path path(String path) {
        return root.resolve(path.substring(1));
    }

    /** The files and directories with a matching name that were added or changed in /etc, /usr and /var, one per line. */
    String findChanged(String glob) throws IOException, InterruptedException {
        return program("find", changes + "/etc", changes + "/usr", changes + "/var", "-name", glob);
    }

    /** The command that runs another one in here, as a user. */
    List<String> as(String user, String... command) {
        List<String> all = new ArrayList<>(List.of("chroot", "--userspec=" + user + ":" + user, root.toString()));
        all.addAll(List.of(command));
        return all;
    }

    /** Runs a command in here as root and returns all that it said. */
    String run(String... command) throws IOException, InterruptedException {
        return program(as("root", command).toArray(String[]::new));
    }

    private static String program(String... command) throws IOException, InterruptedException {
        try (ChildProcess program = ChildProcess.start(String.join(" ", command), List.of(command))) {
            if (program.awaitExit(PATIENCE) != 0) {
                throw new AssertionError("failed; mounting takes the rights of root\n" + program.story());
            }
            return program.stdout() + program.stderr();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Mounts.detach(root);
            ExitCleanup.unregister(this);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
