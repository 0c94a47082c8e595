package io.millrace.partition.service;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.List;

/** Reads record batches from partitions, optionally waiting for more data. */
public interface FetchService {
    /**
     * Reads each partition, parking the request until {@code minBytes} are available, a partition changes, or the wait
     * times out.
     *
     * @return one outcome for each read, in the same order; the caller closes the slices
     */
    Future<List<Outcome<FetchedPartition>>> fetch(FetchCommand command);
}
