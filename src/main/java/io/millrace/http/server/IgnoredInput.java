package io.millrace.http.server;

import io.millrace.common.text.NameSuggestions;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.Route;
import io.millrace.http.json.RequestValidator;
import io.millrace.http.spec.Param;
import io.millrace.http.spec.RouteSpec;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a change whose handler would ignore a part of the request that could be an instruction, such as a misspelled
 * {@code dry_run}. Input that carries no instruction is accepted, because HTTP clients add it on their own. Stateless.
 */
final class IgnoredInput {
    /** What clients send when they serialize a missing body. */
    private static final Pattern NO_BODY = Pattern.compile("\\s*+(null|false|0|\"\"|\\[\\s*+])?\\s*+");

    private static final Pattern DRY_RUN_SYNONYM = Pattern.compile(
            ".*dry.*|(check|plan|preview|simulate|test|validate)(only)?|noop|pretend|whatif|execute|confirm");

    /** Names with which a client might try to narrow a deletion in the schema registry, or to keep it reversible. */
    private static final Pattern SELECTOR =
            Pattern.compile("(subject|version|context)s?|subjectprefix|soft|hard|permanent");

    /** A dry run that was appended to another parameter with a second question mark. */
    private static final Pattern DRY_RUN_IN_VALUE = Pattern.compile("(?i)\\?dry.?run");

    /** A dry run anywhere in a body, also in a nested object, or in a field that is repeated with another value. */
    private static final Pattern DRY_RUN_IN_BODY = Pattern.compile("(?i)\"dry.?run\"\\s*+:\\s*+\"?true");

    private IgnoredInput() {}

    static void checkQuery(RouteSpec spec, MultiMap query) {
        if (!spec.lenient()) {
            ApiRequestParser.checkQuery(query, spec);
        } else if (spec.destructive()) {
            MultiMap instructions = MultiMap.caseInsensitiveMultiMap();
            for (String name : query.names()) {
                if (resemblesInstruction(name, spec)
                        || query.getAll(name).stream().anyMatch(DRY_RUN_IN_VALUE.asPredicate())) {
                    Set.copyOf(query.getAll(name)).forEach(value -> instructions.add(name, value));
                }
            }
            ApiRequestParser.checkQuery(instructions, spec);
        }
    }

    /** Rejects a misspelling of a header that the route reads, such as {@code X-Idempotency-Key}. */
    static void checkHeaders(RouteSpec spec, MultiMap headers) {
        for (Param known : spec.headers()) {
            String word = letters(known.name());
            for (String name : headers.contains(known.name()) ? Set.<String>of() : headers.names()) {
                String given = letters(name);
                if (given.equals(word) || NameSuggestions.isTypo(given, word)) {
                    throw new RequestRejectedException(
                            ProblemCode.BAD_REQUEST,
                            "Unknown header '" + name + "'. Did you mean " + known.name() + "?");
                }
            }
        }
    }

    static void check(Route route, ApiRequest request) {
        RouteSpec spec = route.spec();
        if (!spec.hasDryRun()) {
            if (route.isMutating()
                    && request.query().keySet().stream().anyMatch(Param.DRY_RUN.name()::equalsIgnoreCase)) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        route.method() + " " + route.path() + " does not support dry_run. Nothing was changed.");
            }
        } else if (spec.requests().isEmpty()
                || RequestBodies.omits(
                        request.body(), spec.requests().get(0).shape().type())) {
            checkUnusedBody(route, request);
        } else if (spec.destructive()) {
            // The handler may read the body itself.
            Class<?> type = spec.requests().get(0).shape().type();
            JsonObject body = RequestBodies.parse(request.body());
            Set<String> unknown = RequestValidator.unknownFields(body, type);
            if (spec.lenient()) {
                rejectInstructions(route, request, body, unknown, "");
            } else if (!unknown.isEmpty()) {
                RequestBodies.bind(request.body(), type, false); // Throws the error that lists the valid fields.
            }
        }
    }

    private static void checkUnusedBody(Route route, ApiRequest request) {
        Buffer text = request.body();
        if (!NO_BODY.matcher(text.toString()).matches()) {
            JsonObject body = RequestBodies.parse(text);
            rejectInstructions(route, request, body, body.fieldNames(), " This route takes no body.");
            if (DRY_RUN_IN_BODY.matcher(text.toString()).find()) {
                throw new RequestRejectedException(
                        ProblemCode.UNKNOWN_FIELD,
                        "The request body asks for a dry run, but this route takes no body. Nothing was changed. Send"
                                + " dry_run=true as a query parameter.");
            }
        }
    }

    private static void rejectInstructions(
            Route route, ApiRequest request, JsonObject body, Set<String> ignored, String explanation) {
        for (String name : ignored) {
            if (isSuspect(name, route) && !changesNothing(name, body.getValue(name), request)) {
                throw new RequestRejectedException(
                        ProblemCode.UNKNOWN_FIELD,
                        "Unknown field '" + name + "' in the request body." + explanation
                                + RequestBodies.dryRunHint(body));
            }
        }
    }

    private static boolean isSuspect(String field, Route route) {
        RouteSpec spec = route.spec();
        if (!spec.destructive() && !route.operation().isEmpty()) {
            // The Strimzi bridge ignores such a body, and some of its clients send their topics to unsubscribe.
            return field.equals(Param.DRY_RUN.name());
        }
        return !spec.lenient() || resemblesInstruction(field, spec);
    }

    /** Returns whether a field is unset, declines a dry run, or repeats a name from the path. */
    private static boolean changesNothing(String name, @Nullable Object value, ApiRequest request) {
        if (value instanceof String text) {
            return text.equals(request.path().get(name))
                    || (name.equals("name") && request.path().containsValue(text));
        }
        return value == null || (value.equals(false) && letters(name).equals(letters(Param.DRY_RUN.name())));
    }

    /** Returns whether a name is one of the route's parameters in any spelling, or asks for a dry run or a narrower change. */
    private static boolean resemblesInstruction(String name, RouteSpec spec) {
        String word = letters(name);
        return DRY_RUN_SYNONYM.matcher(word).matches()
                || SELECTOR.matcher(word).matches()
                || spec.query().keySet().stream()
                        .map(IgnoredInput::letters)
                        .anyMatch(known -> word.startsWith(known) || NameSuggestions.isTypo(word, known));
    }

    private static String letters(String name) {
        StringBuilder letters = new StringBuilder(name.length());
        for (int index = 0; index < name.length(); index++) {
            char character = Character.toLowerCase(name.charAt(index));
            if (character >= 'a' && character <= 'z') {
                letters.append(character);
            }
        }
        return letters.toString();
    }
}
