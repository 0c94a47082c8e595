package io.millrace.filter.cel;

import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters.SizeClass;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A compiled CEL expression. Several threads can test records at once. */
final class CelFilter implements RecordFilter {
    private static final String OVER_BUDGET =
            "the expression exceeded its budget of " + TraversalBudget.MAX_ELEMENTS + " visited elements";

    private static final SizeClass[] SIZE_CLASSES = SizeClass.values();

    /** The programs by the largest record that their iteration limit allows. */
    private final Map<SizeClass, CelRuntime.Program> programs;

    private final List<RequiredValue> required;
    private final UsedFields fields;
    private final FieldSelection selection;
    private final boolean observesValueText;
    private final Optional<String> ambiguity;
    private volatile @Nullable String firstFailure;

    CelFilter(
            Map<SizeClass, CelRuntime.Program> programs,
            List<RequiredValue> required,
            UsedFields fields,
            FieldSelection selection,
            Optional<String> ambiguity) {
        this.required = required;
        this.selection = selection;
        FieldSelection value = selection.inside("value");
        this.observesValueText = (value != null && value.isWhole())
                || selection.inside("value_text") != null
                || selection.inside("size") != null;
        this.ambiguity = ambiguity;
        this.programs = new EnumMap<>(programs);
        this.fields = fields;
    }

    @Override
    public Verdict test(CandidateRecord record) {
        RecordVariables variables = new RecordVariables(record, fields, selection);
        for (SizeClass size : SIZE_CLASSES) {
            CelRuntime.Program program = programs.get(size);
            if (program != null
                    && ((!observesValueText && variables.tryTokens(size.maxBytes()))
                            || variables.sizeBytes() <= size.maxBytes())) {
                if (fields.hasSeenAll() && violatesRequiredValue(variables)) {
                    return Verdict.REJECTED;
                }
                Verdict verdict = test(program, record, variables);
                fields.observe(variables, verdict == Verdict.FAILED);
                return verdict;
            }
        }
        return failed(
                record,
                "the record is " + variables.sizeBytes() + " bytes, and the maximum for filter expressions is "
                        + SizeClass.LARGE.maxBytes());
    }

    private boolean violatesRequiredValue(RecordVariables variables) {
        for (int index = 0; index < required.size(); index++) {
            if (required.get(index).isViolatedBy(variables.find("value").orElse(null))) {
                return true;
            }
        }
        return false;
    }

    private Verdict test(CelRuntime.Program program, CandidateRecord record, RecordVariables variables) {
        try {
            Object result = program.eval(variables);
            if (variables.hasExceededBudget()) {
                return failed(record, OVER_BUDGET);
            }
            if (result instanceof Boolean wanted) {
                return wanted ? Verdict.ACCEPTED : Verdict.REJECTED;
            }
            return failed(record, "the expression did not evaluate to a boolean");
        } catch (CelEvaluationException notApplicable) {
            return failed(
                    record, variables.hasExceededBudget() ? OVER_BUDGET : String.valueOf(notApplicable.getMessage()));
        }
    }

    private Verdict failed(CandidateRecord record, String why) {
        if (firstFailure == null) {
            firstFailure = "Partition " + record.partition() + ", offset " + record.offset() + ": " + why;
        }
        return Verdict.FAILED;
    }

    @Override
    public Optional<String> missingField() {
        return fields.missingFieldMessage(field -> true);
    }

    @Override
    public Optional<String> missingField(List<String> field) {
        return fields.missingFieldMessage(field::equals);
    }

    @Override
    public List<List<String>> fields() {
        return fields.paths();
    }

    @Override
    public Set<RecordFilter.Input> inputs() {
        return fields.inputs();
    }

    @Override
    public Optional<String> ambiguity() {
        return ambiguity;
    }

    @Override
    public Optional<String> firstFailure() {
        return Optional.ofNullable(firstFailure);
    }

    @Override
    public List<OptionalField> exclusions() {
        return describe(fields.excluded());
    }

    @Override
    public List<OptionalField> unseenFields() {
        return describe(fields.unseen());
    }

    private static List<OptionalField> describe(Stream<TestedField> fields) {
        return fields.map(field -> new OptionalField(field.path(), field.intendedName()))
                .toList();
    }
}
