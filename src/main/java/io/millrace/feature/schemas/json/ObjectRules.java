package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The compatibility rules for object keywords. Confined to one comparison. */
final class ObjectRules {
    private final JsonSchemaCompatibility rules;
    private final Exclusions exclusions;
    private final SchemaCases schemaCases;
    private final boolean exact;

    ObjectRules(JsonSchemaCompatibility rules, Exclusions exclusions, SchemaCases schemaCases, boolean exact) {
        this.rules = rules;
        this.exclusions = exclusions;
        this.schemaCases = schemaCases;
        this.exact = exact;
    }

    void check(Subschema part, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        JsonNode json = part.json();
        for (Map.Entry<String, JsonNode> property : json.path("properties").properties()) {
            property(part.at(property.getValue()), writerConstraints, property.getKey(), path, problems);
        }
        for (Map.Entry<String, JsonNode> pattern :
                json.path("patternProperties").properties()) {
            checkPattern(part.at(pattern.getValue()), pattern.getKey(), writerConstraints, path, problems);
        }
        checkAdditional(part, writerConstraints, path, problems);
        required(part, writerConstraints, path, problems);
        dependencies(part, writerConstraints, path, problems);
        if (json.has("propertyNames") && !acceptsNames(part, writerConstraints)) {
            problems.add("at " + path + "/propertyNames: the writer schema allows other property names.");
        }
        int least = writerConstraints.required().size();
        Optional<BigDecimal> minimum = Stream.concat(
                        writerConstraints.largest("minProperties").stream(), Stream.of(BigDecimal.valueOf(least)))
                .max(BigDecimal::compareTo);
        ScalarRules.atLeast(json, "minProperties", minimum, path, problems);
        boolean isClosed = writerConstraints.all("additionalProperties").anyMatch(ObjectRules::isFalse)
                && writerConstraints.patterns().isEmpty();
        Optional<BigDecimal> known = isClosed
                ? Optional.of(BigDecimal.valueOf(writerConstraints.properties().size()))
                : Optional.empty();
        Optional<BigDecimal> maximum = Stream.concat(
                        writerConstraints.smallest("maxProperties").stream(), known.stream())
                .min(BigDecimal::compareTo);
        ScalarRules.atMost(json, "maxProperties", maximum, path, problems);
    }

    private static boolean isFalse(JsonNode value) {
        return value.isBoolean() && !value.booleanValue();
    }

    private void property(
            Subschema schema, WriterConstraints writerConstraints, String name, String path, List<String> problems)
            throws SchemaMismatchException {
        WriterConstraints value = writerConstraints.property(name);
        String place = path + "/properties/" + name;
        if (value.parts().isEmpty() && !schema.acceptsAll()) {
            if (!rules.acceptsNested(schema, value)) {
                problems.add("at " + place
                        + ": the property was added to an open content model, so existing data can have any value for"
                        + " it. The writer schema does not set additionalProperties: false.");
            }
        } else {
            problems.addAll(rules.compareNested(schema, value, place));
        }
    }

    /** Checks all properties that may match the pattern. */
    private void checkPattern(
            Subschema schema, String pattern, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        String place = path + "/patternProperties/" + pattern;
        Optional<Pattern> known = SafePattern.compile(pattern);
        for (String name : writerConstraints.properties()) {
            if (known.map(expression -> expression.matcher(name).find()).orElse(true)) {
                problems.addAll(rules.compareNested(schema, writerConstraints.property(name), place));
            }
        }
        if (writerConstraints.patterns().contains(pattern)) {
            problems.addAll(rules.compareNested(schema, writerConstraints.pattern(pattern), place));
            return;
        }
        for (String other : writerConstraints.patterns()) {
            problems.addAll(rules.compareNested(schema, writerConstraints.pattern(other), place));
        }
        problems.addAll(rules.compareNested(schema, writerConstraints.additionalProperty(), place));
    }

    /** Checks all properties that the reader schema does not declare. */
    private void checkAdditional(
            Subschema part, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        JsonNode json = part.json();
        if (json.has("additionalProperties")) {
            Evaluated named = Evaluated.atLeast(
                    schemaCases.only(part, List.of("properties", "patternProperties")), alternative -> false);
            checkAdditional(
                    part.at(json.get("additionalProperties")),
                    named,
                    writerConstraints,
                    path + "/additionalProperties",
                    problems);
        }
        if (json.has("unevaluatedProperties")) {
            Evaluated said = Evaluated.atLeast(part, alternative -> rules.accepts(alternative, writerConstraints));
            if (!said.allProperties()) {
                checkAdditional(
                        part.at(json.get("unevaluatedProperties")),
                        said,
                        writerConstraints,
                        path + "/unevaluatedProperties",
                        problems);
            }
        }
    }

