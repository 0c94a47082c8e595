package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import io.millrace.http.masking.HiddenFields;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies one definition of a view to records. The filter is compiled when it is first used. Confined to the tasks of
 * the view's {@link FilterScheduler.Queue}, unless it {@link #isThreadSafe} or a method says otherwise.
 */
final class ViewProgram {

    private static final AtomicLong VERSIONS = new AtomicLong();

    private final ViewDefinition definition;
    private final boolean hasFilter;
    private final boolean emitsTombstones;
    private final long version = VERSIONS.incrementAndGet();
    private volatile @Nullable RecordFilter filter;
    private final HiddenFields mask;
    private final ViewFindings findings;
    private final FilterFailures failures;

    ViewProgram(ViewDefinition definition, FilterFailures failures) {
        this.failures = failures;
        this.definition = definition;
        this.hasFilter = !definition.filter().isEmpty();
        this.emitsTombstones = definition.view().emitsTombstones();
        this.mask = HiddenFields.parse(definition.view().mask()).plus(HiddenFields.parse(definition.inheritedMask()));
        this.findings = new ViewFindings(definition);
    }

    HiddenFields mask() {
        return mask;
    }

    /** May be called from any thread. */
    ViewDefinition definition() {
        return definition;
    }

    /** Identifies this program among those of all views. May be called from any thread. */
    long version() {
        return version;
    }

    /** May be called from any thread. */
    ViewFindings findings() {
        return findings;
    }

    /** Returns whether several threads may test records at once. Only the checks of masks have confined state. */
    boolean isThreadSafe() {
        return mask.isEmpty();
    }

    /** Returns whether nothing is left to compile. May be called from any thread. */
    boolean isCompiled() {
        return filter != null || !hasFilter;
    }

    /** Returns whether the filter needs the decoded key or value. May be called from any thread once it is compiled. */
    boolean filtersPayloads() {
        return hasFilter && filter().readsPayloads();
    }

    /** Returns whether the masks need the decoded key or value. May be called from any thread. */
    boolean masksPayloads() {
        return mask.masksKey() || mask.masksValue();
    }

    /** Returns the part of a record that {@link #test} needs. */
    ScannedRecord filterInput(ScannedRecord record) {
        return hasFilter ? record.inputFor(filter()) : record.retaining(false, false);
    }

    /** Tests the decoded {@link #filterInput} of a record. */
    RecordFilter.Verdict test(ScannedRecord record, CandidateRecord input, Clock clock) {
        RecordFilter.Verdict verdict = hasFilter ? filter().test(input) : RecordFilter.Verdict.ACCEPTED;
        if (verdict != RecordFilter.Verdict.ACCEPTED && record.value() == null && maySupersedeMatch(record)) {
            findings.onUnmatchedTombstone();
            return RecordFilter.Verdict.REJECTED; // A tombstone is expected to lack fields and headers.
        }
        if (verdict == RecordFilter.Verdict.FAILED) {
            failures.add(definition.filter(), filter(), record, clock.nowNanos());
        }
        return verdict;
    }

    /** Returns whether a record that does not match is returned as a tombstone. */
    boolean needsTombstone(ScannedRecord record) {
        return emitsTombstones && maySupersedeMatch(record);
    }

    /** A filter on the key alone gives the same result for all records with that key. */
    private boolean maySupersedeMatch(ScannedRecord record) {
        Set<RecordFilter.Input> inputs = filter().inputs();
        return record.key() != null
                && (inputs.contains(RecordFilter.Input.VALUE) || inputs.contains(RecordFilter.Input.METADATA));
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
