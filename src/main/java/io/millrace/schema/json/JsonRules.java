package io.millrace.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.common.Quoted;
import io.millrace.schema.MisfitException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Checks whether a reader schema accepts every document that a writer schema allows. It reports compatibility only if
 * the keywords prove it, with two exceptions that Confluent Schema Registry also makes: a newly required property may
 * be missing if it has a default, and {@code oneOf} alternatives are assumed to be disjoint unless two are certain to
 * match at once. Intermediate proofs make no exceptions. Confined to one comparison.
 */
final class JsonRules {
    private static final int MAX_COMPARISONS = 20_000;
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_DEPTH = 200;
    private static final List<String> CONDITION = List.of("if", "then", "else");

    private record Question(Subschema reader, Set<Subschema> written) {}

    /** The incompatibilities of a failed comparison, and the path at which they were reported. */
    private record Reasons(String path, List<String> problems) {
        List<String> at(String other) {
            return problems.stream()
                    .map(problem -> problem.startsWith("at " + path)
                            ? "at " + other + problem.substring(3 + path.length())
                            : problem)
                    .toList();
        }
    }

    private final boolean exact;
    private final JsonRules proofs;
    private final AtomicInteger comparisons;
    private final SameMeaning meaning;
    private final Cases cases;
    private final Exclusions exclusions;
    private final ScalarRules scalars = new ScalarRules();
    private final ObjectRules objects;
    private final ArrayRules arrays;

    /** The comparisons in progress, each with its depth in the document. */
    private final Map<Question, Integer> open = new HashMap<>();
    /**
     * The comparisons that were assumed to succeed while in progress, because recursive schemas are proved
     * coinductively.
     */
    private final Set<Question> assumed = new HashSet<>();

    private final Set<Question> proved = new HashSet<>();
    private final Map<Question, Reasons> refuted = new HashMap<>();
    private boolean shaken;
    private int depth;

    JsonRules() {
        this(false, new AtomicInteger(), new SameMeaning(), new Cases());
    }

    /** Returns the rules without the two exceptions, as needed for proofs. */
    static JsonRules exact() {
        return new JsonRules().proofs;
    }

    private JsonRules(boolean exact, AtomicInteger comparisons, SameMeaning meaning, Cases cases) {
        this.exact = exact;
        this.comparisons = comparisons;
        this.meaning = meaning;
        this.cases = cases;
        this.proofs = exact ? this : new JsonRules(true, comparisons, meaning, cases);
        this.exclusions = new Exclusions(proofs);
        this.objects = new ObjectRules(this, exclusions, cases, exact);
        this.arrays = new ArrayRules(this, exclusions);
    }

    List<String> problems(Subschema reader, Subschema writer) {
        try {
            List<String> problems = settled(reader, Written.of(writer), "#");
            return problems.size() <= MAX_PROBLEMS ? problems : List.copyOf(problems.subList(0, MAX_PROBLEMS));
        } catch (MisfitException incomparable) {
            return List.of("the schemas cannot be compared: " + Quoted.ended(incomparable.getMessage()));
        }
    }

    /** Repeats the comparison until no proof depends on a refuted assumption. */
    private List<String> settled(Subschema reader, Written written, String path) throws MisfitException {
        while (true) {
            shaken = false;
            List<String> problems = compare(reader, written, path);
            if (!shaken) {
                return problems;
            }
            proved.clear();
            assumed.clear();
        }
    }

    boolean takes(Subschema reader, Written written) throws MisfitException {
        return (open.isEmpty() ? settled(reader, written, "") : compare(reader, written, "")).isEmpty();
    }

    /** Returns the reasons why the reader schema rejects a property or item of the writer's values. */
    List<String> within(Subschema reader, Written part, String path) throws MisfitException {
        depth++;
        List<String> problems = compare(reader, part, path);
        depth--;
        return problems;
    }

    boolean takesWithin(Subschema reader, Written part) throws MisfitException {
        return within(reader, part, "").isEmpty();
    }

    /** Returns the reasons why the reader schema rejects the writer's values. */
    List<String> compare(Subschema reader, Written written, String path) throws MisfitException {
        if (reader.isAnything() || Exclusions.isImpossible(written) || isAmong(reader, written)) {
            return List.of();
        }
        Question question = new Question(reader, Set.copyOf(written.parts()));
        Reasons reasons = refuted.get(question);
        if (reasons != null) {
            return reasons.at(path);
        }
        Integer before = open.get(question);
        if (proved.contains(question) || (before != null && before < depth)) {
            if (before != null) {
                assumed.add(question);
            }
            return List.of();
        }
        if (before != null) {
            return List.of("at " + path + ": cannot determine whether the writer schema allows excluded values.");
        }
        if (comparisons.incrementAndGet() > MAX_COMPARISONS || open.size() > MAX_DEPTH) {
            throw new MisfitException("they have too many nested alternatives");
        }
        open.put(question, depth);
        List<String> problems = new ArrayList<>();
        for (Subschema part : reader.parts()) {
            if (!isAmong(part, written)) {
                part(part, written, path, problems);
            }
        }
        List<String> left = problems.isEmpty() ? problems : byCases(reader, written, path, problems);
        open.remove(question);
        if (left.isEmpty()) {
            proved.add(question);
        } else {
            refuted.put(question, new Reasons(path, left));
            shaken |= assumed.contains(question);
        }
        return left;
    }

