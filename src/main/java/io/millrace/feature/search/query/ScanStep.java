package io.millrace.feature.search.query;

import java.util.List;
import java.util.Optional;

/**
 * The result of one time slice of a scan. Immutable.
 *
 * @param failed the number of records on which the filter could not be evaluated
 * @param ended whether the fetched data is exhausted
 * @param nextOffset the offset after the last record examined
 * @param oldestMs the smallest timestamp examined, or {@link Long#MAX_VALUE} if none
 * @param newestMs the largest timestamp examined, or {@link Long#MIN_VALUE} if none
 * @param unreadable a description of a batch that had to be skipped
 */
record ScanStep(
        List<Match> matches,
        long records,
        long bytes,
        long failed,
        boolean ended,
        long nextOffset,
        long oldestMs,
        long newestMs,
        Optional<String> unreadable) {
    ScanStep {
        matches = List.copyOf(matches);
    }
}
