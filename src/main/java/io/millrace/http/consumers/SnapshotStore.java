package io.millrace.http.consumers;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The consumer snapshots that are replicated to every broker. Confined to the context of the {@link ConsumerHub}. */
public interface SnapshotStore {
    /** Broadcasts a consumer's snapshot without waiting. If it is lost, the client has to create a new consumer. */
    void write(JsonObject snapshot);

    /** Removes a consumer's snapshot from every broker. */
    void forget(String groupId, String name);

    Optional<JsonObject> find(String groupId, String name);
}
