package io.millrace.partition.flush;

import io.millrace.log.FlushTicket;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A partition as a participant in its owner's group commits. Owned by the partition's context. */
public interface FlushMember {
    FlushState flushState();

    /** Returns whether the partition is about to move to another owner, which will flush it. */
    boolean isMoving();

    /** Returns whether the partition has replicas on other brokers. */
    boolean isReplicated();

    /** Returns whether a request is waiting for unflushed data. */
    boolean flushAwaited();

    /** Starts a flush of everything appended, or returns empty if it cannot. */
    Optional<FlushTicket> beginFlush();

    /** Ends the flush. {@code failure} is null if it succeeded. */
    void onFlushed(FlushTicket ticket, @Nullable Exception failure, long nowNanos);
}
