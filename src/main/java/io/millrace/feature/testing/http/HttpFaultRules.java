package io.millrace.feature.testing.http;

import io.millrace.feature.testing.fault.FaultAction;
import io.millrace.feature.testing.fault.FaultRule;
import io.millrace.http.Endpoint;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.StreamRoute;
import io.millrace.monitoring.clients.ClientKey;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Interprets the fault rules whose API is a part of the application API. Stateless. */
final class HttpFaultRules {
    private static final String ANY = "Http";
    private static final String PRODUCE = "HttpProduce";
    private static final String RECEIVE = "HttpReceive";
    private static final String ACKNOWLEDGE = "HttpAcknowledge";
    private static final String STREAM = "HttpStream";
    private static final String COMMIT = "HttpCommit";
    private static final List<String> APIS = List.of(ANY, PRODUCE, RECEIVE, ACKNOWLEDGE, STREAM, COMMIT);

    /** One error for each status, starting with those that clients should retry. */
    private static final List<ProblemCode> ERRORS = List.of(
            ProblemCode.THROTTLED,
            ProblemCode.INTERNAL,
            ProblemCode.NOT_READY,
            ProblemCode.TIMED_OUT,
            ProblemCode.DISK_FULL,
            ProblemCode.BAD_REQUEST,
            ProblemCode.LOGIN_NEEDED,
            ProblemCode.NOT_ALLOWED,
            ProblemCode.TOPIC_NOT_FOUND,
            ProblemCode.ILLEGAL_STATE,
            ProblemCode.RECORD_TOO_LARGE,
            ProblemCode.UNPROCESSABLE);

    private HttpFaultRules() {}

    /** Returns whether a rule is meant for HTTP. No Kafka API has such a name. */
    static boolean covers(FaultRule rule) {
        return rule.api() != null && rule.api().regionMatches(true, 0, ANY, 0, ANY.length());
    }

    /**
     * Returns the rule with the standard spelling of its API.
     *
     * @throws RequestRejectedException if the rule is invalid, or no request can ever match it
     */
    static FaultRule normalize(FaultRule rule) {
        rule.validationError().ifPresent(message -> {
            throw invalid(message);
        });
        String text = Objects.requireNonNull(rule.api());
        String api = APIS.stream()
                .filter(text.replaceAll("[_-]", "")::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                        invalid("Unknown API '" + text + "'. For HTTP, use one of " + String.join(", ", APIS) + "."));
        if (rule.transactionalId() != null || (api.equals(PRODUCE) && rule.group() != null)) {
            throw invalid(api + " requests cannot be selected by '"
                    + (rule.transactionalId() != null ? "transactional_id" : "group")
                    + "'. Use another selector, such as 'topic'.");
        }
        if (api.equals(STREAM) && rule.action() == FaultAction.LOSE_ACK) {
            throw invalid("The action lose_ack does not support streams. Use disconnect.");
        }
        if (rule.error() != null) {
            error(rule.error());
        }
        return rule.withNames(api, rule.error());
    }

    static ProblemCode error(String status) {
        return ERRORS.stream()
                .filter(code -> status.equals(Integer.toString(code.status())))
                .findFirst()
                .orElseThrow(() -> invalid("The error of an HTTP request must be one of the statuses "
                        + ERRORS.stream().map(ProblemCode::status).sorted().toList() + ", but is '" + status + "'."));
    }

    /** Returns whether a normalized rule selects a request. */
    static boolean matches(FaultRule rule, Endpoint endpoint, RoutingContext context) {
        String group =
                context.pathParams().getOrDefault("group", context.queryParams().get("group"));
        return (ANY.equals(rule.api()) || apiOf(endpoint).equals(rule.api()))
                && !(endpoint instanceof StreamRoute && rule.action() == FaultAction.LOSE_ACK)
                && selects(rule.topic(), context.pathParam("topic"))
                && selects(rule.group(), group)
                && selects(rule.clientId(), context.request().getHeader(ClientKey.HTTP_HEADER));
    }

    private static String apiOf(Endpoint endpoint) {
        if (endpoint.produces()) {
            return PRODUCE;
        }
        return switch (endpoint.path().substring(endpoint.path().lastIndexOf('/') + 1)) {
            case "receive" -> RECEIVE;
            case "accept", "release", "reject", "extend" -> ACKNOWLEDGE;
            case "stream" -> STREAM;
            case "commit" -> COMMIT;
            default -> ANY;
        };
    }

    private static boolean selects(@Nullable String wanted, @Nullable String name) {
        return wanted == null || wanted.equals(name);
    }

    private static RequestRejectedException invalid(String message) {
        return new RequestRejectedException(ProblemCode.UNPROCESSABLE, message);
    }
}
