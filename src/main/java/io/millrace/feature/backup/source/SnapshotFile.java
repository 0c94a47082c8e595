package io.millrace.feature.backup.source;

import io.millrace.common.file.FileRanges;
import io.millrace.log.backup.RetainedSegment;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.UUID;

/** The content of a file as of a snapshot's instant. Confined to the backup lane. */
sealed interface SnapshotFile {
    long sizeBytes();

    /**
     * Fills the buffer.
     *
     * @throws NoSuchFileException if the content is gone, so that only a new snapshot can complete the backup
     */
    void read(ByteBuffer destination, long position) throws IOException;

    /** A small file that exists only in the snapshot. */
    record Generated(ByteBuffer content) implements SnapshotFile {
        String version() {
            byte[] bytes = new byte[content.remaining()];
            content.get(0, bytes);
            return UUID.nameUUIDFromBytes(bytes).toString();
        }

        @Override
        public long sizeBytes() {
            return content.remaining();
        }

        @Override
        public void read(ByteBuffer destination, long position) {
            destination.put(content.slice((int) position, destination.remaining()));
        }
    }

    /**
     * A file that is not part of an open log. Nothing keeps it from being deleted.
     *
     * @param writeOnce whether it is never changed except by appending, and its name is not reused
     */
    record Stored(Path path, long sizeBytes, String version, boolean writeOnce) implements SnapshotFile {
        static Stored of(Path path, boolean writeOnce) throws IOException {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            String version = writeOnce ? "once" : file.fileKey() + "@" + file.lastModifiedTime();
            return new Stored(path, file.size(), version.replace(" ", ""), writeOnce);
        }

        @Override
        public void read(ByteBuffer destination, long position) throws IOException {
            FileRanges.read(path, position, destination);
            if (!of(path, writeOnce).version.equals(version)) {
                throw new NoSuchFileException(path.toString());
            }
        }
    }

    /** A segment of an open log. */
    record Segment(HostedPartition partition, RetainedSegment segment) implements SnapshotFile {
        /** Returns whether only snapshots keep the file open and on disk. */
        boolean isHeld(HostedPartitions partitions) {
            return segment.isRetained() && (segment.isReplaced() || !partitions.contains(partition));
        }

        @Override
        public long sizeBytes() {
            return segment.sizeBytes();
        }

        @Override
        public void read(ByteBuffer destination, long position) throws IOException {
            segment.read(destination, position);
        }
    }
}
