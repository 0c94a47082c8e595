package io.millrace.feature.schedules.index;

import io.millrace.common.file.PagedSet;
import io.millrace.common.file.Pages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The batches of a partition's open transactions. The heap holds one entry per transaction, however many batches it
 * has. Not thread-safe. After an {@link IOException}, the only valid call is {@link #clear}.
 */
final class OpenTransactions {
    /** (producer ID, base offset) */
    private final PagedSet batches;

    private final Map<Long, Transaction> byProducer = new HashMap<>();

    private record Transaction(long firstOffset, boolean isDelivery) {}

    OpenTransactions(Pages pages) {
        batches = new PagedSet(pages, 2);
    }

    /** Adds a batch. The transaction {@code isDelivery} if the batch is a progress record. */
    void add(long producerId, long offset, boolean isDelivery) throws IOException {
        byProducer.putIfAbsent(producerId, new Transaction(offset, isDelivery));
        batches.add(producerId, offset);
    }

    boolean contains(long producerId) {
        return byProducer.containsKey(producerId);
    }

    boolean hasDeliveryOfOtherThan(long producerId) {
        return byProducer.entrySet().stream()
                .anyMatch(open -> open.getValue().isDelivery() && open.getKey() != producerId);
    }

    /** Returns the lowest offset at which an open transaction starts. */
    OptionalLong firstOffset() {
        return byProducer.values().stream().mapToLong(Transaction::firstOffset).min();
    }

    /** Returns the lowest offset at which another client's open transaction starts, or {@link Long#MAX_VALUE}. */
    long firstClientOffsetExcept(long producerId) {
        long first = Long.MAX_VALUE;
        for (Map.Entry<Long, Transaction> open : byProducer.entrySet()) {
            if (open.getKey() != producerId && !open.getValue().isDelivery()) {
                first = Math.min(first, open.getValue().firstOffset());
            }
        }
        return first;
    }

    /** Returns whether a producer's record at an offset belongs to its open transaction. */
    boolean contains(long producerId, long offset) {
        long[] first = batches.find(producerId);
        return first != null && first[1] <= offset;
    }

    /** Returns the offsets of at most {@code limit} batches. */
    List<Long> batchOffsets(int limit) {
        List<Long> offsets = new ArrayList<>();
        for (Iterator<long[]> all = batches.from(0, 0); all.hasNext() && offsets.size() < limit; ) {
            offsets.add(all.next()[1]);
        }
        return offsets;
    }

    /** Removes a transaction's first batch and returns its offset. If none is left, it removes the transaction. */
    OptionalLong removeFirst(long producerId) {
        long[] batch = batches.find(producerId);
        if (batch == null) {
            byProducer.remove(producerId);
            return OptionalLong.empty();
        }
        batches.remove(producerId, batch[1]);
        return OptionalLong.of(batch[1]);
    }

    void clear() {
        byProducer.clear();
        batches.clear();
    }
}
