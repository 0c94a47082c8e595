package io.millrace.feature.search.query;

import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.filter.RecordFilter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Tracks and reports the progress of a search. Owned by the search's event loop. */
final class SearchProgress {
    /** The search has reached the end of its range. A message names the records that it could not examine. */
    static final String END = "end";
    /** The match limit was reached. */
    static final String LIMIT = "limit";
    /** The search failed, and a message gives the reason. */
    static final String FAILED = "failed";

    private static final int MIN_RECORDS_PER_MATCH = 100;

    private final List<SearchPlan> plans;
    private final List<Integer> skippedPartitions;
    private final Map<Integer, Long> reportedPositions = new LinkedHashMap<>();
    private long records;
    private long bytes;
    private long failed;
    private long unreadableBatches;
    private String notice = "";
    private String firstFailure = "";
    private String missingField = "";

    SearchProgress(List<SearchPlan> plans, List<Integer> skippedPartitions) {
        this.plans = new ArrayList<>(plans);
        this.skippedPartitions = skippedPartitions;
    }

    void add(SearchPlan plan) {
        plans.add(plan);
    }

    /** Adds the result of a time slice. No other slice is running, so the filter is safe to access. */
    void count(ScanStep step, RecordFilter filter) {
        records += step.records();
        bytes += step.bytes();
        failed += step.failed();
        filter.firstFailure().ifPresent(why -> firstFailure = why);
        missingField = failed == 0 ? "" : filter.missingField().orElse("");
        step.unreadable().ifPresent(sentence -> {
            unreadableBatches++;
            notice = sentence;
        });
    }

    /** Returns whether the search has scanned more than a wide read. */
    boolean isLong() {
        return bytes > SearchReads.WIDE_READ_BYTES;
    }

    /** Returns whether few of the scanned records have matched. */
    boolean isSelective(long matches) {
        return matches * MIN_RECORDS_PER_MATCH < records;
    }

    /** Records a skipped range. A scan may report the same range repeatedly. */
    void recordSkipped(String sentence) {
        if (!sentence.equals(notice)) {
            unreadableBatches++;
            notice = sentence;
        }
    }

    /** A search that follows the topic passes the end of its plan once the transaction has ended. */
    private List<Integer> openTransactions(List<PartitionScan> walks) {
        return IntStream.range(0, plans.size())
                .filter(index -> plans.get(index).endsAtOpenTransaction()
                        && walks.get(index).position() <= plans.get(index).end())
                .mapToObj(index -> plans.get(index).partition())
                .toList();
    }

    /** Describes the records in the range that were not examined, or returns an empty text. */
    String omissions(List<PartitionScan> walks) {
        List<String> open =
                openTransactions(walks).stream().map(String::valueOf).toList();
        return open.isEmpty()
                ? skipped()
                : ("The result ends at an open transaction in partition" + (open.size() == 1 ? " " : "s ")
                                + Amounts.names(open) + ". The later records can be read when it has ended. "
                                + skipped())
                        .strip();
    }

    /** Describes the records that the search has passed without a verdict, or returns an empty text. */
    String skipped() {
        return failed == 0
                ? notice
                : (notice + " Matches may be missing, because the filter failed on " + Amounts.count(failed, "record")
                                + ". " + EmbeddedMessage.asSentence(firstFailure))
                        .strip();
    }

    /** Returns the counters, and the partitions that have advanced since the last report. */
    SearchStatus.Counters report(List<PartitionScan> walks, long matches, long elapsedMs) {
        List<SearchStatus.Position> moved = new ArrayList<>();
        for (int index = 0; index < walks.size(); index++) {
            SearchPlan plan = plans.get(index);
            long position = walks.get(index).position();
            Long before = reportedPositions.put(plan.partition(), position);
            if (before == null || before != position) {
                moved.add(new SearchStatus.Position(plan.partition(), plan.begin(), plan.end(), position));
            }
        }
        return new SearchStatus.Counters(
                records,
                bytes,
                matches,
                failed,
                unreadableBatches,
                skippedPartitions,
                openTransactions(walks),
                elapsedMs,
                moved,
                firstFailure,
                missingField,
                notice);
    }
}