    private boolean isAmong(Subschema schema, Written written) throws MisfitException {
        for (Subschema part : written.parts()) {
            if (meaning.of(schema, part)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the writer schema has equivalent constraints for the given keywords. */
    boolean isKnown(Subschema part, List<String> keywords, Written written) throws MisfitException {
        Subschema wanted = cases.only(part, keywords);
        for (Subschema known : written.parts()) {
            if (known.json().has(keywords.get(0)) && meaning.of(wanted, cases.only(known, keywords))) {
                return true;
            }
        }
        return false;
    }

    /** Retries a failed comparison separately for each of the writer's alternatives. */
    private List<String> byCases(Subschema reader, Written written, String path, List<String> problems)
            throws MisfitException {
        for (Subschema part : written.parts()) {
            for (String keyword : Cases.DIVIDING) {
                List<Subschema> alternatives = cases.of(part, keyword);
                if (alternatives.isEmpty()) {
                    continue;
                }
                Written others = written.without(part);
                for (Subschema alternative : alternatives) {
                    List<String> remaining = compare(reader, others.and(alternative), path);
                    if (!remaining.isEmpty()) {
                        return remaining.size() < problems.size() ? remaining : problems;
                    }
                }
                return List.of();
            }
        }
        return problems;
    }

    private void part(Subschema part, Written written, String path, List<String> problems) throws MisfitException {
        if (part.isNothing()) {
            problems.add("at " + path + ": the reader schema allows no value here.");
            return;
        }
        Set<JsonType> types = written.types();
        if (part.json().has("type")) {
            Set<JsonType> lost = EnumSet.copyOf(types);
            lost.removeAll(JsonType.named(part.json().get("type")));
            if (!lost.isEmpty()) {
                problems.add("at " + path + ": the reader schema expects "
                        + JsonType.list(JsonType.named(part.json().get("type"))) + ", but the writer schema allows "
                        + JsonType.list(types) + ".");
                return;
            }
        }
        if (exact && Keywords.UNCHECKED.stream().anyMatch(part.json()::has)) {
            problems.add("at " + path + ": other validators may enforce the format.");
        }
        scalars.check(part, written, types, path, problems);
        if (types.contains(JsonType.OBJECT)) {
            objects.check(part, written, path, problems);
        }
        if (types.contains(JsonType.ARRAY)) {
            arrays.check(part, written, path, problems);
        }
        alternatives(part, "anyOf", written, path, problems);
        alternatives(part, "oneOf", written, path, problems);
        conditions(part, written, path, problems);
    }

    private void alternatives(Subschema part, String keyword, Written written, String path, List<String> problems)
            throws MisfitException {
        JsonNode alternatives = part.json().path(keyword);
        if (!alternatives.isArray() || isKnown(part, List.of(keyword), written)) {
            return;
        }
        int taken = -1;
        for (int index = 0;
                index < alternatives.size() && taken < 0;
                index++) { // Fast path, which is usually sufficient.
            taken = isAmong(part.at(alternatives.get(index)), written) ? index : -1;
        }
        List<String> closest = List.of();
        for (int index = 0; index < alternatives.size() && taken < 0; index++) {
            List<String> reasons =
                    compare(part.at(alternatives.get(index)), written, path + "/" + keyword + "/" + index);
            taken = reasons.isEmpty() ? index : -1;
            closest = closest.isEmpty() || reasons.size() < closest.size() ? reasons : closest;
        }
        if (taken < 0) {
            problems.add(
                    "at " + path + "/" + keyword + ": no alternative accepts all values that the writer schema allows"
                            + (closest.isEmpty() ? "." : ". The closest alternative fails " + closest.get(0)));
        }
        for (int index = 0; index < alternatives.size() && taken >= 0 && keyword.equals("oneOf"); index++) {
            if (index != taken && fitsToo(part.at(alternatives.get(index)), written)) {
                problems.add("at " + path + "/oneOf: the writer schema allows values that match both alternatives "
                        + taken + " and " + index + ", but exactly one must match.");
                return;
            }
        }
    }

    private boolean fitsToo(Subschema other, Written written) throws MisfitException {
        return (exact || proofs.takes(other, written)) && !exclusions.isExcluded(other, written);
    }

    private void conditions(Subschema part, Written written, String path, List<String> problems)
            throws MisfitException {
        JsonNode json = part.json();
        if (json.has("not")
                && !isKnown(part, List.of("not"), written)
                && !exclusions.isExcluded(part.at(json.get("not")), written)) {
            problems.add("at " + path + "/not: the writer schema allows values that are excluded here.");
        }
        if (!json.has("if") || isKnown(part, CONDITION, written)) {
            return;
        }
        Subschema condition = part.at(json.get("if"));
        if (json.has("then") && !exclusions.isExcluded(condition, written)) {
            Written those = exclusions.withConsequences(written.and(condition));
            problems.addAll(compare(part.at(json.get("then")), those, path + "/then"));
        }
        if (json.has("else") && !proofs.takes(condition, written)) {
            Written others = exclusions.withConsequences(written.and(cases.not(part, "if")));
            problems.addAll(compare(part.at(json.get("else")), others, path + "/else"));
        }
    }
}
