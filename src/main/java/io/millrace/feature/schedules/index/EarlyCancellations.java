package io.millrace.feature.schedules.index;

import io.millrace.common.file.PagedSet;
import io.millrace.common.file.Pages;
import io.millrace.feature.schedules.index.PendingRecords.IdHash;
import java.io.IOException;
import java.util.List;

/**
 * The cancellations and replacements that may refer to a record of an open transaction, which is not indexed until it commits.
 * Not thread-safe. After an {@link IOException}, the only valid call is {@link #clear}.
 */
final class EarlyCancellations {
    /** (canceled offset, 0) */
    private final PagedSet offsets;
    /** (upper half of an ID's hash, lower half, the offset of the last record that canceled or replaced the ID) */
    private final PagedSet byId;
    /** (that offset, upper half, lower half) */
    private final PagedSet idByOffset;

    EarlyCancellations(Pages pages) {
        offsets = new PagedSet(pages, 2);
        byId = new PagedSet(pages, 3);
        idByOffset = new PagedSet(pages, 3);
    }

    boolean isEmpty() {
        return offsets.size() == 0 && byId.size() == 0;
    }

    void cancel(long offset) throws IOException {
        if (!isCanceled(offset)) {
            offsets.add(offset, 0);
        }
    }

    boolean isCanceled(long offset) {
        return offsets.find(offset) != null;
    }

    /** Cancels all records with an ID that precede an offset. */
    void cancelBefore(IdHash id, long offset) throws IOException {
        long known = canceledBefore(id);
        if (known >= offset) {
            return;
        }
        if (known >= 0) {
            remove(id, known);
        }
        byId.add(id.upper(), id.lower(), offset);
        idByOffset.add(offset, id.upper(), id.lower());
    }

    /** Returns the offset before which the records with an ID are canceled, or -1. */
    long canceledBefore(IdHash id) {
        long[] entry = byId.ceiling(id.upper(), id.lower());
        return entry != null && entry[0] == id.upper() && entry[1] == id.lower() ? entry[2] : -1;
    }

    /** Drops the entries that concern only records before an offset. */
    void dropBefore(long offset) {
        for (long[] first = offsets.ceiling(0, 0); first != null && first[0] < offset; first = offsets.ceiling(0, 0)) {
            offsets.remove(first[0], 0);
        }
        for (long[] first = idByOffset.ceiling(-1, 0);
                first != null && first[0] < offset;
                first = idByOffset.ceiling(-1, 0)) {
            remove(new IdHash(first[1], first[2]), first[0]);
        }
    }

    void clear() {
        List.of(offsets, byId, idByOffset).forEach(PagedSet::clear);
    }

    private void remove(IdHash id, long offset) {
        byId.remove(id.upper(), id.lower());
        idByOffset.remove(offset, id.upper());
    }
}
