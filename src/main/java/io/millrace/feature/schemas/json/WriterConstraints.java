package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The known constraints on a value that the writer produced, as a conjunction of schemas. An empty list allows any
 * value. Queries are conservative: they may miss a constraint, but never invent one. Immutable.
 */
record WriterConstraints(List<Subschema> parts) {
    static final WriterConstraints ANYTHING = new WriterConstraints(List.of());

    static WriterConstraints of(Subschema schema) throws SchemaMismatchException {
        return new WriterConstraints(schema.parts());
    }

    WriterConstraints and(Subschema schema) throws SchemaMismatchException {
        Set<Subschema> both = new LinkedHashSet<>(parts);
        both.addAll(schema.parts());
        return new WriterConstraints(List.copyOf(both));
    }

    /** Returns these constraints without the given schema. */
    WriterConstraints without(Subschema part) {
        return new WriterConstraints(
                parts.stream().filter(each -> !each.equals(part)).toList());
    }

    /** Returns the values of a keyword across all schemas. */
    Stream<JsonNode> all(String keyword) {
        return parts.stream().map(part -> part.json().get(keyword)).filter(value -> value != null);
    }

    Set<JsonType> types() {
        Set<JsonType> types = EnumSet.allOf(JsonType.class);
        all("type").forEach(type -> types.retainAll(JsonType.named(type)));
        listed().ifPresent(values -> {
            Set<JsonType> those = EnumSet.noneOf(JsonType.class);
            values.forEach(value -> those.add(JsonType.of(value)));
            types.retainAll(those);
        });
        return types;
    }

    /** Returns all possible values, if they are enumerated. */
    Optional<List<JsonNode>> values() {
        Set<JsonType> types = types();
        return listed().map(values -> values.stream()
                .filter(value -> types.contains(JsonType.of(value)))
                .toList());
    }

    private Optional<List<JsonNode>> listed() {
        Stream<List<JsonNode>> lists = Stream.concat(
                all("const").map(List::of),
                all("enum").filter(JsonNode::isArray).map(listed -> {
                    List<JsonNode> values = new ArrayList<>();
                    listed.forEach(values::add);
                    return values;
                }));
        return lists.reduce((some, others) -> some.stream()
                .filter(value -> JsonValueEquality.isIn(others, value))
                .toList());
    }

    /** Returns the largest value of a keyword, since all occurrences must hold. */
    Optional<BigDecimal> largest(String keyword) {
        return all(keyword)
                .filter(JsonNode::isNumber)
                .map(JsonNode::decimalValue)
                .max(BigDecimal::compareTo);
    }

    Optional<BigDecimal> smallest(String keyword) {
        return all(keyword)
                .filter(JsonNode::isNumber)
                .map(JsonNode::decimalValue)
                .min(BigDecimal::compareTo);
    }

    /** Returns the required properties, including those implied by {@code dependentRequired}. */
    Set<String> required() {
        Set<String> names = new HashSet<>();
        all("required").forEach(list -> list.forEach(name -> names.add(name.asText())));
        boolean isMore = !names.isEmpty();
        while (isMore) {
            Set<String> more = new HashSet<>();
            all("dependentRequired")
                    .forEach(needs ->
                            names.forEach(name -> needs.path(name).forEach(needed -> more.add(needed.asText()))));
            isMore = names.addAll(more);
        }
        return names;
    }

    /** Returns the names of the declared properties. */
    Set<String> properties() throws SchemaMismatchException {
        Set<String> names = new HashSet<>();
        all("properties").forEach(object -> object.fieldNames().forEachRemaining(names::add));
        for (Evaluated known : beforeUnevaluated("unevaluatedProperties")) {
            names.addAll(known.properties());
        }
        return names;
    }

    Set<String> patterns() throws SchemaMismatchException {
        Set<String> patterns = new HashSet<>();
        all("patternProperties").forEach(object -> object.fieldNames().forEachRemaining(patterns::add));
        for (Evaluated known : beforeUnevaluated("unevaluatedProperties")) {
            patterns.addAll(known.patterns());
        }
        return patterns;
    }

    /** Returns what may be evaluated before the given unevaluated keyword applies. */
    private List<Evaluated> beforeUnevaluated(String keyword) throws SchemaMismatchException {
        List<Evaluated> known = new ArrayList<>(0);
        for (Subschema part : parts) {
            if (part.json().has(keyword)) {
                known.add(Evaluated.atMost(part));
            }
        }
        return known;
    }

    /** Returns the constraints on one property. */
    WriterConstraints property(String name) throws SchemaMismatchException {
        WriterConstraints value = ANYTHING;
        for (Subschema part : parts) {
            JsonNode own = part.json().path("properties").get(name);
            boolean isNamed = own != null;
            value = value.andIfPresent(part, own);
            for (Map.Entry<String, JsonNode> each :
                    part.json().path("patternProperties").properties()) {
                Optional<Boolean> matches = SafePattern.compile(each.getKey())
                        .map(known -> known.matcher(name).find());
                isNamed |= matches.orElse(true); // An unsupported pattern may match.
                value = matches.orElse(false) ? value.and(part.at(each.getValue())) : value;
            }
            value = isNamed ? value : value.andIfPresent(part, part.json().get("additionalProperties"));
            JsonNode rest = part.json().get("unevaluatedProperties");
            if (rest != null && !Evaluated.atMost(part).hasProperty(name)) {
                value = value.and(part.at(rest));
            }
        }
        return value;
    }

    private WriterConstraints andIfPresent(Subschema part, @Nullable JsonNode schema) throws SchemaMismatchException {
        return schema == null ? this : and(part.at(schema));
    }

    /** Returns the constraints on the properties that match one of the declared patterns. */
    WriterConstraints pattern(String pattern) throws SchemaMismatchException {
        WriterConstraints value = ANYTHING;
        for (Subschema part : parts) {
            value = value.andIfPresent(
                    part, part.json().path("patternProperties").get(pattern));
        }
        return value;
    }

    /** Returns the constraints on undeclared properties. */
    WriterConstraints additionalProperty() throws SchemaMismatchException {
        WriterConstraints value = ANYTHING;
        for (Subschema part : parts) {
            value = value.andIfPresent(part, part.json().get("additionalProperties"));
            JsonNode rest = part.json().get("unevaluatedProperties");
            if (rest != null && !Evaluated.atMost(part).allProperties()) {
                value = value.and(part.at(rest));
            }
        }
        return value;
    }

    /** Returns the number of leading items that have their own schemas. */
    int prefixItemCount() throws SchemaMismatchException {
        int own = parts.stream()
                .mapToInt(part -> part.json().path("prefixItems").size())
                .max()
                .orElse(0);
        for (Evaluated known : beforeUnevaluated("unevaluatedItems")) {
            own = Math.max(own, known.elements());
        }
        return own;
    }

    WriterConstraints element(int index) throws SchemaMismatchException {
        WriterConstraints value = ANYTHING;
        for (Subschema part : parts) {
            JsonNode own = part.json().path("prefixItems");
            value = value.andIfPresent(
                    part, index < own.size() ? own.get(index) : part.json().get("items"));
            JsonNode rest = part.json().get("unevaluatedItems");
            if (rest != null) {
                Evaluated known = Evaluated.atMost(part);
                value = known.allElements() || index < known.elements() ? value : value.and(part.at(rest));
            }
        }
        return value;
    }
}
