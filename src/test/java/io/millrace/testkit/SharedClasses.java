package io.millrace.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * A CDS archive of the classes that a broker loads, used with {@code -Dmillrace.it.share=true}. The first test process that needs it
 * creates it, and the others wait for it. Classes that it lacks are not verified, which the unit tests and the tests of the packages do.
 * Thread-safe because a class is initialized once.
 */
final class SharedClasses {
    private static final String PREFIX = "integration-test-";
    private static final List<String> OPTIONS = Boolean.getBoolean("millrace.it.share") ? archived() : List.of();

    private SharedClasses() {}

    /** Options for the JVM that runs the jar. */
    static List<String> options() {
        return OPTIONS;
    }

    private static List<String> archived() {
        Path lock = FatJarNode.JAR.resolveSibling("integration-test.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // Released with the channel.
            Path archive = FatJarNode.JAR.resolveSibling(PREFIX + jarIdentity() + ".jsa");
            if (!Files.exists(archive) && !create(archive)) {
                return List.of();
            }
            List<String> options = new ArrayList<>(ChildProcess.NO_VERIFICATION);
            options.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
            return List.copyOf(options);
        } catch (IOException failure) {
            throw new AssertionError("cannot create a CDS archive for " + FatJarNode.JAR, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** The JVM compares only the jar's modification time and size, which can be equal for two builds. */
    private static String jarIdentity() throws IOException {
        CRC32 checksum = new CRC32();
        try (InputStream jar = new CheckedInputStream(Files.newInputStream(FatJarNode.JAR), checksum)) {
            jar.transferTo(OutputStream.nullOutputStream());
        }
        long modifiedMs = Files.getLastModifiedTime(FatJarNode.JAR).toMillis();
        return String.format(Locale.ROOT, "%x-%x-%s", checksum.getValue(), modifiedMs, Runtime.version());
    }

    private static boolean create(Path archive) throws IOException, InterruptedException {
        try (DirectoryStream<Path> outdated = Files.newDirectoryStream(archive.getParent(), PREFIX + "*.jsa")) {
            for (Path file : outdated) {
                Files.delete(file);
            }
        }
        List<String> command = new ArrayList<>(
                List.of("bin/share-classes", ChildProcess.java(), FatJarNode.JAR.toString(), archive.toString()));
        command.addAll(FatJarNode.JVM_OPTIONS);
        // Not the standard input, on which Maven sends commands to this process.
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        return builder.start().waitFor() == 0;
    }
}
