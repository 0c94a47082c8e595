package io.millrace.metadata.broker;

import io.millrace.metadata.ChangeKind;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Port to cluster membership: the brokers that this one is connected to. It is only a hint: it may lag, and in a
 * network partition each side sees the other as down. All implementations are thread-safe.
 */
public interface Membership {
    /** Returns the incarnations of the live brokers by node ID, oldest member first, including this broker. */
    Map<Integer, UUID> members();

    /** Returns the number of the highest {@link ChangeKind} that each member supports. */
    Map<Integer, Integer> supportedLevels();

    /**
     * Returns the brokers that have left and whose hosts refuse connections. A firewall can do the same, so no guarantee
     * may depend on this. Blocks for seconds.
     */
    Set<Integer> stopped();

    /** Returns how long a member may currently be silent before it is dropped; 0 if silence drops no member. */
    default long failureTimeoutMs() {
        return 0;
    }

    /**
     * Returns the members that have been silent for the normal timeout, but are kept because failure detection has
     * backed off. Normally empty, and cheap enough to call for every request.
     */
    default Set<Integer> silent() {
        return Set.of();
    }

    /** Returns the members whose heartbeats no longer arrive here, and which stay because the oldest member receives them. */
    default Set<Integer> suspected() {
        return Set.of();
    }

    /** Returns the former members that this broker keeps reaching, and that have not rejoined. */
    default Set<Integer> excluded() {
        return Set.of();
    }

    /** Records the brokers that currently do not answer this one's health checks, and so do not prove that its network works. */
    default void onUnanswered(Set<Integer> nodeIds) {}

    /** Registers a listener that is called after every membership change. It runs on any thread and must not block. */
    void onChange(Runnable listener);
}
