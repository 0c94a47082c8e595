package io.millrace.http.cluster;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.json.ApiJson;
import io.millrace.security.access.Caller;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A typed call that a broker makes to itself or to another broker. Between brokers, it shares the message of forwarded
 * HTTP requests, with the argument as the JSON body. Earlier versions read some fields of the argument from the path
 * or query parameters instead, which {@link #inPath} and {@link #inQuery} declare. Immutable.
 *
 * @param <Q> the argument
 * @param <R> the result
 */
public final class BrokerCall<Q, R> {
    /** The argument or result of a call that has none. */
    public record None() {}

    public static final None NONE = new None();

    /** The argument of a call about one topic. */
    public record OfTopic(String topic) {}

    /** The fields of the argument that are not sent as fields of the body. */
    private record Layout(List<String> path, List<String> query, String wholeBody, List<String> flags) {
        static final Layout PLAIN = new Layout(List.of(), List.of(), "", List.of());
    }

    private final String name;
    private final Class<Q> argument;
    private final Layout layout;
    private final Function<R, ApiReply> writeResult;
    private final Function<ApiReply, R> readResult;

    private BrokerCall(
            String name,
            Class<Q> argument,
            Layout layout,
            Function<R, ApiReply> writeResult,
            Function<ApiReply, R> readResult) {
        this.name = name;
        this.argument = argument;
        this.layout = layout;
        this.writeResult = writeResult;
        this.readResult = readResult;
    }

    /** Declares a call whose name is the same on every broker. A {@link Buffer} result is sent as it is. */
    public static <Q, R> BrokerCall<Q, R> of(String name, Class<Q> argument, Class<R> result) {
        return new BrokerCall<>(
                name,
                argument,
                Layout.PLAIN,
                value -> value instanceof Buffer bytes
                        ? ApiReply.of(200, "application/octet-stream", bytes)
                        : ApiReply.ok(value),
                reply -> result == None.class
                        ? result.cast(NONE)
                        : result == Buffer.class ? result.cast(reply.body()) : reply.bodyAs(result));
    }

    /** Declares a call for {@link ScatterGather}. */
    public static <Q, T> BrokerCall<Q, List<T>> ofList(String name, Class<Q> argument, Class<T> element) {
        return new BrokerCall<>(
                name, argument, Layout.PLAIN, ApiReply::ok, reply -> ApiJson.readList(reply.body(), element));
    }

    /** Returns a call that sends these fields as path parameters. */
    public BrokerCall<Q, R> inPath(String... fields) {
        return with(new Layout(List.of(fields), layout.query(), layout.wholeBody(), layout.flags()));
    }

    /** Returns a call that sends these fields as query parameters, unless they are null. */
    public BrokerCall<Q, R> inQuery(String... fields) {
        return with(new Layout(layout.path(), List.of(fields), layout.wholeBody(), layout.flags()));
    }

    /** Returns a call that sends the value of this field, an object, as the whole body. */
    public BrokerCall<Q, R> asBody(String field) {
        return with(new Layout(layout.path(), layout.query(), field, layout.flags()));
    }

    /** Returns a call that also sends this header, with the value {@code true}. */
    public BrokerCall<Q, R> withHeader(String header) {
        return with(new Layout(layout.path(), layout.query(), layout.wholeBody(), List.of(header)));
    }

    private BrokerCall<Q, R> with(Layout other) {
        return new BrokerCall<>(name, argument, other, writeResult, readResult);
    }

    String name() {
        return name;
    }

    ForwardRpc message(Q value, Caller caller) {
        Map<String, String> headers = new HashMap<>();
        CallerHeaders.write(caller, headers);
        layout.flags().forEach(flag -> headers.put(flag, "true"));
        Buffer json = ApiJson.write(value);
        if (layout.equals(Layout.PLAIN)) {
            return new ForwardRpc(name, "POST", name, Map.of(), Map.of(), headers, json);
        }
        JsonObject fields = json.toJsonObject();
        Map<String, String> path = take(layout.path(), fields);
        Map<String, String> query = take(layout.query(), fields);
        JsonObject body = layout.wholeBody().isEmpty() ? fields : fields.getJsonObject(layout.wholeBody());
        return new ForwardRpc(name, "POST", name, path, query, headers, body.toBuffer());
    }

    private static Map<String, String> take(List<String> names, JsonObject fields) {
        Map<String, String> taken = new HashMap<>();
        for (String field : names) {
            Object value = fields.remove(field);
            if (value != null) {
                taken.put(field, value.toString());
            }
        }
        return taken;
    }

    /** An earlier version may send a client's request as the call, so undeclared parameters are ignored. */
    Q argumentOf(ApiRequest received) {
        Buffer body = received.body().length() == 0 ? Buffer.buffer("{}") : received.body();
        if (layout.equals(Layout.PLAIN)) {
            return ApiJson.read(body, argument);
        }
        JsonObject fields = layout.wholeBody().isEmpty()
                ? body.toJsonObject()
                : JsonObject.of(layout.wholeBody(), body.toJsonObject());
        layout.path().forEach(field -> fields.put(field, received.pathParameter(field)));
        layout.query().forEach(field -> received.queryParameter(field).ifPresent(value -> fields.put(field, value)));
        return ApiJson.read(fields.toBuffer(), argument);
    }

    ApiReply reply(R result) {
        return writeResult.apply(result);
    }

    /** Throws the problem of an error response. */
    R resultOf(ApiReply reply) {
        return readResult.apply(reply.requireSuccess());
    }
}
