package io.millrace.feature.queues.request;

/**
 * The size limits and maximum wait of a share fetch. Immutable.
 *
 * @param minBytes the number of bytes to wait for, up to {@code maxWaitMs}
 * @param exact whether {@code maxRecords} is a strict limit that may split batches (KIP-1206)
 * @param batchSize the number of records after which a new acquired range starts
 */
public record ShareFetchParams(
        int maxWaitMs, int minBytes, int maxBytes, int maxRecords, int batchSize, boolean exact) {
    /** For requests that only acknowledge. */
    public static final ShareFetchParams NOTHING = new ShareFetchParams(0, 0, 0, 0, 1, false);

    /** Whether a sessionless request waits for records without acquiring them. */
    public boolean onlyWaits() {
        return maxWaitMs > 0 && maxRecords == 0;
    }

    public boolean any() {
        return maxBytes > 0 && maxRecords > 0;
    }
}
