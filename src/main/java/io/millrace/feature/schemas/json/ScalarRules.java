package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The compatibility rules for numeric and string keywords, {@code enum} and {@code const}. Stateless. */
final class ScalarRules {
    void check(
            Subschema part,
            WriterConstraints writerConstraints,
            Set<JsonType> types,
            String path,
            List<String> problems) {
        JsonNode json = part.json();
        Optional<List<JsonNode>> values = writerConstraints.values();
        if (values.isPresent()) {
            checkEnumerated(json, values.get(), path, problems);
            return;
        }
        for (String keyword : new String[] {"enum", "const"}) {
            boolean isOnlyNull = types.equals(EnumSet.of(JsonType.NULL))
                    && allowed(json, keyword).stream().anyMatch(JsonNode::isNull);
            if (json.has(keyword) && !isOnlyNull) {
                problems.add("at " + path + "/" + keyword + ": the writer schema allows values that are not listed.");
            }
        }
        Set<JsonType> numbers = EnumSet.copyOf(types);
        numbers.retainAll(JsonType.NUMBERS);
        if (!numbers.isEmpty()) {
            bound(
                    Bound.lower(json),
                    writerConstraints.parts().stream()
                            .map(each -> Bound.lower(each.json()))
                            .toList(),
                    path,
                    problems);
            bound(
                    Bound.upper(json),
                    writerConstraints.parts().stream()
                            .map(each -> Bound.upper(each.json()))
                            .toList(),
                    path,
                    problems);
            multipleOf(json, writerConstraints, numbers, path, problems);
        }
        if (types.contains(JsonType.STRING)) {
            atLeast(json, "minLength", writerConstraints.largest("minLength"), path, problems);
            atMost(json, "maxLength", writerConstraints.smallest("maxLength"), path, problems);
            boolean isSame = writerConstraints.all("pattern").anyMatch(json.path("pattern")::equals);
            if (json.has("pattern") && !isSame) {
                problems.add("at " + path + "/pattern: the writer schema allows strings that may not match "
                        + json.get("pattern") + ".");
            }
        }
    }

    /** Checks each value individually when the writer's values are enumerated. */
    private static void checkEnumerated(JsonNode json, List<JsonNode> values, String path, List<String> problems) {
        for (JsonNode value : values) {
            for (String keyword : new String[] {"enum", "const"}) {
                if (json.has(keyword) && !JsonValueEquality.isIn(allowed(json, keyword), value)) {
                    problems.add("at " + path + "/" + keyword + ": the writer schema allows " + value
                            + ", which is not listed.");
                    return;
                }
            }
            Optional<String> refusing = violatedKeyword(json, value);
            if (refusing.isPresent()) {
                problems.add("at " + path + "/" + refusing.get() + ": the writer schema allows " + value
                        + ", which violates the constraint " + json.get(refusing.get()) + ".");
                return;
            }
        }
    }

    private static List<JsonNode> allowed(JsonNode json, String keyword) {
        List<JsonNode> allowed = new ArrayList<>();
        if (keyword.equals("enum")) {
            json.path(keyword).forEach(allowed::add);
        } else if (json.has(keyword)) {
            allowed.add(json.get(keyword));
        }
        return allowed;
    }

    /** Returns the keyword that a number or string violates, if any. */
    private static Optional<String> violatedKeyword(JsonNode json, JsonNode value) {
        if (value.isNumber()) {
            Bound exactly = new Bound("", Optional.of(value.decimalValue()), false, 1);
            Bound lower = Bound.lower(json);
            Bound upper = Bound.upper(json);
            if (lower.value().isPresent() && !exactly.implies(lower)) {
                return Optional.of(lower.keyword());
            }
            if (upper.value().isPresent() && !exactly.opposite().implies(upper)) {
                return Optional.of(upper.keyword());
            }
            JsonNode divisor = json.path("multipleOf");
            boolean isMultiple =
                    !divisor.isNumber() || divisor.decimalValue().signum() <= 0 || isMultiple(value, divisor);
            return isMultiple ? Optional.empty() : Optional.of("multipleOf");
        }
        if (!value.isTextual()) {
            return Optional.empty();
        }
        String text = value.textValue();
        BigDecimal length = BigDecimal.valueOf(text.codePointCount(0, text.length()));
        if (json.path("minLength").isNumber()
                && length.compareTo(json.get("minLength").decimalValue()) < 0) {
            return Optional.of("minLength");
        }
        if (json.path("maxLength").isNumber()
                && length.compareTo(json.get("maxLength").decimalValue()) > 0) {
            return Optional.of("maxLength");
        }
        boolean matches = !json.path("pattern").isTextual()
                || SafePattern.compile(json.get("pattern").asText())
                        .map(known -> known.matcher(text).find())
                        .orElse(false);
        return matches ? Optional.empty() : Optional.of("pattern");
    }

