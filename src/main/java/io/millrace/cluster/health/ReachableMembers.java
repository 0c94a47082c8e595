package io.millrace.cluster.health;

import io.millrace.metadata.broker.Membership;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The membership without the brokers that are {@linkplain PeerReports#unreachable unreachable}. Heartbeats have a port of
 * their own, so a member may be unable to exchange any other message. Leaving it out makes that an ordinary network
 * partition: the majority fences the broker, and the broker finds itself in the minority.
 *
 * <p>Thread-safe because it publishes immutable sets. One context calls {@link #update}.
 */
public final class ReachableMembers implements Membership {
    private final Membership connected;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Set<Integer> unreachable = Set.of();
    private volatile Set<Integer> overdue = Set.of();

    public ReachableMembers(Membership connected) {
        this.connected = connected;
    }

    /** Returns the membership that heartbeats alone determine. */
    public Membership connected() {
        return connected;
    }

    /**
     * Publishes the result of the latest checks.
     *
     * @param nowOverdue the brokers that would be unreachable if failure detection had not backed off
     */
    public void update(Set<Integer> nowUnreachable, Set<Integer> nowOverdue) {
        overdue = Set.copyOf(nowOverdue);
        if (!unreachable.equals(nowUnreachable)) {
            unreachable = Set.copyOf(nowUnreachable);
            listeners.forEach(Runnable::run);
        }
    }

    @Override
    public Map<Integer, UUID> members() {
        Map<Integer, UUID> members = new LinkedHashMap<>(connected.members());
        members.keySet().removeAll(unreachable);
        return members;
    }

    @Override
    public Set<Integer> silent() {
        if (overdue.isEmpty()) {
            return connected.silent();
        }
        Set<Integer> silent = new HashSet<>(overdue);
        silent.addAll(connected.silent());
        return silent;
    }

    @Override
    public Set<Integer> suspected() {
        return connected.suspected();
    }

    @Override
    public Map<Integer, Integer> supportedLevels() {
        return connected.supportedLevels();
    }

    @Override
    public Set<Integer> stopped() {
        return connected.stopped();
    }

    @Override
    public long failureTimeoutMs() {
        return connected.failureTimeoutMs();
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
        connected.onChange(listener);
    }
}
