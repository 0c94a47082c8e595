package io.millrace.feature.search.query;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data of a search's {@code progress} and {@code done} events. Immutable.
 *
 * @param reason why the search ended; null while it runs
 */
record SearchStatus(
        @JsonUnwrapped Counters counters,

        @OneOf({SearchProgress.END, SearchProgress.LIMIT, SearchProgress.FAILED}) @JsonInclude(NON_NULL) @Nullable
        String reason,

        @JsonInclude(NON_NULL) @Nullable String message) {
    record Counters(
            long records,
            long bytes,
            long matches,
            @Doc("Records on which the filter failed") long failed,
            long unreadableBatches,
            List<Integer> offlinePartitions,

            @Doc("Partitions whose later records were not read, because a transaction is open in them")
            List<Integer> openTransactionPartitions,

            long elapsedMs,

            @Doc("The partitions that have advanced since the last event")
            List<Position> partitions,

            @JsonInclude(NON_EMPTY) String firstFailure,
            @JsonInclude(NON_EMPTY) String missingField,
            @JsonInclude(NON_EMPTY) String notice) {}

    record Position(int partition, long begin, long end, long position) {}
}
