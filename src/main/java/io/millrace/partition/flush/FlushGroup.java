package io.millrace.partition.flush;

import io.millrace.log.FlushTicket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The logs that one group commit makes durable, up to their ends at the time the group was formed.
 *
 * <p>Formed and finished on the owner's context. In between, {@link #fsyncRemaining} may run on several threads. Each
 * ticket is claimed by one of them, and the owner reads the failures only after all have returned.
 */
final class FlushGroup<M extends FlushMember> {
    private final long startNanos;
    private final long sizeBytes;
    private final List<M> members;
    private final FlushTicket[] tickets;
    private final boolean[] synced;
    private final @Nullable Exception[] failures;
    private final AtomicInteger next = new AtomicInteger();

    /** Takes a ticket from each member, skipping those that cannot provide one. */
    FlushGroup(List<M> due, long nowNanos) {
        startNanos = nowNanos;
        List<M> taking = new ArrayList<>(due.size());
        List<FlushTicket> taken = new ArrayList<>(due.size());
        long bytes = 0;
        for (M member : due) {
            bytes += member.flushState().unflushedBytes();
            member.beginFlush().ifPresent(ticket -> {
                taking.add(member);
                taken.add(ticket);
            });
        }
        sizeBytes = bytes;
        members = List.copyOf(taking);
        tickets = taken.toArray(FlushTicket[]::new);
        synced = new boolean[tickets.length];
        failures = new Exception[tickets.length];
    }

    long startNanos() {
        return startNanos;
    }

    /** Returns the record bytes appended since each member's last flush. */
    long sizeBytes() {
        return sizeBytes;
    }

    int count() {
        return tickets.length;
    }

    /** Returns whether a request is waiting for one of the logs. Runs on the owner's context. */
    boolean awaited() {
        for (M member : members) {
            if (member.flushAwaited()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one of the logs has replicas on other brokers. Runs on the owner's context. */
    boolean replicated() {
        for (M member : members) {
            if (member.isReplicated()) {
                return true;
            }
        }
        return false;
    }

    List<M> members() {
        return members;
    }

    /** Fsyncs tickets until all are claimed. Blocks on disk I/O. A failure of one does not stop the others. */
    void fsyncRemaining() {
        for (int i = next.getAndIncrement(); i < tickets.length; i = next.getAndIncrement()) {
            try {
                tickets[i].fsync();
                synced[i] = true;
            } catch (Exception failure) {
                failures[i] = failure;
            }
        }
    }

    /** Reports the result of each ticket to its partition. Runs on the owner's context. */
    void finish(long nowNanos) {
        for (int i = 0; i < tickets.length; i++) {
            members.get(i).onFlushed(tickets[i], failureOf(i), nowNanos);
        }
    }

    /** A ticket that no thread ran, because the pool rejected the task, also counts as failed. */
    private @Nullable Exception failureOf(int index) {
        if (synced[index]) {
            return null;
        }
        Exception failure = failures[index];
        return failure == null ? new IOException("the flush ended before it reached this log") : failure;
    }
}