    /** @param sign 1 for a lower bound, -1 for an upper one, so that the larger product is the stricter bound */
    private record Bound(String keyword, Optional<BigDecimal> value, boolean isExclusive, int sign) {
        static Bound lower(JsonNode json) {
            return of(json, "minimum", "exclusiveMinimum", 1);
        }

        static Bound upper(JsonNode json) {
            return of(json, "maximum", "exclusiveMaximum", -1);
        }

        private static Bound of(JsonNode json, String inclusive, String exclusive, int sign) {
            Optional<BigDecimal> plain = number(json.path(inclusive));
            if (json.path(exclusive).isBoolean()) { // Draft 4.
                return new Bound(inclusive, plain, json.get(exclusive).booleanValue(), sign);
            }
            Optional<BigDecimal> strict = number(json.path(exclusive));
            boolean isStrict = strict.isPresent()
                    && (plain.isEmpty() || Integer.signum(strict.get().compareTo(plain.get())) * sign >= 0);
            return new Bound(isStrict ? exclusive : inclusive, isStrict ? strict : plain, isStrict, sign);
        }

        private static Optional<BigDecimal> number(JsonNode value) {
            return value.isNumber() ? Optional.of(value.decimalValue()) : Optional.empty();
        }

        Bound opposite() {
            return new Bound(keyword, value, isExclusive, -sign);
        }

        boolean implies(Bound other) {
            if (value.isEmpty() || other.value().isEmpty()) {
                return false;
            }
            int difference = Integer.signum(value.get().compareTo(other.value().get())) * sign;
            return difference > 0 || (difference == 0 && (isExclusive || !other.isExclusive()));
        }
    }

    private static void bound(Bound read, List<Bound> written, String path, List<String> problems) {
        if (read.value().isPresent() && written.stream().noneMatch(known -> known.implies(read))) {
            problems.add("at " + path + "/" + read.keyword() + ": the writer schema allows numbers "
                    + (read.sign() > 0 ? "smaller" : "larger") + " than "
                    + read.value().get() + ".");
        }
    }

    private static void multipleOf(
            JsonNode json,
            WriterConstraints writerConstraints,
            Set<JsonType> numbers,
            String path,
            List<String> problems) {
        JsonNode divisor = json.path("multipleOf");
        if (!divisor.isNumber() || divisor.decimalValue().signum() <= 0) {
            return;
        }
        boolean holds = writerConstraints.all("multipleOf").anyMatch(known -> isMultiple(known, divisor))
                || (numbers.equals(EnumSet.of(JsonType.INTEGER)) && isMultiple(BigDecimal.ONE, divisor.decimalValue()));
        if (!holds) {
            problems.add("at " + path + "/multipleOf: the writer schema allows numbers that are not a multiple of "
                    + divisor + ".");
        }
    }

    private static boolean isMultiple(JsonNode number, JsonNode divisor) {
        return number.isNumber() && isMultiple(number.decimalValue(), divisor.decimalValue());
    }

    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        return Math.abs((long) number.scale() - divisor.scale()) < 1_000
                && number.remainder(divisor).signum() == 0;
    }

    static void atLeast(JsonNode json, String keyword, Optional<BigDecimal> known, String path, List<String> problems) {
        JsonNode wanted = json.path(keyword);
        if (wanted.isNumber()
                && wanted.decimalValue().signum() > 0
                && known.filter(value -> value.compareTo(wanted.decimalValue()) >= 0)
                        .isEmpty()) {
            problems.add("at " + path + "/" + keyword + ": the writer schema allows fewer than " + wanted + ".");
        }
    }

    static void atMost(JsonNode json, String keyword, Optional<BigDecimal> known, String path, List<String> problems) {
        JsonNode wanted = json.path(keyword);
        if (wanted.isNumber()
                && known.filter(value -> value.compareTo(wanted.decimalValue()) <= 0)
                        .isEmpty()) {
            problems.add("at " + path + "/" + keyword + ": the writer schema allows more than " + wanted + ".");
        }
    }
}
