package io.millrace.cluster.health;

import io.millrace.metadata.BrokerRegistration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The other brokers that are expected to answer health checks. Immutable.
 *
 * <p>A restarted broker joins the quorum first, and registers only after it has recovered its logs. Until then, it has the
 * registration of its previous process and answers no check. It must still count toward the majority, so it is not checked.
 *
 * @param fenced the fenced brokers that are running
 */
public record CheckedBrokers(Set<Integer> active, Set<Integer> fenced) {
    /** Selects them from the registered brokers, given the incarnations of the members. */
    public static CheckedBrokers of(int nodeId, Collection<BrokerRegistration> brokers, Map<Integer, UUID> members) {
        Set<Integer> active = new HashSet<>();
        Set<Integer> fenced = new HashSet<>();
        for (BrokerRegistration broker : brokers) {
            UUID running = members.get(broker.nodeId());
            boolean restarted = running != null && !running.equals(broker.incarnation());
            if (broker.nodeId() == nodeId || restarted) {
                continue;
            }
            if (broker.active()) {
                active.add(broker.nodeId());
            } else if (running != null && broker.state() == BrokerRegistration.State.FENCED) {
                fenced.add(broker.nodeId());
            }
        }
        return new CheckedBrokers(Set.copyOf(active), Set.copyOf(fenced));
    }
}
