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
 * Stands between the cluster's table of who hears an address and the event bus, which remembers what it read there until it is told of a
 * change.
 *
 * <p>A node that leaves is taken from the table by those that see it go. A process that was killed while they were apart may stay in it for
 * good, and would get every second message for the one that took its place: so only members count. And nobody tells of entries that were lost
 * with the nodes that kept them, or that came with another half of the cluster: the event bus would send to a dead process for ever. So it
 * is made to read again whenever that may be so.
 *
 * <p>The table also loses what is true: whoever took a node for dead removes its entries, perhaps minutes after it is back, and it cannot say
 * them again while the table is silent. So a process that has heard an address of its own node hears it for as long as it is a member.
 *
 * <p>Thread-safe because its collections are concurrent. Bounded by the addresses that this node sends to, and those of nodes.
 */
final class MembersOnly implements RegistrationListener {
    private final RegistrationListener eventBus;
    private final Supplier<? extends Collection<String>> members;

    /** What the event bus may remember. */
    private final Set<String> read = ConcurrentHashMap.newKeySet();

    /** Who was last known to hear each address that names a node. */
    private final Map<String, List<RegistrationInfo>> lastHearers = new ConcurrentHashMap<>();

    MembersOnly(RegistrationListener eventBus, Supplier<? extends Collection<String>> members) {
        this.eventBus = eventBus;
        this.members = members;
    }

    /** The event bus reads who hears an address, and will remember it. */
    void reads(String address) {
        read.add(address);
    }

    /** Who hears an address, given what the table says. */
    List<RegistrationInfo> of(String address, List<RegistrationInfo> listed) {
        List<RegistrationInfo> hearers = ofMembers(listed);
        if (hearers.isEmpty()) {
            return ofMembers(lastHearers.getOrDefault(address, List.of()));
        }
        if (BusAddress.nodeOf(address).isPresent()) {
            lastHearers.put(address, hearers);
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
                new RegistrationUpdateEvent(event.address(), of(event.address(), event.registrations())));
    }

    /** What was read may be wrong now, and nobody will tell: it is read again when it is next needed. */
    @Override
    public void registrationsLost() {
        Set.copyOf(read).forEach(this::forget);
        eventBus.registrationsLost();
    }

    /** The same for the addresses of some nodes. */
    void forgetOf(IntPredicate nodes) {
        Set.copyOf(read).stream()
                .filter(address -> BusAddress.nodeOf(address).stream().anyMatch(nodes))
                .forEach(this::forget);
    }

    /** The same for one address. */
    void forget(String address) {
        read.remove(address); // Before it is forgotten there: who reads it from then on notes it again.
        eventBus.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return eventBus.wantsUpdatesFor(address);
    }
}