    private void checkAdditional(
            Subschema schema, Evaluated named, WriterConstraints writerConstraints, String place, List<String> problems)
            throws SchemaMismatchException {
        if (schema.acceptsAll()) {
            return;
        }
        for (String name : writerConstraints.properties()) {
            if (!named.hasProperty(name) && !rules.acceptsNested(schema, writerConstraints.property(name))) {
                problems.add("at " + place + ": the writer schema allows property " + name
                        + ", but the reader schema does not.");
            }
        }
        for (String pattern : writerConstraints.patterns()) {
            if (!named.patterns().contains(pattern)
                    && !rules.acceptsNested(schema, writerConstraints.pattern(pattern))) {
                problems.add("at " + place + ": the writer schema allows properties that match " + pattern + ".");
            }
        }
        if (!rules.acceptsNested(schema, writerConstraints.additionalProperty())) {
            problems.add(
                    "at " + place + ": the writer schema allows additional properties that the reader schema rejects.");
        }
    }

    private void required(Subschema part, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        Set<String> known = writerConstraints.required();
        for (JsonNode name : part.json().path("required")) {
            if (!known.contains(name.asText()) && !hasDefault(part, name.asText())) {
                problems.add("at " + path + "/required: property " + name.asText()
                        + " is not required by the writer schema and has no default value.");
            }
        }
    }

    /** A reader fills in the default for a missing property. */
    private boolean hasDefault(Subschema part, String name) throws SchemaMismatchException {
        JsonNode property = part.json().path("properties").get(name);
        return !exact
                && property != null
                && part.at(property).parts().stream()
                        .anyMatch(each -> each.json().has("default"));
    }

    private void dependencies(Subschema part, WriterConstraints writerConstraints, String path, List<String> problems)
            throws SchemaMismatchException {
        for (String keyword : new String[] {"dependentRequired", "dependentSchemas"}) {
            for (Map.Entry<String, JsonNode> dependency :
                    part.json().path(keyword).properties()) {
                String name = dependency.getKey();
                if (Exclusions.isImpossible(writerConstraints.property(name))) {
                    continue;
                }
                String place = path + "/" + keyword + "/" + name;
                WriterConstraints those =
                        exclusions.withConsequences(writerConstraints.and(schemaCases.requiring(part, name)));
                if (keyword.equals("dependentSchemas")) {
                    problems.addAll(rules.compare(part.at(dependency.getValue()), those, place));
                } else if (!those.required().containsAll(texts(dependency.getValue()))) {
                    problems.add("at " + place + ": the dependent properties are not required by the writer schema.");
                }
            }
        }
    }

    private static Set<String> texts(JsonNode list) {
        Set<String> texts = new HashSet<>();
        list.forEach(each -> texts.add(each.asText()));
        return texts;
    }

    /** Returns whether every property name that the writer allows satisfies {@code propertyNames}. */
    private boolean acceptsNames(Subschema part, WriterConstraints writerConstraints) throws SchemaMismatchException {
        Subschema allowed = part.at(part.json().get("propertyNames"));
        WriterConstraints name = WriterConstraints.of(schemaCases.name(part, "$comment", ""));
        for (Subschema known : writerConstraints.parts()) {
            JsonNode names = known.json().get("propertyNames");
            name = names == null ? name : name.and(known.at(names));
        }
        if (rules.acceptsNested(allowed, name)) {
            return true;
        }
        if (!Exclusions.isImpossible(writerConstraints.additionalProperty())) {
            return false;
        }
        for (String property : writerConstraints.properties()) {
            if (!Exclusions.isImpossible(writerConstraints.property(property))
                    && !rules.acceptsNested(allowed, name.and(schemaCases.name(part, "const", property)))) {
                return false;
            }
        }
        for (String pattern : writerConstraints.patterns()) {
            if (!rules.acceptsNested(allowed, name.and(schemaCases.name(part, "pattern", pattern)))) {
                return false;
            }
        }
        return true;
    }
}
