package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.feature.queues.http.model.DlqSelection;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.RecordFilter.Verdict;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.records.FilterExpressions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A selection of records in a DLQ topic. Immutable.
 *
 * @param chosen offsets by partition; empty to select all records that match the filter
 * @param filter a CEL expression, or empty for none
 * @param again whether to include records that were already redriven {@link #MAX_REDRIVES} times
 * @param max the maximum number of records
 * @param endOffsets by partition, where the records of a plan end; a partition without an entry has none
 */
record DeadLetterSelection(
        Map<Integer, TreeSet<Long>> chosen,
        String filter,
        boolean again,
        long max,
        Optional<Map<Integer, Long>> endOffsets) {
    /** A record that has returned to the DLQ this many times is likely to return again. */
    static final int MAX_REDRIVES = 3;

    static final int MAX_CHOSEN = 1_000;
    /** A redrive task is stored as offset commit metadata, which is limited to 4,096 characters. */
    private static final int MAX_FILTER_CHARS = 1_500;

    DeadLetterSelection(Map<Integer, TreeSet<Long>> chosen, String filter, boolean again, long max) {
        this(chosen, filter, again, max, Optional.empty());
    }

    /** Validates a request. */
    static DeadLetterSelection of(DlqSelection request) {
        List<DlqOffset> offsets = Objects.requireNonNullElse(request.records(), List.of());
        Map<Integer, TreeSet<Long>> chosen = new TreeMap<>();
        offsets.forEach(record -> chosen.computeIfAbsent(record.partition(), partition -> new TreeSet<>())
                .add(record.offset()));
        String filter = Objects.requireNonNullElse(request.filter(), "").strip();
        if ((offsets.isEmpty() ? 0 : 1) + (filter.isEmpty() ? 0 : 1) + (request.all() ? 1 : 0) != 1) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Select the DLQ records with \"records\":[{\"partition\":0,\"offset\":7}],"
                            + " \"filter\":\"headers['dlq.reason'] == 'rejected'\", or \"all\":true.");
        }
        if (filter.length() > MAX_FILTER_CHARS) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_FILTER,
                    "The filter is " + filter.length() + " characters long. The maximum is " + MAX_FILTER_CHARS + ".");
        }
        if (offsets.size() > MAX_CHOSEN) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE, "Select at most " + MAX_CHOSEN + " DLQ records, or use a filter.");
        }
        return new DeadLetterSelection(
                chosen,
                filter,
                Objects.requireNonNullElse(request.again(), !offsets.isEmpty()),
                Objects.requireNonNullElse(request.max(), Long.MAX_VALUE),
                Optional.ofNullable(request.endOffsets())
                        .map(ends -> ends.stream()
                                .collect(Collectors.toMap(DlqOffset::partition, DlqOffset::offset, Math::min))));
    }

    boolean isChosen() {
        return !chosen.isEmpty();
    }

    /**
     * Returns the next offset from {@code from} on that may be selected, or a sentinel beyond all offsets if there is
     * none.
     */
    long nextIn(int partition, long from) {
        if (isAfterEnd(partition, from)) {
            return Long.MAX_VALUE;
        }
        if (!isChosen()) {
            return from;
        }
        Long next = chosen.getOrDefault(partition, new TreeSet<>()).ceiling(from);
        return next == null ? Long.MAX_VALUE : next;
    }

    private boolean isAfterEnd(int partition, long offset) {
        return endOffsets.isPresent() && offset >= endOffsets.get().getOrDefault(partition, 0L);
    }

    /** Compiles the filter, which is slow. An invalid filter is rejected with the location of the error. */
    RecordFilter compiled() {
        if (filter.isEmpty()) {
            return RecordFilter.allOf(List.of());
        }
        return FilterExpressions.compile(filter);
    }

    /** Returns whether an unresolved record is selected. The filter sees the record as it is displayed. */
    boolean matches(DeadLetterRecord deadLetterRecord, PayloadDecoder payloads, RecordFilter compiled) {
        if (isAfterEnd(deadLetterRecord.partition(), deadLetterRecord.offset())) {
            return false;
        }
        if (isChosen()) {
            TreeSet<Long> offsets = chosen.get(deadLetterRecord.partition());
            return offsets != null && offsets.contains(deadLetterRecord.offset());
        }
        return (again || deadLetterRecord.parsedHeaders().redrives() < MAX_REDRIVES)
                && (filter.isEmpty()
                        || compiled.test(new DecodedRecord(deadLetterRecord, payloads)) == Verdict.ACCEPTED);
    }
}
