package io.millrace.http.cluster;

import io.millrace.common.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The in-memory result of reading one partition. Immutable by convention: the buffer's position and contents are never
 * changed.
 *
 * @param batches complete batches; the first may start before the requested offset
 */
public record InMemoryFetchResult(
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        List<AbortedTransaction> aborted,
        ByteBuffer batches) {}
