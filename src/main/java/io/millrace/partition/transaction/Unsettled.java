package io.millrace.partition.transaction;

import java.util.Collection;
import java.util.List;

/**
 * What a deletion has yet to wait for in some partitions or group coordinators. Immutable.
 *
 * @param appends whether a stored append, or a request to a coordinator, waits for its response
 * @param transactions the IDs of the producers with an open transaction that has records or offsets of the topic
 */
public record Unsettled(boolean appends, List<Long> transactions) {
    public static final Unsettled NOTHING = new Unsettled(false, List.of());

    public static Unsettled sum(Collection<Unsettled> parts) {
        return new Unsettled(
                parts.stream().anyMatch(Unsettled::appends),
                parts.stream()
                        .flatMap(part -> part.transactions().stream())
                        .distinct()
                        .toList());
    }
}
