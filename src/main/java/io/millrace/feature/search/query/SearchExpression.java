package io.millrace.feature.search.query;

import io.millrace.filter.SearchText;
import io.millrace.filter.TextFilter;
import io.millrace.http.json.Doc;
import io.millrace.http.records.FilterExpressions;
import io.vertx.core.MultiMap;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The conditions of a search, without its range, as one CEL expression. Immutable. */
record SearchExpression(
        @Doc("Empty if every record matches") String filter) {
    private static final int MAX_REPEATED_CHARS = 500;

    /** Rejects an invalid expression, which could otherwise reach across its parentheses. It is too slow for an event loop. */
    static SearchExpression of(SearchRequest request, MultiMap query) {
        request.expressions().forEach(FilterExpressions::compile);
        List<String> conditions = new ArrayList<>();
        if (!query.getAll("partitions").stream().allMatch(String::isEmpty)) {
            conditions.add("partition in " + request.partitions());
        }
        for (TextFilter.Part part : TextFilter.Part.values()) {
            String text = query.get(part.lowerName());
            if (text != null && !text.isEmpty()) {
                conditions.add(condition(part, text));
            }
        }
        conditions.addAll(request.expressions());
        return new SearchExpression(
                conditions.size() == 1
                        ? conditions.get(0)
                        : conditions.stream()
                                .map(each -> "(" + each + (each.contains("//") ? "\n)" : ")")) // Ends a comment.
                                .collect(Collectors.joining(" && ")));
    }

    private static String condition(TextFilter.Part part, String text) {
        int equals = text.indexOf('=');
        return switch (part) {
            case KEY, VALUE -> matches(part.lowerName() + "_text", pattern(text));
            case HEADER ->
                equals < 1
                        ? withPattern(text, SearchExpression::inAnyHeader)
                        : "headers.exists(h, "
                                + matches(
                                        "h",
                                        Json.encode("^" + new SearchText(text.substring(0, equals)).pattern() + "$"))
                                + " && " + inHeaderValue(pattern(text.substring(equals + 1))) + ")";
            case TEXT ->
                withPattern(
                        text,
                        pattern -> matches("key_text", pattern) + " || " + matches("value_text", pattern) + " || "
                                + inAnyHeader(pattern));
        };
    }

    /** Binds a long pattern to a variable, because the length of an expression is limited. */
    private static String withPattern(String text, UnaryOperator<String> condition) {
        String pattern = pattern(text);
        return pattern.length() <= MAX_REPEATED_CHARS
                ? condition.apply(pattern)
                : "[" + pattern + "].exists(p, " + condition.apply("p") + ")";
    }

    private static String inAnyHeader(String pattern) {
        return "headers.exists(h, " + matches("h", pattern) + " || " + inHeaderValue(pattern) + ")";
    }

    private static String inHeaderValue(String pattern) {
        return "headers[h] != null && " + matches("headers[h]", pattern);
    }

    private static String matches(String variable, String pattern) {
        return variable + ".matches(" + pattern + ")";
    }

    private static String pattern(String text) {
        return Json.encode(new SearchText(text).pattern());
    }
}
