package io.millrace.log.file;

import io.millrace.common.Clock;
import io.millrace.common.concurrent.Pacer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renamed files and directories that are deleted after {@code file.delete.delay.ms}, or earlier if the disk is low
 * on space. Bounded by the number of files on disk.
 *
 * <p>Thread-safe because the queue is concurrent: owners add, and timers drain.
 */
public final class DeletionQueue {
    private static final Logger LOG = LoggerFactory.getLogger(DeletionQueue.class);

    /** Beyond this delay, deletion does not pause, because files may be arriving faster than they are deleted. */
    private static final long MAX_OVERDUE_MS = 3_000;

    private final PriorityBlockingQueue<Entry> entries =
            new PriorityBlockingQueue<>(16, Comparator.comparingLong(Entry::dueMs));
    private final Clock clock;
    private final Set<Path> deleting = ConcurrentHashMap.newKeySet();

    public DeletionQueue(Clock clock) {
        this.clock = clock;
    }

    /** Adds files that are marked for deletion. */
    public void add(Path path, long delayMs) {
        add(path, delayMs, DestructionReason.MARKED);
    }

    public void add(Path path, long delayMs, DestructionReason reason) {
        long nowMs = clock.monotonicMs();
        long dueMs = delayMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + delayMs;
        entries.add(new Entry(path, dueMs, reason));
    }

    /** Drops all entries under {@code directory}, because the directory itself is being deleted. */
    public void cancelUnder(Path directory) {
        entries.removeIf(entry -> entry.path().startsWith(directory));
    }

    /** Makes the matching entries due now, if they are marked for deletion. */
    public void expedite(Predicate<Path> matches) {
        long nowMs = clock.monotonicMs();
        List<Entry> early = new ArrayList<>();
        entries.removeIf(
                entry -> entry.isMarked() && entry.dueMs() > nowMs && matches.test(entry.path()) && early.add(entry));
        early.forEach(entry -> entries.add(new Entry(entry.path(), nowMs, entry.reason())));
    }

    /** Returns the files and directories that are marked for deletion or being deleted. */
    public Set<Path> pending() {
        Set<Path> paths = new HashSet<>();
        entries.stream().filter(Entry::isMarked).forEach(entry -> paths.add(entry.path()));
        paths.addAll(deleting);
        return paths;
    }

    /** Deletes the entries that are due. A failure is logged, and the file is left for the next startup. */
    public void drain(Function<Path, Pacer> pacers) {
        long nowMs = clock.monotonicMs();
        for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
            if (entry.dueMs() > nowMs) {
                entries.add(entry);
                return;
            }
            deleting.add(entry.path());
            try {
                boolean urgent = clock.monotonicMs() - entry.dueMs() > MAX_OVERDUE_MS;
                RecordDestruction.delete(
                        entry.path(), entry.reason(), urgent ? Pacer.NONE : pacers.apply(entry.path()));
            } catch (IOException failed) {
                LOG.warn(
                        "Cannot delete {}: {}. The deletion is retried at the next startup. Check the file permissions.",
                        entry.path(),
                        failed.toString());
            } finally {
                deleting.remove(entry.path());
            }
        }
    }

    private record Entry(Path path, long dueMs, DestructionReason reason) {
        /** Any other file may have the only copy of its records until it is due. */
        boolean isMarked() {
            return reason.equals(DestructionReason.MARKED);
        }
    }
}
