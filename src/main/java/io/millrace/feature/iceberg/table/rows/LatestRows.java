package io.millrace.feature.iceberg.table.rows;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the last row of each key within a translation, for tables with one row per key. As in log compaction, keys are
 * scoped to their partition. Confined to the translation, and handed over with its result.
 */
public final class LatestRows {
    /** The key has had no row among these records. */
    public static final long NONE = -1;

    /** The key's row was deleted. */
    public static final long DELETED = -2;

    /** The number of keys held in memory for one commit, at 32 bytes each. */
    public static final int MAX_KEYS = 300_000;

    private final MessageDigest digest;
    private final ByteBuffer hash = ByteBuffer.allocate(32);
    private final KeyTable keys = new KeyTable();
    private final RowPositions obsolete = new RowPositions();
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
        return keys.findOrAdd(hash.getLong(), hash.getLong() | 1, NONE); // Never 0, which means no key.
    }

    /** Records a new row. A row without a key never replaces another one. */
    void addRow(int partition, @Nullable ByteBuffer key, int file, long addRow) {
        if (key == null) {
            block.add(0, 0);
            return;
        }
        int slot = slot(partition, key);
        replace(slot, RowPositions.of(file, addRow));
        block.add(keys.high(slot), keys.low(slot));
    }

    /** Records that the key has no row, because of a tombstone or a rejected record. */
    void markDeleted(int partition, @Nullable ByteBuffer key) {
        if (key != null) {
            int slot = slot(partition, key);
            replace(slot, keys.currentRow(slot) == NONE ? NONE : DELETED);
        }
    }

    private void replace(int slot, long place) {
        if (keys.currentRow(slot) >= 0) {
            obsolete.add(keys.currentRow(slot));
        }
        keys.setCurrentRow(slot, place);
    }

    /** Returns the {@link KeyBlock} of the file being finished. */
    ByteBuffer takeBlock() {
        return block.drain();
    }

    boolean isFull() {
        return keys.count() >= MAX_KEYS;
    }

    public KeyTable keys() {
        return keys;
    }

    /**
     * Returns the rows superseded by later records of the same translation. Files are identified by their index in its
     * result.
     */
    public RowPositions obsolete() {
        return obsolete;
    }
}
