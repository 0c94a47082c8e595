package io.millrace.table.rows;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Which row each key has last among the records of a translation, for tables with one row a key. Keys of different partitions are different
 * ones, as for compaction. Confined to the translation, and handed over with its result.
 */
public final class LatestRows {
    /** The key has no row, and had none before among these records. */
    public static final long NONE = -1;

    /** The key has no row any more. */
    public static final long GONE = -2;

    /** So many keys are held in memory for one commit, at 32 bytes. */
    public static final int ENOUGH_KEYS = 300_000;

    private final MessageDigest digest;
    private final ByteBuffer hash = ByteBuffer.allocate(32);
    private final KeyTable keys = new KeyTable();
    private final Places obsolete = new Places();
    private final KeyBlock block = new KeyBlock();

    LatestRows() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("SHA-256 is not available", impossible);
        }
    }

    private int slot(int partition, ByteBuffer key) {
        digest.update(hash.clear().putInt(partition).flip());
        digest.update(key.duplicate());
        hash.clear().put(digest.digest()).flip();
        return keys.findOrAdd(hash.getLong(), hash.getLong() | 1, NONE); // Never 0, which stands for no key.
    }

    /** A record has become a row; without a key it stays for itself. */
    void row(int partition, @Nullable ByteBuffer key, int file, long row) {
        if (key == null) {
            block.add(0, 0);
            return;
        }
        int slot = slot(partition, key);
        replace(slot, Places.of(file, row));
        block.add(keys.high(slot), keys.low(slot));
    }

    /** A record says that its key has no row, or no one that fits the table. */
    void gone(int partition, @Nullable ByteBuffer key) {
        if (key != null) {
            int slot = slot(partition, key);
            replace(slot, keys.own(slot) == NONE ? NONE : GONE);
        }
    }

    private void replace(int slot, long place) {
        if (keys.own(slot) >= 0) {
            obsolete.add(keys.own(slot));
        }
        keys.setOwn(slot, place);
    }

    /** The list of keys for the file that ends. */
    ByteBuffer takeBlock() {
        return block.take();
    }

    boolean isFull() {
        return keys.count() >= ENOUGH_KEYS;
    }

    public KeyTable keys() {
        return keys;
    }

    /** Rows that later records of the same translation have replaced; files by their places in its result. */
    public Places obsolete() {
        return obsolete;
    }
}
