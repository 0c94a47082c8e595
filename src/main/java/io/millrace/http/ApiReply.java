package io.millrace.http;

import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * A complete HTTP response. Immutable once published.
 *
 * @param mediaType empty if there is no body
 * @param headers additional headers; a response that is forwarded from another broker has none
 */
public record ApiReply(int status, String mediaType, Buffer body, Map<String, String> headers) {
    public static final String JSON = "application/json";

    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    public ApiReply(int status, String mediaType, Buffer body) {
        this(status, mediaType, body, Map.of());
    }

    public ApiReply withHeader(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new ApiReply(status, mediaType, body, Map.copyOf(all));
    }

    public static ApiReply of(int status, String mediaType, Buffer body) {
        return new ApiReply(status, mediaType, body);
    }

    public static ApiReply json(JsonObject body) {
        return of(OK, JSON, body.toBuffer());
    }

    public static ApiReply json(JsonArray body) {
        return of(OK, JSON, body.toBuffer());
    }

    /** Returns a 200 response with a record, or a list of records. */
    public static ApiReply ok(Object body) {
        return of(OK, JSON, ApiJson.write(body));
    }

    /** Reads the body of a successful response from another broker. */
    public <T> T bodyAs(Class<T> type) {
        return ApiJson.read(body, type);
    }

    public static ApiReply noContent() {
        return of(NO_CONTENT, "", Buffer.buffer());
    }

    /** Returns this response of an internal request, or throws the problem that it holds. */
    public ApiReply requireSuccess() {
        if (status < 300) {
            return this;
        }
        JsonObject problem = body.toJsonObject();
        int code = problem.getInteger("error_code");
        throw new RequestRejectedException(
                Arrays.stream(ProblemCode.values())
                        .filter(known -> known.code() == code)
                        // The schema registry reuses codes.
                        .min(Comparator.comparing(known -> !known.title().equals(problem.getString("title"))))
                        .orElse(ProblemCode.INTERNAL),
                problem.getString("detail"));
    }
}
