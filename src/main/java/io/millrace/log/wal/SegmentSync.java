package io.millrace.log.wal;

import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes segments independent of the WAL. After a failed fsync, the kernel may drop the pages and report success for the next fsync. The
 * entries of such a segment are therefore written to it again. Thread-safe because it has no state of its own.
 */
final class SegmentSync {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSync.class);

    private record SegmentName(String partition, long baseOffset) {}

    private final WalWriter writer;

    SegmentSync(WalWriter writer) {
        this.writer = writer;
    }

    /** Returns once the entries that the targets had when it was called are durable in their segments. */
    void fsync(Collection<WalTarget> targets) throws IOException {
        ParallelFsync.forEach(targets, target -> target.writeBack(writer.generation()));

        List<WalTarget> failed =
                targets.stream().filter(WalTarget::hasFsyncFailed).toList();
        if (!failed.isEmpty()) {
            writer.runExclusively(() -> rewrite(failed));
        }
    }

    /** Runs under the writer's lock, so that no entry is revoked, and no segment truncated, in the meantime. */
    private void rewrite(List<WalTarget> failed) throws IOException {
        List<WalFile> files = writer.usedFiles();
        List<WalTarget> live =
                failed.stream().filter(writer.targetsIn(files)::contains).toList();
        Map<SegmentName, SegmentFile> segments = live.stream()
                .collect(Collectors.toMap(
                        target -> new SegmentName(target.partition().toString(), target.baseOffset()),
                        WalTarget::file,
                        (same, other) -> same));
        segments.values().removeIf(file -> !file.retain()); // Deleted or moved.
        try {
            Map<SegmentFile, Integer> failuresBefore =
                    segments.values().stream().collect(Collectors.toMap(file -> file, SegmentFile::fsyncFailures));
            new WalReader(files.stream().map(WalFile::path).toList()).forEach(append -> {
                SegmentFile file =
                        segments.get(new SegmentName(append.partition().toString(), append.baseOffset()));
                if (file != null) {
                    file.rewrite(append.batches(), append.position());
                }
            });
            for (SegmentFile file : segments.values()) {
                file.fsyncIfWritten();
                if (!failuresBefore.remove(file, file.fsyncFailures())) {
                    throw new IOException("fsyncs of " + file.path() + " are failing");
                }
                LOG.info("Rewrote records in {} from the write-ahead log after a failed fsync", file.path());
            }
        } finally {
            for (SegmentFile file : segments.values()) {
                file.release();
            }
        }
    }
}
