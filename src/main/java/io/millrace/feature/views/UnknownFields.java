package io.millrace.feature.views;

import io.millrace.common.text.Amounts;
import io.millrace.common.text.NameSuggestions;
import io.millrace.filter.RecordFilter;
import io.millrace.log.record.RecordHeader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a filter names a field that its topic does not have. A field is known if a sampled record or a
 * version of its schema has it. Immutable.
 *
 * @param keyFields the top-level fields of the key schema; none if there is no such schema
 */
record UnknownFields(String topic, List<ScannedRecord> sample, List<String> keyFields, List<String> valueFields) {
    /** Shorter names are too often one edit apart by chance. */
    private static final int MIN_MISSPELLED_CHARS = 4;

    /** Returns the error for the first unknown field of a filter that has been evaluated on the sample. */
    Optional<String> errorFor(RecordFilter filter) {
        return filter.fields().stream()
                .flatMap(field -> errorFor(filter, field).stream())
                .findFirst()
                .or(() -> filter.exclusions().stream()
                        .flatMap(exclusion -> errorFor(exclusion).stream())
                        .findFirst());
    }

    private Optional<String> errorFor(RecordFilter.OptionalField exclusion) {
        List<String> field = exclusion.field();
        String parent = String.join(".", field.subList(0, field.size() - 1));
        String name = field.get(field.size() - 1);
        boolean isDeclared = (parent.equals("key") && keyFields.contains(name))
                || (parent.equals("value") && valueFields.contains(name));
        return exclusion
                .intendedName()
                .filter(intended -> !isDeclared)
                .map(intended ->
                        "No sampled record of topic %1$s has %2$s.%3$s, so its test excludes nothing. Did you mean %2$s.%4$s? If the name is correct, write ('%3$s' in %2$s) instead of has()."
                                .formatted(topic, parent, name, intended));
    }

    private Optional<String> errorFor(RecordFilter filter, List<String> field) {
        String name = field.get(1);
        if (field.get(0).equals("headers")) {
            return isMisspelledHeader(name) ? notInSample(filter, field) : Optional.empty();
        }
        List<String> declared = field.get(0).equals("key") ? keyFields : valueFields;
        boolean isDeclared = declared.stream().anyMatch(each -> folded(each).equals(folded(name)));
        if (!sample.isEmpty()) {
            return field.size() == 2 && declared.contains(name) ? Optional.empty() : notInSample(filter, field);
        }
        return declared.isEmpty() || isDeclared
                ? Optional.empty()
                : Optional.of("The %s schema of topic %s has no field %s. %s"
                        .formatted(
                                field.get(0),
                                topic,
                                name,
                                NameSuggestions.nearest(name, declared, 2)
                                        .map(near -> "Did you mean " + near + "?")
                                        .orElse("Correct the name, or register a schema that has the field.")));
    }

    /** Protobuf fields have one name in the schema, and another in JSON. */
    private static String folded(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Headers are often rare, so one that the sample lacks is an error only if the sample has a similar one. */
    private boolean isMisspelledHeader(String name) {
        Set<String> names = sample.stream()
                .flatMap(record -> record.headers().stream())
                .map(RecordHeader::key)
                .collect(Collectors.toSet());
        return name.length() >= MIN_MISSPELLED_CHARS
                && NameSuggestions.nearest(name, names, 2).isPresent();
    }

    private Optional<String> notInSample(RecordFilter filter, List<String> field) {
        return filter.missingField(field)
                .map(message ->
                        "%s The check used %s near the end of topic %s. If only some records have the field, test it first: has(%s) && ..."
                                .formatted(
                                        message,
                                        Amounts.count(sample.size(), "record"),
                                        topic,
                                        String.join(".", field)));
    }
}
