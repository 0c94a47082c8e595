package io.millrace.metadata.log;

import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The last entries of a metadata log, for brokers that have missed them. They are kept in the heap, so that they outlast
 * a compaction of the file, and as frames, so that their size is known. Owned by the {@link FileMetadataLog}.
 */
final class RetainedEntries {
    /** Also bounds a response, which consists of all entries after a position. */
    static final int MAX_BYTES = 4 << 20;

    /** The objects that hold a frame. */
    private static final int OVERHEAD_BYTES = 96;

    private final Deque<Retained> entries = new ArrayDeque<>();
    private EntryId last = EntryId.NONE;
    private long bytes;

    private static final class Retained {
        private final EntryId base;
        private final byte[] frame;

        Retained(EntryId base, byte[] frame) {
            this.base = base;
            this.frame = frame;
        }
    }

    /**
     * Adds an entry with its {@link MetadataLogFrame.Replicated} frame. If it does not follow the last one, the earlier
     * entries are dropped, so the retained ones are always consecutive.
     */
    void add(Entry entry, byte[] frame) {
        if (!entry.base().equals(last)) {
            clear();
        }
        last = entry.id();
        entries.addLast(new Retained(entry.base(), frame));
        bytes += frame.length + OVERHEAD_BYTES;
        while (bytes > MAX_BYTES) {
            bytes -= entries.removeFirst().frame.length + OVERHEAD_BYTES;
        }
    }

    void clear() {
        entries.clear();
        bytes = 0;
    }

    /** Returns all entries after this position, or none if the first of them is not retained. */
    List<Entry> after(EntryId position) throws IOException {
        List<Entry> found = new ArrayList<>();
        for (Retained retained : entries) {
            if (!found.isEmpty() || retained.base.equals(position)) {
                MetadataLogFrame frame =
                        MetadataLogFrame.decode(retained.frame, 0).orElseThrow().frame();
                found.add(((MetadataLogFrame.Replicated) frame).entry());
            }
        }
        return found;
    }
}
