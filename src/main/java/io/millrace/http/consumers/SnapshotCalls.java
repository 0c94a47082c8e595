package io.millrace.http.consumers;

import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.service.hosted.ConsumerHub;
import io.millrace.service.hosted.SnapshotExchange;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** Exchanges consumer snapshots between brokers. Thread-safe because it has no mutable state. */
public record SnapshotCalls(ScatterGather brokers) implements SnapshotExchange {
    private static final BrokerCall<JsonObject, List<JsonObject>> STORE = call("consumer-note");
    private static final BrokerCall<JsonObject, List<JsonObject>> SEARCH = call("consumer-note-search");
    private static final BrokerCall<JsonObject, List<JsonObject>> CHUNK = call("consumer-notes");

    private static BrokerCall<JsonObject, List<JsonObject>> call(String name) {
        return BrokerCall.ofList(name, JsonObject.class, JsonObject.class);
    }

    /** Starts serving the calls of all brokers. */
    public void serve(ConsumerHub hub) {
        serve(hub, STORE, snapshot -> {
            hub.onSnapshot(snapshot);
            return List.of();
        });
        serve(
                hub,
                SEARCH,
                wanted -> hub.snapshot(wanted.getString("group"), wanted.getString("name")).stream()
                        .toList());
        serve(hub, CHUNK, wanted -> hub.snapshotChunk(wanted.getInteger("part")));
    }

    private void serve(
            ConsumerHub hub,
            BrokerCall<JsonObject, List<JsonObject>> call,
            Function<JsonObject, List<JsonObject>> handler) {
        brokers.serve(call, argument -> hub.run("", "", () -> Future.succeededFuture(handler.apply(argument))));
    }

    @Override
    public void broadcast(JsonObject snapshot) {
        brokers.query(STORE, snapshot);
    }

    @Override
    public Future<List<JsonObject>> search(String groupId, String name) {
        return brokers.query(SEARCH, JsonObject.of("group", groupId, "name", name))
                .map(Gathered::results);
    }

    @Override
    public Future<Chunk> chunk(int index) {
        return brokers.query(CHUNK, JsonObject.of("part", index))
                .map(found -> new Chunk(found.results(), found.unresponsive().isEmpty()));
    }
}
