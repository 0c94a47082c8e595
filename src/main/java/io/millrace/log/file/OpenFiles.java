package io.millrace.log.file;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many {@link CachedFile}s of a broker are open, by closing those that were not used recently (second-chance eviction).
 *
 * <p>Two kinds of files cannot be closed: those with writes that are not fsynced, and those that a socket is sending from. Each kind
 * has a share of the limit, so there is always a file that a reader can close without waiting for the disk.
 *
 * <p>Thread-safe. The lock of a file may be held while the lock of this object is taken, never the reverse.
 */
public final class OpenFiles {
    /** For index, snapshot and checkpoint files, which a thread opens for one operation. */
    private static final int TRANSIENT_FILES = 48;

    private static final int MIN_OPEN_FILES = 16;

    private final FileOpener opener;
    private final int maxOpen;
    private final Set<CachedFile> open = new LinkedHashSet<>();
    private final Set<CachedFile> unsynced = new LinkedHashSet<>();
    private final Set<CachedFile> held = new LinkedHashSet<>();

    public OpenFiles(FileOpener opener, int maxOpen) {
        this.opener = opener;
        this.maxOpen = maxOpen;
    }

    /** Uses at most half of the process's file descriptors. The other half is for connections. */
    public static OpenFiles withinProcessLimit(FileOpener opener) {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        return limit <= 0
                ? unlimited(opener)
                : new OpenFiles(opener, (int)
                        Math.max(MIN_OPEN_FILES, Math.min(limit, Integer.MAX_VALUE) / 2 - TRANSIENT_FILES));
    }

    /** For files whose number the caller limits. */
    public static OpenFiles unlimited(FileOpener opener) {
        return new OpenFiles(opener, Integer.MAX_VALUE);
    }

    public FileOpener opener() {
        return opener;
    }

    public int openCount() {
        return sizeOf(open);
    }

    /** Whether writers will soon have to fsync other files. A flush should then fsync its file, so that it can be closed. */
    public boolean isNearUnsyncedLimit() {
        return sizeOf(unsynced) > maxOpen / 2;
    }

    /** Whether one more file may stay open for as long as a socket sends from it. */
    boolean mayHold() {
        return sizeOf(held) < maxOpen / 4;
    }

    void setOpen(CachedFile file, boolean value) {
        update(open, file, value);
    }

    void setUnsynced(CachedFile file, boolean value) {
        update(unsynced, file, value);
    }

    void setHeld(CachedFile file, boolean value) {
        update(held, file, value);
    }

    /** Closes files until the limit holds. Never waits for an fsync, so an event loop may call it. */
    void closeExcess() {
        closeDownTo(maxOpen);
    }

    /** The process is out of descriptors, because something else uses more than its half. */
    void closeSome() {
        closeDownTo(openCount() - MIN_OPEN_FILES);
    }

    private void closeDownTo(int count) {
        // Two passes: the first may only clear the marks of recent use.
        for (long steps = 2L * openCount(); steps > 0; steps--) {
            CachedFile candidate = nextIfAbove(open, count);
            if (candidate == null) {
                return;
            }
            candidate.closeIfIdle();
        }
    }

    /** Fsyncs the file that has waited longest if too many have unsynced writes. This is backpressure on the calling writer. */
    void syncExcess() {
        CachedFile oldest = nextIfAbove(unsynced, (int) (maxOpen * 5L / 8));
        if (oldest != null) {
            oldest.syncEarly();
        }
    }

    /** Moves the first file to the end and returns it, if there are more than {@code count}. */
    private @Nullable CachedFile nextIfAbove(Set<CachedFile> files, int count) {
        synchronized (this) {
            if (files.size() <= Math.max(count, 0)) {
                return null;
            }
            Iterator<CachedFile> order = files.iterator();
            CachedFile first = order.next();
            order.remove();
            files.add(first);
            return first;
        }
    }

    private void update(Set<CachedFile> files, CachedFile file, boolean member) {
        synchronized (this) {
            if (member) {
                files.add(file);
            } else {
                files.remove(file);
            }
        }
    }

    private int sizeOf(Set<CachedFile> files) {
        synchronized (this) {
            return files.size();
        }
    }
}
