package io.millrace.filter;

import java.util.List;
import java.util.Optional;

/**
 * The conjunction of several filters, evaluated in order up to the first that does not match. As thread-safe as its
 * filters.
 */
final class AllFilters implements RecordFilter {
    private final List<RecordFilter> filters;

    AllFilters(List<RecordFilter> filters) {
        this.filters = List.copyOf(filters);
    }

    @Override
    public Verdict test(CandidateRecord record) {
        for (RecordFilter filter : filters) {
            Verdict verdict = filter.test(record);
            if (verdict != Verdict.ACCEPTED) {
                return verdict;
            }
        }
        return Verdict.ACCEPTED;
    }

    @Override
    public List<List<String>> fields() {
        return filters.stream().flatMap(filter -> filter.fields().stream()).toList();
    }

    @Override
    public Optional<String> firstFailure() {
        return filters.stream()
                .flatMap(filter -> filter.firstFailure().stream())
                .findFirst();
    }

    @Override
    public Optional<String> missingField() {
        return filters.stream()
                .flatMap(filter -> filter.missingField().stream())
                .findFirst();
    }
}
