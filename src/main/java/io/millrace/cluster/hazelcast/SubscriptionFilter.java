package io.millrace.cluster.hazelcast;

import io.millrace.common.BusAddress;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Filters the cluster's subscription map for the event bus, which caches each lookup until it is notified of a change.
 *
 * <p>A departing broker's subscriptions are removed by the members that see it leave. A process killed during a network
 * partition can stay in the map permanently, and would receive every other message meant for its replacement, so
 * subscriptions of non-members are ignored. There is also no notification for entries that were lost with their owners
 * or that arrived in a split-brain merge, so the event bus could send to a dead process forever. Its cache is
 * invalidated whenever that may have happened.
 *
 * <p>The map also loses valid entries. A member that considered a broker dead may remove its entries minutes after it
 * has rejoined, and the broker cannot restore them while the map is unresponsive. A process that once subscribed to an
 * address of its own broker is therefore treated as subscribed for as long as it is a member.
 *
 * <p>Thread-safe because its collections are concurrent. Bounded by the addresses that this broker sends to, plus the
 * per-broker addresses.
 */
final class SubscriptionFilter implements RegistrationListener {
    private final RegistrationListener eventBus;
    private final Supplier<? extends Collection<String>> members;

    /** The addresses that the event bus may have cached. */
    private final Set<String> cachedAddresses = ConcurrentHashMap.newKeySet();

    /** The last known subscribers of each per-broker address. */
    private final Map<String, List<RegistrationInfo>> lastSubscribers = new ConcurrentHashMap<>();

    SubscriptionFilter(RegistrationListener eventBus, Supplier<? extends Collection<String>> members) {
        this.eventBus = eventBus;
        this.members = members;
    }

    /** Records that the event bus is looking up an address and will cache the result. */
    void recordLookup(String address) {
        cachedAddresses.add(address);
    }

    /** Returns the effective subscribers of an address, given its entries in the map. */
    List<RegistrationInfo> subscribersOf(String address, List<RegistrationInfo> listed) {
        List<RegistrationInfo> hearers = ofMembers(listed);
        if (hearers.isEmpty()) {
            return ofMembers(lastSubscribers.getOrDefault(address, List.of()));
        }
        if (BusAddress.nodeOf(address).isPresent()) {
            lastSubscribers.put(address, hearers);
        }
        return hearers;
    }

    private List<RegistrationInfo> ofMembers(List<RegistrationInfo> registrations) {
        Set<String> here = Set.copyOf(members.get());
        return registrations.stream()
                .filter(registration -> here.contains(registration.nodeId()))
                .toList();
    }

    @Override
    public void registrationsUpdated(RegistrationUpdateEvent event) {
        eventBus.registrationsUpdated(
                new RegistrationUpdateEvent(event.address(), subscribersOf(event.address(), event.registrations())));
    }

    /** Invalidates all cached lookups, which may have become stale without a notification. */
    @Override
    public void registrationsLost() {
        Set.copyOf(cachedAddresses).forEach(this::invalidate);
        eventBus.registrationsLost();
    }

    /** Invalidates the cached lookups for the addresses of the given brokers. */
    void invalidateBrokers(IntPredicate nodes) {
        Set.copyOf(cachedAddresses).stream()
                .filter(address -> BusAddress.nodeOf(address).stream().anyMatch(nodes))
                .forEach(this::invalidate);
    }

    /** Invalidates the cached lookup for one address. */
    void invalidate(String address) {
        cachedAddresses.remove(address); // Before the eviction, so that a later lookup records it again.
        eventBus.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return eventBus.wantsUpdatesFor(address);
    }
}
