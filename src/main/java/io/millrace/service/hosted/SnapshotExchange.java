package io.millrace.service.hosted;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Calls the {@link ConsumerHub} of every broker. Thread-safe. */
public interface SnapshotExchange {
    /** Some of the snapshots, and whether all brokers have responded. */
    record Chunk(List<JsonObject> snapshots, boolean complete) {}

    /** Sends a snapshot without waiting. If it is lost, the client has to create a new consumer. */
    void broadcast(JsonObject snapshot);

    Future<List<JsonObject>> search(String groupId, String name);

    Future<Chunk> chunk(int index);
}
