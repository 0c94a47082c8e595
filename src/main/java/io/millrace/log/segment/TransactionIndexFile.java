package io.millrace.log.segment;

import io.millrace.common.AbortedTransaction;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads the entries of a {@link TransactionIndex} from its file, a block at a time. Confined to one search. */
final class TransactionIndexFile implements AutoCloseable {
    static final int ENTRY_BYTES = 34;
    static final short VERSION = 0;

    private static final int BLOCK_ENTRIES = 120;

    private final Path path;
    private final FileChannel channel;
    private final ByteBuffer block =
            ByteBuffer.allocate(BLOCK_ENTRIES * ENTRY_BYTES).limit(0);
    private int blockStart;

    TransactionIndexFile(Path path) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(path, StandardOpenOption.READ);
    }

    /** The number of whole entries. */
    int count() throws IOException {
        return Math.toIntExact(channel.size() / ENTRY_BYTES);
    }

    AbortedTransaction at(int index) throws IOException {
        if (index < blockStart || index >= blockStart + block.limit() / ENTRY_BYTES) {
            readBlock(index);
        }
        block.position((index - blockStart) * ENTRY_BYTES + Short.BYTES);
        return decode(block);
    }

    private void readBlock(int index) throws IOException {
        blockStart = index;
        block.clear();
        int read = 0;
        while (read >= 0 && block.hasRemaining()) {
            read = channel.read(block, (long) index * ENTRY_BYTES + block.position());
        }
        if (block.flip().limit() < ENTRY_BYTES) {
            throw new EOFException(path + " ends before entry " + index);
        }
    }

    /** Reads the fields after the version. */
    static AbortedTransaction decode(ByteBuffer bytes) {
        return new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    static void encode(AbortedTransaction entry, ByteBuffer target) {
        target.putShort(VERSION)
                .putLong(entry.producerId())
                .putLong(entry.firstOffset())
                .putLong(entry.lastOffset())
                .putLong(entry.lastStableOffset());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
