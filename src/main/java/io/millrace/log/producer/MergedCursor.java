package io.millrace.log.producer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Merges states on the heap with spill files, in the order of producer IDs. The newest source that has a producer wins. */
final class MergedCursor implements ProducerCursor {
    private final List<Source> sources = new ArrayList<>();
    private final boolean keepsTombstones;

    private static final class Source {
        private final ProducerCursor cursor;
        private @Nullable ProducerEntries head;
        private long producerId;
        private boolean consumed = true;

        Source(ProducerCursor cursor) {
            this.cursor = cursor;
        }
    }

    /**
     * Opens the files.
     *
     * @param files newest first, and all older than {@code newest}
     * @param keepsTombstones needed while there are older files than these
     */
    MergedCursor(ProducerCursor newest, List<SpillFile> files, boolean keepsTombstones) throws IOException {
        this.keepsTombstones = keepsTombstones;
        sources.add(new Source(newest));
        try {
            for (SpillFile file : files) {
                sources.add(new Source(file.cursor()));
            }
        } catch (IOException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public @Nullable ProducerEntries next() throws IOException {
        ProducerEntries found = lowest();
        while (found != null && found.isTombstone() && !keepsTombstones) {
            found = lowest();
        }
        return found;
    }

    private @Nullable ProducerEntries lowest() throws IOException {
        Source lowest = null;
        for (int index = 0; index < sources.size(); index++) {
            Source source = sources.get(index);
            if (source.consumed) {
                ProducerEntries head = source.cursor.next();
                source.head = head;
                source.producerId = head == null ? 0 : head.producerId();
                source.consumed = false;
            }
            if (source.head != null && (lowest == null || source.producerId < lowest.producerId)) {
                lowest = source;
            }
        }
        if (lowest == null) {
            return null;
        }
        for (int index = 0; index < sources.size(); index++) {
            Source source = sources.get(index);
            source.consumed = source.head != null && source.producerId == lowest.producerId;
        }
        return lowest.head;
    }

    @Override
    public void close() throws IOException {
        for (Source source : sources) {
            source.cursor.close();
        }
    }
}
