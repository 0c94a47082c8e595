package io.millrace.common.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects that the disk of a log directory was unmounted while the broker runs. A mount point still exists afterwards, so
 * new files would go to the parent's disk, and be hidden when the original is mounted again.
 *
 * <p>Thread-safe because the map is concurrent.
 */
public final class Mounts {
    private static final String DEVICE = "unix:dev";

    private final Map<Path, Object> devices = new ConcurrentHashMap<>();

    /** Records the device of a directory. Does nothing on a platform without device numbers. */
    public void register(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            devices.put(key(directory), Files.getAttribute(directory, DEVICE));
        }
    }

    /**
     * Call before creating a file or directory directly in {@code directory}. A missing directory passes, because the
     * creation then fails by itself.
     *
     * @throws IOException if the directory is registered, and is now on another device
     */
    public void requireMounted(Path directory) throws IOException {
        if (isUnmounted(directory)) {
            throw new IOException("The disk of " + directory
                    + " was unmounted after the broker started. Mount it again, and restart the broker.");
        }
    }

    /** Returns whether the directory is registered, still exists, and is now on another device. */
    public boolean isUnmounted(Path directory) throws IOException {
        Object registered = devices.get(key(directory));
        return registered != null
                && Files.exists(directory)
                && !registered.equals(Files.getAttribute(directory, DEVICE));
    }

    private static Path key(Path directory) {
        return directory.toAbsolutePath().normalize();
    }
}
