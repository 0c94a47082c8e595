package io.millrace.service.hosted;

import io.vertx.core.Future;

/** The deadline of one poll. Confined to the poll. */
public interface Deadline {
    /** Ends the poll early because its client is no longer waiting. */
    void expire();

    long remainingMs();

    /** Returns the maximum wait of one fetch, which is bounded so that revoked partitions are noticed. */
    long fetchWaitMs();

    /** Waits briefly. Fails if the broker shuts down in the meantime. */
    Future<Void> pause();
}
