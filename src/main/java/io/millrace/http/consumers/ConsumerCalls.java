package io.millrace.http.consumers;

import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Rights;
import io.millrace.http.access.CallerHeaders;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/**
 * What a client does with its consumer, for a part of this node that is such a client: on whichever node the consumer is. Immutable.
 */
public final class ConsumerCalls {
    /** Header of the requests that are made here; none that comes over HTTP has it. */
    static final String STREAM = "stream";

    private final Map<String, ApiHandler> handlers;
    private final Rights rights;

    /** Calls these handlers, by the names under which nodes know them. */
    public ConsumerCalls(Map<String, ApiHandler> handlers) {
        this(Map.copyOf(handlers), Rights.OF_NODE);
    }

    private ConsumerCalls(Map<String, ApiHandler> handlers, Rights rights) {
        this.handlers = handlers;
        this.rights = rights;
    }

    /** The same for somebody, who gets what that caller may have. */
    public ConsumerCalls by(Rights caller) {
        return new ConsumerCalls(handlers, caller);
    }

    public Future<ApiReply> create(String groupId, JsonObject settings) {
        return call("consumer-create", groupId, "", Map.of(), settings);
    }

    public Future<ApiReply> subscribe(String groupId, String name, String topic) {
        return call(
                "consumer-subscribe",
                groupId,
                name,
                Map.of(),
                new JsonObject().put("topics", new JsonArray().add(topic)));
    }

    /** The next records; waits for the first so long. */
    public Future<ApiReply> records(String groupId, String name, long timeoutMs, int maxBytes) {
        Map<String, String> query =
                Map.of("timeout", Long.toString(timeoutMs), "max_bytes", Integer.toString(maxBytes));
        return call("consumer-records", groupId, name, query, new JsonObject());
    }

    /** Says that the consumer is still wanted, while nobody reads. */
    public Future<ApiReply> touch(String groupId, String name) {
        return call("consumer-subscription", groupId, name, Map.of(), new JsonObject());
    }

    /** Commits everything that was handed over. */
    public Future<ApiReply> commit(String groupId, String name) {
        return call("consumer-commit", groupId, name, Map.of(), new JsonObject());
    }

    public Future<ApiReply> delete(String groupId, String name) {
        return call("consumer-delete", groupId, name, Map.of(), new JsonObject());
    }

    private Future<ApiReply> call(
            String handler, String groupId, String name, Map<String, String> query, JsonObject body) {
        ApiHandler called = handlers.get(handler);
        if (called == null) {
            throw new IllegalArgumentException("unknown handler " + handler);
        }
        Map<String, String> path = new HashMap<>();
        path.put("group", groupId);
        path.put("name", name);
        Map<String, String> headers = new HashMap<>();
        CallerHeaders.write(rights.caller(), headers);
        headers.put(STREAM, "true");
        ApiRequest request =
                new ApiRequest(HttpMethod.POST, "/consumers/" + groupId, path, query, headers, body.toBuffer(), rights);
        return Future.succeededFuture(request).compose(called::handle);
    }
}
