package io.millrace.filter;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A predicate on records. The filters of this package allow concurrent calls of {@link #test}, and an expression also of the other methods.
 *
 * <ol>
 * <li>The result depends only on the record.
 * <li>The time per call is bounded by the sizes of the record and the filter.
 * <li>If the filter cannot be evaluated for a record, the result is {@link Verdict#FAILED}. No exception is thrown.
 * </ol>
 */
public interface RecordFilter {
    /** The result of testing a record. */
    enum Verdict {
        ACCEPTED,
        REJECTED,
        /** The filter cannot be evaluated for this record. It does not match, and the failure should be reported. */
        FAILED
    }

    Verdict test(CandidateRecord record);

    /** Returns the error message of the first failed evaluation. */
    default Optional<String> firstFailure() {
        return Optional.empty();
    }

    /** Describes a referenced field that no record has had so far, and the fields found instead. */
    default Optional<String> missingField() {
        return Optional.empty();
    }

    /** Like {@link #missingField()}, for one of the {@link #fields}. */
    default Optional<String> missingField(List<String> field) {
        return Optional.empty();
    }

    /** Returns the referenced fields, each as a path from {@code key}, {@code value} or {@code headers}. */
    default List<List<String>> fields() {
        return List.of();
    }

    /**
     * A field whose absence need not make the filter fail.
     *
     * @param intendedName a similar name that a record has had so far, if none has had the field
     */
    record OptionalField(List<String> field, Optional<String> intendedName) {}

    /** Returns the fields in negated presence tests. */
    default List<OptionalField> exclusions() {
        return List.of();
    }

    /** Returns the fields that no record has had so far, also those in presence tests. The operator {@code in} exempts a field. */
    default List<OptionalField> unseenFields() {
        return List.of();
    }

    /** The parts of a record that a result can depend on, besides its partition. */
    enum Input {
        KEY,
        VALUE,
        /** The headers, the offset and the timestamp. */
        METADATA
    }

    default Set<Input> inputs() {
        return EnumSet.allOf(Input.class);
    }

    /** Returns whether the result can depend on the key or the value. */
    default boolean readsPayloads() {
        return inputs().contains(Input.KEY) || inputs().contains(Input.VALUE);
    }

    /** Describes a part of the filter that probably does not select what its author means. */
    default Optional<String> ambiguity() {
        return Optional.empty();
    }

    /** Returns the conjunction of the filters. An empty list matches every record. */
    static RecordFilter allOf(List<RecordFilter> filters) {
        return filters.size() == 1 ? filters.get(0) : new AllFilters(filters);
    }
}
