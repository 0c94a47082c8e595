package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** The compatibility rules for array keywords. Confined to one comparison. */
final class ArrayRules {
    private final JsonSchemaCompatibility rules;
    private final Exclusions exclusions;

    ArrayRules(JsonSchemaCompatibility rules, Exclusions exclusions) {
        this.rules = rules;
        this.exclusions = exclusions;
    }

    void check(Subschema part, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        JsonNode json = part.json();
        Optional<BigDecimal> most = writerConstraints.smallest("maxItems");
        elements(part, writerConstraints, most, path, problems);
        ScalarRules.atLeast(json, "minItems", writerConstraints.largest("minItems"), path, problems);
        ScalarRules.atMost(json, "maxItems", most, path, problems);
        boolean isUnique = writerConstraints.all("uniqueItems").anyMatch(JsonNode::asBoolean)
                || most.filter(count -> count.compareTo(BigDecimal.ONE) <= 0).isPresent();
        if (json.path("uniqueItems").asBoolean() && !isUnique) {
            problems.add("at " + path + "/uniqueItems: the writer schema allows duplicate items.");
        }
        if (json.has("contains") && !meetsMinContains(part, writerConstraints)) {
            problems.add("at " + path + "/contains: the writer schema allows arrays with too few matching items.");
        }
        if (json.path("maxContains").isNumber() && json.has("contains") && !meetsMaxContains(part, writerConstraints)) {
            problems.add("at " + path + "/maxContains: the writer schema allows arrays with more matching items.");
        }
    }

    private void elements(
            Subschema part,
            WriterConstraints writerConstraints,
            Optional<BigDecimal> most,
            String path,
            List<String> problems)
            throws SchemaMismatchException {
        JsonNode json = part.json();
        JsonNode own = json.path("prefixItems");
        JsonNode rest = json.get("unevaluatedItems");
        Evaluated said =
                Evaluated.atLeast(part, alternative -> rest != null && rules.accepts(alternative, writerConstraints));
        int last = Math.max(
                Math.max(own.size(), said.elements()),
                writerConstraints.prefixItemCount()); // All later items have the same schema.
        for (int index = 0; index <= last; index++) {
            int place = index;
            if (most.filter(count -> count.compareTo(BigDecimal.valueOf(place)) <= 0)
                    .isPresent()) {
                return;
            }
            JsonNode schema = index < own.size() ? own.get(index) : json.get("items");
            if (schema != null) {
                String where = path + "/items" + (index < own.size() ? "/" + index : "");
                problems.addAll(rules.compareNested(part.at(schema), writerConstraints.element(index), where));
            }
            if (rest != null && !said.allElements() && index >= said.elements()) {
                problems.addAll(rules.compareNested(
                        part.at(rest), writerConstraints.element(index), path + "/unevaluatedItems"));
            }
        }
    }

    /** Returns whether the writer schema guarantees enough items that match {@code contains}. */
    private boolean meetsMinContains(Subschema part, WriterConstraints writerConstraints)
            throws SchemaMismatchException {
        Subschema wanted = part.at(part.json().get("contains"));
        BigDecimal least = count(part, "minContains", BigDecimal.ONE);
        if (least.signum() == 0) {
            return true;
        }
        for (Subschema known : writerConstraints.parts()) {
            if (known.json().has("contains")
                    && count(known, "minContains", BigDecimal.ONE).compareTo(least) >= 0
                    && rules.acceptsNested(
                            wanted,
                            anyElement(writerConstraints)
                                    .and(known.at(known.json().get("contains"))))) {
                return true;
            }
        }
        if (writerConstraints.largest("minItems").orElse(BigDecimal.ZERO).compareTo(least) < 0) {
            return false;
        }
        for (int index = 0; index <= writerConstraints.prefixItemCount(); index++) {
            if (!rules.acceptsNested(wanted, writerConstraints.element(index))) {
                return false;
            }
        }
        return true;
    }

    private boolean meetsMaxContains(Subschema part, WriterConstraints writerConstraints)
            throws SchemaMismatchException {
        Subschema wanted = part.at(part.json().get("contains"));
        BigDecimal most = part.json().get("maxContains").decimalValue();
        if (writerConstraints
                .smallest("maxItems")
                .filter(count -> count.compareTo(most) <= 0)
                .isPresent()) {
            return true;
        }
        for (Subschema known : writerConstraints.parts()) {
            if (known.json().path("maxContains").isNumber()
                    && known.json().has("contains")
                    && known.json().get("maxContains").decimalValue().compareTo(most) <= 0
                    && exclusions.accepts(
                            known.at(known.json().get("contains")),
                            anyElement(writerConstraints).and(wanted))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the constraints that apply to all items, regardless of position. */
    private static WriterConstraints anyElement(WriterConstraints writerConstraints) throws SchemaMismatchException {
        return writerConstraints.prefixItemCount() == 0 ? writerConstraints.element(0) : WriterConstraints.ANYTHING;
    }

    private static BigDecimal count(Subschema part, String keyword, BigDecimal otherwise) {
        JsonNode count = part.json().path(keyword);
        return count.isNumber() ? count.decimalValue() : otherwise;
    }
}
