package io.millrace.log.record;

import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * Loads the native libraries of Snappy and Zstandard, which are extracted to a directory that must allow execution. The
 * other codecs work without one. Thread-safe.
 */
public final class NativeCodecs {
    private static final Logger LOG = LoggerFactory.getLogger(NativeCodecs.class);
    private static final long REQUIRED_BYTES = 2 << 20;
    private static final String PREFIX = "millrace-native-";
    private static final List<String> DIRECTORY_PROPERTIES = List.of("org.xerial.snappy.tempdir", "ZstdTempFolder");
    private static final Map<Compression, Optional<String>> LOAD_ERRORS = new ConcurrentHashMap<>();

    private NativeCodecs() {}

    /**
     * If the temporary directory is full, read-only or mounted {@code noexec}, loads the libraries now from the first usable
     * fallback, or logs why they cannot be loaded. Otherwise each is loaded on first use.
     */
    public static void prepare(List<Path> fallbacks) throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        if (isUsable(temporary)) {
            return;
        }
        Optional<Path> usable = firstUsable(fallbacks);
        if (usable.isPresent()) {
            LOG.info(
                    "Cannot load native libraries from {}. Loading the compression codecs from {}",
                    temporary,
                    usable.get());
            synchronized (NativeCodecs.class) { // Embedded brokers share the system properties.
                loadFrom(Files.createTempDirectory(usable.get(), PREFIX));
            }
        } else {
            loadAll();
        }
    }

    /** A directory that does not exist yet is represented by the one in which it will be created. */
    private static Optional<Path> firstUsable(List<Path> directories) {
        return directories.stream()
                .map(NativeCodecs::nearestExisting)
                .filter(NativeCodecs::isUsable)
                .findFirst();
    }

    private static Path nearestExisting(Path directory) {
        Path parent = directory.toAbsolutePath().getParent();
        return parent == null || Files.exists(directory) ? directory : nearestExisting(parent);
    }

    private static boolean isUsable(Path directory) {
        return directory.toFile().getUsableSpace() >= REQUIRED_BYTES && allowsExecution(directory);
    }

    private static boolean allowsExecution(Path directory) {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return true;
        }
        try {
            Path probe = Files.createTempFile(
                    directory,
                    PREFIX,
                    null,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            boolean executable = Files.isExecutable(probe);
            Files.delete(probe);
            return executable;
        } catch (IOException unwritable) {
            LOG.debug("Cannot write to {}", directory, unwritable);
            return false;
        }
    }

    /** A loaded library no longer needs its file, so the directory is deleted afterwards. */
    private static void loadFrom(Path directory) throws IOException {
        List<String> unset = DIRECTORY_PROPERTIES.stream()
                .filter(name -> System.getProperty(name) == null)
                .toList();
        unset.forEach(
                name -> System.setProperty(name, directory.toAbsolutePath().toString()));
        loadAll();
        unset.forEach(System::clearProperty);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException inUse) {
            LOG.warn("Cannot delete {}: {}. Delete it after the broker has stopped.", directory, inUse.toString());
        }
    }

    private static void loadAll() {
        for (Compression codec : Compression.values()) {
            LOAD_ERRORS.computeIfAbsent(codec, NativeCodecs::load);
        }
    }

    /** Returns why a codec cannot be used in this process; normally empty. */
    public static Optional<String> loadError(Compression codec) {
        Optional<String> known = LOAD_ERRORS.get(codec);
        return known != null ? known : LOAD_ERRORS.computeIfAbsent(codec, NativeCodecs::load);
    }

    private static Optional<String> load(Compression codec) {
        try {
            if (codec == Compression.SNAPPY) {
                // Otherwise the library falls back to a second implementation, which no test here covers.
                System.getProperties().putIfAbsent("org.xerial.snappy.purejava", "false");
                Snappy.maxCompressedLength(0);
            } else if (codec == Compression.ZSTD) {
                Native.load();
            }
            return Optional.empty();
        } catch (LinkageError | SnappyError failed) {
            String message = "Cannot load the native library for " + codec
                    + ", so batches that need this codec are rejected. Restart with -Djava.io.tmpdir set to a writable directory that is not mounted noexec.";
            LOG.error("{} Cause: {}", message, failed.toString());
            return Optional.of(message);
        }
    }
}
