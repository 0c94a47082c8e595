package io.millrace.metadata;

import io.millrace.common.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transaction markers that coordinators could not write because a topic was deleted. Only a producer's first one after each deletion
 * is kept, because only that transaction can be open in the log. Immutable.
 *
 * @param markers ordered by leader epoch
 */
public record SkippedMarkers(Map<Writer, List<Marker>> markers) {
    public static final SkippedMarkers NONE = new SkippedMarkers(Map.of());

    public static final int MAX_WRITERS = 100_000;

    /** Follows the last marker that is recorded for a topic. No producer has this ID. */
    public static final Marker LIMIT_REACHED = new Marker(new Writer(-1, -1), 0, (short) -1, false);

    /** A producer in one partition. */
    public record Writer(int partition, long producerId) {}

    /**
     * The outcome of a transaction.
     *
     * @param leaderEpoch the epoch in which the partition was deleted
     * @param producerEpoch the epoch of the transaction's records
     */
    public record Marker(Writer writer, int leaderEpoch, short producerEpoch, boolean commit) {}

    public SkippedMarkers {
        markers = PersistentMap.copyOf(markers);
    }

    /** Returns the outcome of a transaction that began in a leader epoch, and is still open in the log. */
    public Optional<Marker> find(Writer writer, int firstLeaderEpoch) {
        return markers.getOrDefault(writer, List.of()).stream()
                .filter(marker -> marker.leaderEpoch() >= firstLeaderEpoch)
                .findFirst();
    }

    /** Returns whether no more markers are recorded, so that the absence of one proves nothing. */
    public boolean isFull() {
        return markers.containsKey(LIMIT_REACHED.writer());
    }

    /** Returns the number of writers that have an outcome. */
    public int writers() {
        return markers.size() - (isFull() ? 1 : 0);
    }

    /** Returns whether this is the writer's first marker since the deletion. */
    public boolean lacks(Marker marker) {
        return find(marker.writer(), marker.leaderEpoch()).isEmpty();
    }

    SkippedMarkers with(List<Marker> added) {
        SkippedMarkers result = this;
        for (Marker marker : added) {
            if (result.lacks(marker)) {
                List<Marker> ofWriter = new ArrayList<>(result.markers.getOrDefault(marker.writer(), List.of()));
                ofWriter.add(marker);
                result = new SkippedMarkers(
                        PersistentMap.copyOf(result.markers).with(marker.writer(), List.copyOf(ofWriter)));
            }
        }
        return result;
    }

    List<Marker> all() {
        return markers.values().stream().flatMap(List::stream).toList();
    }
}
