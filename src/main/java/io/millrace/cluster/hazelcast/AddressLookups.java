package io.millrace.cluster.hazelcast;

import io.millrace.common.BusAddress;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Looks up the subscribers of an event bus address without blocking for long on the subscription map.
 *
 * <p>Hazelcast partitions that map across the members. While a member is unreachable, or during a split-brain merge, a
 * read takes a minute or more and would delay every message, even between brokers that can reach each other. In that
 * case the lookup falls back to the member list: the member that the address names, or all members. The map is tried
 * first because it also shows who has not subscribed yet, so that a request to such a broker fails fast.
 *
 * <p>Owned by its context; {@link #find} is callable from any thread. Bounded: no new read starts while one is overdue.
 */
final class AddressLookups {
    private static final long TIMEOUT_MS = 500;

    private final Context context;
    private final BiConsumer<String, Completable<List<RegistrationInfo>>> table;
    private final Supplier<Map<Integer, UUID>> members;
    private final Consumer<String> invalidate;
    private int overdue;

    /**
     * @param table reads the subscription map, and completes on the calling context
     * @param members the incarnations, which Vert.x uses as its node IDs, by broker ID
     * @param invalidate evicts an address from the event bus cache, so that the next message looks it up again
     */
    AddressLookups(
            Context context,
            BiConsumer<String, Completable<List<RegistrationInfo>>> table,
            Supplier<Map<Integer, UUID>> members,
            Consumer<String> invalidate) {
        this.context = context;
        this.table = table;
        this.members = members;
        this.invalidate = invalidate;
    }

    void find(String address, Completable<List<RegistrationInfo>> asked) {
        context.runOnContext(ignored -> {
            if (overdue > 0) {
                resolveFromMembers(address, asked);
            } else {
                read(address, asked);
            }
        });
    }

    private void read(String address, Completable<List<RegistrationInfo>> asked) {
        long timer = context.owner().setTimer(TIMEOUT_MS, late -> {
            overdue++;
            resolveFromMembers(address, asked);
        });
        table.accept(address, (found, failure) -> {
            if (context.owner().cancelTimer(timer)) {
                asked.complete(found, failure);
            } else {
                overdue--;
            }
        });
    }

    private void resolveFromMembers(String address, Completable<List<RegistrationInfo>> asked) {
        OptionalInt named = BusAddress.nodeOf(address);
        List<RegistrationInfo> hearers = members.get().entrySet().stream()
                .filter(member -> named.isEmpty() || named.getAsInt() == member.getKey())
                .map(member -> new RegistrationInfo(member.getValue().toString(), 0, false))
                .toList();
        asked.succeed(hearers);
        if (!hearers.isEmpty()) { // An empty result is not cached anyway.
            invalidate.accept(address);
        }
    }
}
