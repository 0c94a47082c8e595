package io.millrace.http.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.SystemClock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.testkit.Await;
import io.millrace.testkit.FakeDataServices;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsumerHubTest {
    private static final int CONSUMERS = 3;

    private final Vertx vertx = Vertx.vertx();
    private final List<Throwable> unhandled = new CopyOnWriteArrayList<>();
    private final Elsewhere groups = new Elsewhere();

    /** Groups that another node coordinates, which is known at once. */
    private static final class Elsewhere implements GroupService {
        private final AtomicInteger asked = new AtomicInteger();

        @Override
        public <R> Future<Outcome<R>> submit(String groupId, GroupCommand<R> command) {
            asked.incrementAndGet();
            return Future.succeededFuture(Outcome.refused(OperationError.Reason.NOT_COORDINATOR, "elsewhere"));
        }

        @Override
        public Future<Outcome<ListGroups.Reply>> list(ListGroups command) {
            throw new UnsupportedOperationException("not asked here");
        }
    }

    /** A consumer type that only keeps snapshots. */
    private record SnapshotOnly(SnapshotStore snapshots) implements ConsumerType {
        @Override
        public String name() {
            return "other";
        }

        @Override
        public void addRoutes(RouteTable.Builder routes, ConsumerResource resource) {}

        @Override
        public int size() {
            return 0;
        }

        @Override
        public boolean has(String groupId, String name) {
            return snapshots
                    .find(groupId, name)
                    .filter(snapshot -> name().equals(snapshot.getString("type")))
                    .isPresent();
        }

        @Override
        public String create(String groupId, JsonObject settings, String memberId, long nowMs) {
            snapshots.write(settings.copy().put("group", groupId));
            return settings.getString("name");
        }

        @Override
        public Future<ApiReply> delete(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> subscribe(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> subscription(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> unsubscribe(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> records(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> undelivered(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<ApiReply> rejectOffsetRequest(ApiRequest request, long nowMs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onMoved(String groupId, String name) {}

        @Override
        public void check(long nowMs, long idleSinceMs) {}
    }

    private final HttpMemory memory =
            new HttpMemory(1 << 20, new HeapBudget(256 << 20, Map.of(HeapUse.HTTP, 1L << 20)));

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** The hub of a node that has just started. */
    private ConsumerHub hub(int nodeId) {
        ClusterState nodes = ClusterState.empty(1).apply(List.of(registered(1), registered(2)));
        ClusterView cluster = nodes::image;
        FakeDataServices data = new FakeDataServices();
        EventBusPeerCalls peers = new EventBusPeerCalls(vertx, nodeId);
        ForwardedRequests forwarded = new ForwardedRequests(peers, nodeId, AclAuthorizer.DISABLED);
        forwarded.serve().await();
        ConsumerHub.Dependencies ports = new ConsumerHub.Dependencies(
                vertx,
                SystemClock.INSTANCE,
                new Random(nodeId),
                groups,
                cluster,
                new RoutedReads(data, cluster, peers, nodeId, SystemClock.INSTANCE),
                new RoutedOffsets(data, cluster, peers, nodeId),
                new ScatterGather(forwarded, cluster, 60_000),
                PayloadCodec.plain(),
                memory);
        return new ConsumerHub(ports, List.of(SnapshotOnly::new), 10, 60_000);
    }

    private static MetadataChange registered(int nodeId) {
        return new BrokerRegistered(
                new BrokerRegistration(nodeId, List.of(), Optional.empty()).withState(State.ACTIVE));
    }

    private static Future<ApiReply> createAll(ConsumerHub hub) {
        for (int number = 0; number < CONSUMERS; number++) {
            Consumer consumer = hub.create("g", new JsonObject().put("name", "c" + number), false);
            consumer.membership.subscribe(List.of("orders"), Optional.empty());
        }
        return Future.succeededFuture(ApiReply.noContent());
    }

    @Test
    void consumersCountAgainstTheHeapUntilTheyAreRemoved() {
        ConsumerHub hub = hub(1);
        String group = "g".repeat(50_000);
        ApiRequest request = new ApiRequest(
                HttpMethod.POST,
                "/",
                Map.of("group", group),
                Map.of(),
                Map.of(),
                Buffer.buffer(),
                CallerPermissions.INTERNAL);
        Consumer first = hub.create(group, new JsonObject(), false);

        assertThatThrownBy(() -> hub.requireHeap(request, "create a consumer"))
                .hasMessageContaining("heap.http.max.bytes");

        hub.remove(first);
        assertThat(memory.clientStateHeap().usedBytes()).isZero();
    }

    @Test
    void allConsumersOfAGroupThatMovedAreGivenUpInOneTurn() {
        vertx.exceptionHandler(unhandled::add);
        ConsumerHub hub = hub(1);
        ApiRequest any = new ApiRequest(
                HttpMethod.POST, "/", Map.of(), Map.of(), Map.of(), Buffer.buffer(), CallerPermissions.INTERNAL);
        hub.onHub(request -> createAll(hub)).handle(any).await();

        hub.start();

        Await.until("each has asked", () -> groups.asked.get() == CONSUMERS);
        assertThat(unhandled).isEmpty();
    }

    @Test
    void aNodeThatHasJustStartedHearsOfConsumersFromTheOthers() {
        ConsumerHub old = hub(1);
        old.start();
        ApiRequest any = new ApiRequest(
                HttpMethod.POST, "/", Map.of(), Map.of(), Map.of(), Buffer.buffer(), CallerPermissions.INTERNAL);
        old.onHub(request -> createAll(old)).handle(any).await();
        old.onHub(request -> {
                    old.createOfAnyType(
                            "g", new JsonObject().put("type", "other").put("name", "s"), false);
                    return Future.succeededFuture(ApiReply.noContent());
                })
                .handle(any)
                .await();

        ConsumerHub young = hub(2);
        assertThat(young.hasSnapshot("g", "c0")).isFalse();
        young.start();

        Await.until("it remembers what others do", () -> young.hasSnapshot("g", "c0") && young.hasSnapshot("g", "s"));
        assertThat(found(young, "c1")).isEqualTo("c1");
        assertThat(found(young, "s")).isEqualTo("other");
        assertThatThrownBy(() -> found(young, "nobody")).hasMessageContaining("'nobody' does not exist");
    }

    @Test
    void listsTheValidTypesForAnUnknownOne() {
        assertThatThrownBy(() -> hub(1).createOfAnyType("g", new JsonObject().put("type", "x"), false))
                .hasMessageContaining("Unknown consumer type 'x'. Valid values: consumer, other.");
    }

    private static String found(ConsumerHub hub, String name) {
        Map<String, String> path = Map.of("group", "g", "name", name);
        return hub.onHub(
                        request -> Future.succeededFuture(
                                ApiReply.json(new JsonObject().put("found", hub.find(request).name))),
                        (type, request, nowMs) ->
                                Future.succeededFuture(ApiReply.json(new JsonObject().put("found", type.name()))))
                .handle(new ApiRequest(
                        HttpMethod.GET, "/", path, Map.of(), Map.of(), Buffer.buffer(), CallerPermissions.INTERNAL))
                .await()
                .body()
                .toJsonObject()
                .getString("found");
    }
}
