package io.millrace.log.producer;

import io.millrace.common.file.PortableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The {@code .snapshot} file of producer states, named by the offset it was taken at. A {@link SpillFile} has the same format.
 *
 * <p>Layout: version 2, CRC32C 4 (of everything after it), count 4, then {@link ProducerEntries}. Files written here are sorted by
 * producer ID; those of Kafka and of older versions are not. A file is never changed in place.
 */
final class ProducerSnapshot {
    static final short VERSION = 1;
    static final int COUNT_AT = 6;
    static final int HEADER_BYTES = 10;
    static final int BLOCK_BYTES = 512 * ProducerEntries.ENTRY_BYTES;

    private static final String SUFFIX = ".snapshot";
    private static final int OFFSET_DIGITS = 20;

    /** The content of a file is not a valid snapshot. */
    static final class CorruptSnapshotException extends IOException {
        private static final long serialVersionUID = 1L;

        CorruptSnapshotException(String message) {
            super(message);
        }
    }

    private ProducerSnapshot() {}

    static Path file(Path directory, long offset) {
        String digits = Long.toString(offset);
        return directory.resolve("0".repeat(OFFSET_DIGITS - digits.length()) + digits + SUFFIX);
    }

    /** The offset that a file is named by; empty for files of other kinds. */
    static OptionalLong offsetOf(Path file) {
        String name = file.getFileName().toString();
        if (!name.endsWith(SUFFIX) || name.length() != OFFSET_DIGITS + SUFFIX.length()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(name, 0, OFFSET_DIGITS, 10));
        } catch (NumberFormatException otherName) {
            return OptionalLong.empty();
        }
    }

    /**
     * Replaces a file, without an fsync: the checksum detects a torn file, and an older snapshot plus the log hold the same.
     *
     * @param observer is shown each producer that is written
     * @return the size of the file
     */
    static long write(Path file, ProducerCursor producers, Consumer<ProducerEntries> observer) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        long sizeBytes = HEADER_BYTES;
        try (FileChannel channel = FileChannel.open(
                temporary,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
            for (ProducerEntries entries = producers.next(); entries != null; entries = producers.next()) {
                if (block.remaining() < entries.sizeBytes()) {
                    sizeBytes += write(channel, block, sizeBytes);
                }
                entries.copyTo(block);
                observer.accept(entries);
            }
            sizeBytes += write(channel, block, sizeBytes);
            writeHeader(temporary, channel, block, sizeBytes);
        } catch (IOException failed) {
            Files.deleteIfExists(temporary);
            throw failed;
        }
        PortableFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return sizeBytes;
    }

    /** Reads the entries back, because the checksum begins with their count, which is known last. */
    private static void writeHeader(Path file, FileChannel channel, ByteBuffer block, long sizeBytes)
            throws IOException {
        int count = Math.toIntExact((sizeBytes - HEADER_BYTES) / ProducerEntries.ENTRY_BYTES);
        CRC32C crc = new CRC32C();
        crc.update(block.clear().putInt(count).flip());
        for (long at = HEADER_BYTES; at < sizeBytes; at += BLOCK_BYTES) {
            crc.update(read(file, channel, block.clear().limit((int) Math.min(BLOCK_BYTES, sizeBytes - at)), at));
        }
        write(
                channel,
                block.clear().putShort(VERSION).putInt((int) crc.getValue()).putInt(count),
                0);
    }

    /** Writes and clears a buffer that was filled from its start; returns the number of bytes. */
    private static int write(FileChannel channel, ByteBuffer block, long position) throws IOException {
        int sizeBytes = block.flip().remaining();
        while (block.hasRemaining()) {
            channel.write(block, position + block.position());
        }
        block.clear();
        return sizeBytes;
    }

    /** Fills a buffer from its start to its limit and returns it flipped. */
    static ByteBuffer read(Path file, FileChannel channel, ByteBuffer target, long position) throws IOException {
        while (target.hasRemaining()) {
            if (channel.read(target, position + target.position()) < 0) {
                throw new CorruptSnapshotException(file + " ends before byte " + (position + target.limit()));
            }
        }
        return target.flip();
    }
}
