package io.millrace.feature.search.query;

import io.millrace.filter.TextFilter;
import io.millrace.http.json.Doc;
import io.millrace.http.records.FilterExpressions;
import io.vertx.core.MultiMap;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The conditions of a search, without its range, as one CEL expression. Immutable. */
record SearchExpression(
        @Doc("Empty if every record matches") String filter) {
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
                conditions.add(condition(part.lowerName(), text));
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

    private static String condition(String parameter, String text) {
        int equals = text.indexOf('=');
        return switch (parameter) {
            case "key", "value" -> contains(parameter + "_text", text);
            case "header" ->
                equals < 1
                        ? inAnyHeader(text)
                        : "headers.exists(h, " + matches("h", "^" + escape(text.substring(0, equals)) + "$") + " && "
                                + inHeaderValue(text.substring(equals + 1)) + ")";
            default -> contains("key_text", text) + " || " + contains("value_text", text) + " || " + inAnyHeader(text);
        };
    }

    private static String inAnyHeader(String text) {
        return "headers.exists(h, " + contains("h", text) + " || " + inHeaderValue(text) + ")";
    }

    private static String inHeaderValue(String text) {
        return "headers[h] != null && " + contains("headers[h]", text);
    }

    private static String contains(String variable, String text) {
        return matches(variable, escape(text));
    }

    /** Ignores case, as a search does. */
    private static String matches(String variable, String pattern) {
        return variable + ".matches(" + Json.encode("(?i)" + pattern) + ")";
    }

    private static String escape(String text) {
        return text.replaceAll("[\\\\^$.*+?()\\[\\]{}|]", "\\\\$0");
    }
}
