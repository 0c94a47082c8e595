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
 * Finds out who hears an address of the event bus, without waiting long for the table that says so.
 *
 * <p>Hazelcast spreads that table over the members. While one of them cannot be reached from here, or two halves of a cluster become one, a
 * read takes a minute and more, and with it every message between nodes that do reach each other. Then the members are taken for an answer:
 * the one that the address names, or all. The table is asked first because it also knows who does not hear yet, so that a question to such a
 * node fails at once.
 *
 * <p>Owned by its context; {@link #find} is for any thread. Bounded: no read begins while one is overdue.
 */
final class AddressLookups {
    private static final long PATIENCE_MS = 500;

    private final Context context;
    private final BiConsumer<String, Completable<List<RegistrationInfo>>> table;
    private final Supplier<Map<Integer, UUID>> members;
    private final Consumer<String> forget;
    private int overdue;

    /**
     * @param table answers on the context that it is asked on
     * @param members incarnations, under which Vert.x knows the nodes, by their numbers
     * @param forget makes the event bus ask again for the next message to an address
     */
    AddressLookups(
            Context context,
            BiConsumer<String, Completable<List<RegistrationInfo>>> table,
            Supplier<Map<Integer, UUID>> members,
            Consumer<String> forget) {
        this.context = context;
        this.table = table;
        this.members = members;
        this.forget = forget;
    }

    void find(String address, Completable<List<RegistrationInfo>> asked) {
        context.runOnContext(ignored -> {
            if (overdue > 0) {
                byMembers(address, asked);
            } else {
                read(address, asked);
            }
        });
    }

    private void read(String address, Completable<List<RegistrationInfo>> asked) {
        long timer = context.owner().setTimer(PATIENCE_MS, late -> {
            overdue++;
            byMembers(address, asked);
        });
        table.accept(address, (found, failure) -> {
            if (context.owner().cancelTimer(timer)) {
                asked.complete(found, failure);
            } else {
                overdue--;
            }
        });
    }

    private void byMembers(String address, Completable<List<RegistrationInfo>> asked) {
        OptionalInt named = BusAddress.nodeOf(address);
        List<RegistrationInfo> hearers = members.get().entrySet().stream()
                .filter(member -> named.isEmpty() || named.getAsInt() == member.getKey())
                .map(member -> new RegistrationInfo(member.getValue().toString(), 0, false))
                .toList();
        asked.succeed(hearers);
        if (!hearers.isEmpty()) { // That nobody hears is not remembered anyway.
            forget.accept(address);
        }
    }
}
