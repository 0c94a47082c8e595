package io.millrace.feature.search.query;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.QueryParameters;
import io.millrace.metadata.TopicRegistration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Explicitly selected records, given as {@code partition:offset,…}, and the offset ranges that contain them. Immutable.
 */
record RecordSelection(Map<Integer, TreeSet<Long>> offsets) implements RecordFilter {
    static RecordSelection parse(String text, TopicRegistration topic) {
        Map<Integer, TreeSet<Long>> offsets = new TreeMap<>();
        for (String place : text.isBlank() ? new String[0] : text.split(",", -1)) {
            int colon = Math.max(0, place.indexOf(':'));
            long most = topic.partitions().size() - 1L;
            int partition = (int)
                    QueryParameters.number("records", place.substring(0, colon).strip(), 0, most);
            long offset =
                    QueryParameters.number("records", place.substring(colon + 1).strip(), 0, Long.MAX_VALUE - 1);
            offsets.computeIfAbsent(partition, first -> new TreeSet<>()).add(offset);
        }
        return new RecordSelection(offsets);
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    /** Narrows the range of a partition to its selected records. */
    SearchPlan narrow(SearchPlan plan) {
        TreeSet<Long> chosen = offsets.get(plan.partition());
        return chosen == null ? plan : plan.within(chosen.first(), chosen.last() + 1);
    }

    @Override
    public Verdict test(CandidateRecord record) {
        return offsets.getOrDefault(record.partition(), new TreeSet<>()).contains(record.offset())
                ? Verdict.ACCEPTED
                : Verdict.REJECTED;
    }
}
