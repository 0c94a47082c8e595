package io.millrace.http.consumers;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.RouteTable;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Hosts HTTP consumers that do not commit offsets. Clients select the type when they create a consumer, and then use
 * the same routes as for any other. Requests arrive on the context of the {@link ConsumerHub}, which limits the number of
 * consumers and keeps their names unique. All times are monotonic.
 */
public interface ConsumerType {
    /** Returns the value of the {@code type} field that selects this type. */
    String name();

    /** Adds the routes that only this type has. Called once, during broker startup. */
    void addRoutes(RouteTable.Builder routes, ConsumerResource resource);

    /** Returns the number of consumers on this broker. */
    int size();

    /** Returns whether the consumer exists here or can be restored from a snapshot. */
    boolean has(String groupId, String name);

    /** Creates a consumer and returns its name. */
    String create(String groupId, JsonObject settings, String memberId, long nowMs);

    Future<ApiReply> delete(ApiRequest request, long nowMs);

    Future<ApiReply> subscribe(ApiRequest request, long nowMs);

    Future<ApiReply> subscription(ApiRequest request, long nowMs);

    Future<ApiReply> unsubscribe(ApiRequest request, long nowMs);

    Future<ApiReply> records(ApiRequest request, long nowMs);

    /** Handles a poll response that did not reach the client. */
    Future<ApiReply> undelivered(ApiRequest request, long nowMs);

    /** Rejects a request to assign partitions, to seek, or to read or commit offsets. */
    Future<ApiReply> rejectOffsetRequest(ApiRequest request, long nowMs);

    /** Discards a consumer that has moved to another broker. */
    void onMoved(String groupId, String name);

    /** Sends the consumers' heartbeats, and closes those idle since the given time. Called periodically. */
    void check(long nowMs, long idleSinceMs);

    /** The extension through which a feature adds a consumer type. */
    @FunctionalInterface
    interface Factory {
        ConsumerType create(SnapshotStore snapshots);
    }

    /** A request handler for consumers of another type than the default. */
    @FunctionalInterface
    interface Handler {
        Future<ApiReply> handle(ConsumerType type, ApiRequest request, long nowMs);
    }
}
