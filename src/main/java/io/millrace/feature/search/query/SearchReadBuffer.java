package io.millrace.feature.search.query;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A search's fetched but unscanned data, at most one run of batches per scan. Owned by its event loop. */
final class SearchReadBuffer {
    private static final Comparator<Turn> BEHIND =
            Comparator.comparingLong(turn -> turn.walk().frontier());

    private final Map<PartitionScan, Turn> turns = new LinkedHashMap<>();

    /** One partition's batches and the search's position in them. */
    record Turn(PartitionScan walk, BatchCursor cursor, int sizeBytes) {}

    void add(Turn turn) {
        turns.put(turn.walk(), turn);
    }

    /** Returns the data of the scan that is furthest behind, among those that the merge is waiting for. */
    Optional<Turn> next() {
        return turns.values().stream()
                .filter(turn -> turn.walk().matches.isEmpty())
                .min(BEHIND);
    }

    void end(PartitionScan walk) {
        Turn turn = turns.remove(walk);
        if (turn != null) {
            turn.cursor().close();
        }
    }

    /** Frees memory for another read by dropping the data that is needed last. It is fetched again later. */
    void keepAtMost(int bytes) {
        while (turns.values().stream().mapToLong(Turn::sizeBytes).sum() > bytes) {
            end(Collections.max(turns.values(), BEHIND).walk());
        }
    }

    void endAll() {
        turns.values().forEach(turn -> turn.cursor().close());
        turns.clear();
    }
}
