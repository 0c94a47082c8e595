package io.millrace.junit;

import java.io.DataInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.NullMarked;

/**
 * The jar that test brokers run. It is embedded in the jar that contains this class, and is extracted once to the
 * user's cache.
 *
 * <p>The second broker started from it writes a CDS archive on exit, which cuts the startup time of later brokers by a
 * third. A run that starts only one broker, such as a build on a fresh machine, does not pay for the archive.
 * Immutable.
 */
@NullMarked
final class NodeJar {
    private static final String PACKED = "/META-INF/millrace/millrace.jar";
    private static final Duration KEPT_UNUSED = Duration.ofDays(30);
    private static final AtomicBoolean STARTED_BEFORE = new AtomicBoolean();

    private final Path jar;
    private final boolean isCached;

    private NodeJar(Path jar, boolean isCached) {
        this.jar = jar;
        this.isCached = isCached;
    }

    /**
     * Finds the jar in the cache or extracts it there. Falls back to the broker's directory if the cache is not
     * writable.
     */
    static NodeJar find(Path home) throws IOException {
        URL packed = NodeJar.class.getResource(PACKED);
        if (packed == null || !packed.getProtocol().equals("jar")) {
            throw new FileNotFoundException(
                    "the broker jar was not found on the class path; it is bundled in the millrace-junit jar");
        }
        Path cache;
        try {
            cache = Files.createDirectories(cache());
        } catch (IOException readOnly) {
            return new NodeJar(unpack(packed, home.resolve("millrace.jar")), false);
        }
        Path jar = cache.resolve("test-" + fingerprint(packed) + ".jar");
        if (Files.exists(jar)) {
            STARTED_BEFORE.set(true);
        } else {
            removeUnused(cache);
            Path part = Files.createTempFile(cache, "test-", ".part");
            Files.move(unpack(packed, part), jar, StandardCopyOption.ATOMIC_MOVE);
        }
        return new NodeJar(jar, true);
    }

    private static Path cache() {
        String named = System.getenv("XDG_CACHE_HOME");
        Path caches =
                named == null || named.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(named);
        return caches.resolve("millrace");
    }

    /** Returns the checksum from the enclosing jar's entry, which avoids reading the content. */
    private static String fingerprint(URL packed) throws IOException {
        var connection = (JarURLConnection) packed.openConnection();
        connection.setUseCaches(false);
        try (JarFile around = connection.getJarFile()) {
            JarEntry entry = around.getJarEntry(connection.getEntryName());
            return Long.toHexString(entry.getCrc()) + "-" + entry.getSize();
        }
    }

    private static Path unpack(URL packed, Path target) throws IOException {
        try (InputStream content = packed.openStream();
                FileOutputStream file = new FileOutputStream(target.toFile())) {
            content.transferTo(file);
            file.getFD().sync(); // Before the rename, after which later runs assume it is complete.
        }
        return target;
    }

    /** Removes the jars of other versions. A broker that still runs one keeps it open. */
    private static void removeUnused(Path cache) throws IOException {
        Instant limit = Instant.now().minus(KEPT_UNUSED);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(cache, "test-*")) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    Path path() {
        return jar;
    }

    /** Returns the JVM option that uses or writes the CDS archive. */
    Optional<String> archiveOption() {
        if (!isCached) {
            return Optional.empty();
        }
        Path archive = archive();
        if (isWhole(archive)) {
            return Optional.of("-XX:SharedArchiveFile=" + archive);
        }
        return STARTED_BEFORE.getAndSet(true) ? Optional.of("-XX:ArchiveClassesAtExit=" + archive) : Optional.empty();
    }

    void deleteArchive() throws IOException {
        Files.deleteIfExists(archive());
    }

    private Path archive() {
        String java = Runtime.version().toString().replaceAll("[^\\w.+-]", "_");
        return jar.resolveSibling(jar.getFileName() + "-" + java + ".jsa");
    }

    /** The JVM writes the archive header last. */
    private static boolean isWhole(Path archive) {
        try (DataInputStream content = new DataInputStream(Files.newInputStream(archive))) {
            return content.readInt() != 0;
        } catch (IOException none) {
            return false;
        }
    }
}
