package io.millrace.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Maps problems to the errors that clients of the two Kafka REST proxies expect. Stateless.
 *
 * <p>If neither proxy defines a code for a problem, both formats use the HTTP status as the code.
 */
final class ProxyErrors {
    private static final String INVALID = "Validation error on: Schema validation error";

    /** The message prefix of Confluent's REST proxy for each problem that has a five-digit code there. */
    private static final Map<ProblemCode, String> CONFLUENT = Map.of(
            ProblemCode.TOPIC_NOT_FOUND, "Topic not found. ",
            ProblemCode.PARTITION_NOT_FOUND, "Partition not found. ",
            ProblemCode.CONSUMER_NOT_FOUND, "Consumer instance not found. ",
            ProblemCode.FORMAT_MISMATCH,
                    "The requested embedded data format does not match the deserializer for this consumer instance. ",
            ProblemCode.ALREADY_SUBSCRIBED,
                    "Consumer cannot subscribe the the specified target because it has already subscribed to other topics. ",
            ProblemCode.CONSUMER_EXISTS,
                    "Consumer with specified consumer ID already exists in the specified consumer group. ",
            ProblemCode.ILLEGAL_STATE, "Illegal state: ",
            ProblemCode.NOT_SUBSCRIBED, "Illegal state: ",
            ProblemCode.BAD_CONSUMER_CONFIG, "Invalid consumer configuration: ",
            ProblemCode.BROKER_ERROR, "Kafka error: ");

    /** Other problems that it has codes for, but no fixed message prefix. */
    private static final Set<ProblemCode> ALSO_CONFLUENT = Set.of(ProblemCode.RETRIABLE);

    private static final Map<ProblemCode, String> STRIMZI = Map.of(
            ProblemCode.CONSUMER_NOT_FOUND,
            "The specified consumer instance was not found.",
            ProblemCode.CONSUMER_EXISTS,
            "A consumer instance with the specified name already exists in the Kafka Bridge.",
            ProblemCode.ALREADY_SUBSCRIBED,
            "Subscriptions to topics, partitions, and patterns are mutually exclusive.",
            ProblemCode.NOT_SUBSCRIBED,
            "Consumer is not subscribed to any topics or assigned any partitions",
            ProblemCode.FORMAT_MISMATCH,
            "Consumer format does not match the embedded format requested by the Accept header.",
            ProblemCode.UNSUPPORTED_MEDIA_TYPE,
            "Validation error on: The format of the request body is not supported");

    private ProxyErrors() {}

    /** Returns the HTTP status of the response. */
    static int status(Problem problem, ErrorFormat errorFormat) {
        if (errorFormat != ErrorFormat.STRIMZI) {
            return problem.code().status();
        }
        return switch (problem.code()) {
            case NOT_SUBSCRIBED -> 500;
            case UNSUPPORTED_MEDIA_TYPE -> 400;
            default -> problem.code().status();
        };
    }

    /** Returns the error code for the response body. */
    static int code(Problem problem, ErrorFormat errorFormat) {
        ProblemCode code = problem.code();
        boolean known = switch (errorFormat) {
            case PROBLEM, REGISTRY, ICEBERG, STORE -> true;
            case CONFLUENT -> CONFLUENT.containsKey(code) || ALSO_CONFLUENT.contains(code);
            case STRIMZI -> false;
        };
        return known ? code.code() : status(problem, errorFormat);
    }

    static JsonObject confluent(Problem problem) {
        return new JsonObject()
                .put("error_code", code(problem, ErrorFormat.CONFLUENT))
                .put("message", CONFLUENT.getOrDefault(problem.code(), "") + problem.detail());
    }

    /** Adds {@code detail}, which is more specific than the bridge's message. */
    static JsonObject strimzi(Problem problem) {
        int status = status(problem, ErrorFormat.STRIMZI);
        List<String> said = problem.strimziMessages();
        JsonObject json = new JsonObject().put("error_code", status);
        if (status == 400 && !said.isEmpty()) {
            json.put("message", INVALID).put("validation_errors", new JsonArray(said));
        } else {
            json.put("message", said.isEmpty() ? STRIMZI.getOrDefault(problem.code(), problem.detail()) : said.get(0));
        }
        return json.put("detail", problem.detail());
    }
}
