package io.millrace.metadata;

import io.millrace.common.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcomes that 1.0.0-rc1 recorded for the transactions that ended while a topic was deleted: a producer's first one after each
 * deletion. They are stored nowhere else, so a restore needs them to keep the committed records. Immutable.
 *
 * @param markers ordered by leader epoch
 */
public record SkippedMarkers(Map<Writer, List<Marker>> markers) {
    public static final SkippedMarkers NONE = new SkippedMarkers(Map.of());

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

    SkippedMarkers with(List<Marker> added) {
        SkippedMarkers result = this;
        for (Marker marker : added) {
            if (result.find(marker.writer(), marker.leaderEpoch()).isEmpty()) {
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
