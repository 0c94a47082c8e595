package io.millrace.feature.views;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies one definition of a view to records. The filter is compiled when it is first used. Confined to the tasks of
 * the view's {@link FilterScheduler.Queue}, except where a method says otherwise.
 */
final class ViewProgram {
    /** A filter that fails on this many records, and never gives a result, probably names a field that does not exist. */
    private static final int FAILURES_FOR_ALERT = 100;

    private static final AtomicLong VERSIONS = new AtomicLong();

    private final ViewDefinition definition;
    private final long version = VERSIONS.incrementAndGet();
    private volatile @Nullable RecordFilter filter;
    private long failures;
    private boolean hasResult;
    private volatile @Nullable String failure;

    ViewProgram(ViewDefinition definition) {
        this.definition = definition;
    }

    /** May be called from any thread. */
    ViewDefinition definition() {
        return definition;
    }

    /** Identifies this program among those of all views. May be called from any thread. */
    long version() {
        return version;
    }

    /** Returns why the filter has failed on all records so far, if it has. May be called from any thread. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns whether nothing is left to compile. May be called from any thread. */
    boolean isCompiled() {
        return filter != null || definition.filter().isEmpty();
    }

    /** Returns whether the filter needs the decoded key or value. May be called from any thread once it is compiled. */
    boolean filtersPayloads() {
        return !definition.filter().isEmpty() && filter().readsPayloads();
    }

    /** Returns whether the masks need the decoded key or value. May be called from any thread. */
    boolean masksPayloads() {
        return !definition.mask().key().isEmpty() || !definition.mask().value().isEmpty();
    }

    RecordFilter.Verdict test(CandidateRecord record) {
        if (definition.filter().isEmpty()) {
            return RecordFilter.Verdict.ACCEPTED;
        }
        RecordFilter.Verdict verdict = filter().test(record);
        if (!hasResult && verdict != RecordFilter.Verdict.FAILED) {
            hasResult = true;
            failure = null;
        } else if (!hasResult && ++failures == FAILURES_FOR_ALERT) {
            // The filter's own messages can quote records, which the reader of an alert may not be allowed to see.
            failure = filter().fields().stream()
                    .filter(field -> filter().missingField(field).isPresent())
                    .findFirst()
                    .map(field -> "No record had the field " + String.join(".", field) + ".")
                    .orElse("Search the topic with the same filter to see the error.");
        }
        return verdict;
    }

    private RecordFilter filter() {
        RecordFilter compiled = filter;
        if (compiled == null) {
            FilterCompilation result = CelFilters.compile(definition.filter());
            if (!(result instanceof FilterCompilation.Compiled valid)) {
                throw new IllegalStateException("a stored view filter does not compile: " + result);
            }
            compiled = valid.filter();
            filter = compiled;
        }
        return compiled;
    }
}
