package io.millrace.service.hosted;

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
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.consumers.OffsetConsumerType;
import io.millrace.http.consumers.SnapshotCalls;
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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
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

    /** A second type, which counts the consumers that it creates. */
    private record Other(ConsumerType consumers, AtomicInteger created) implements ConsumerType {
        @Override
        public String name() {
            return "other";
        }

        @Override
        public HostedConsumer create(HostedConsumer.Identity identity) {
            created.incrementAndGet();
            return consumers.create(identity);
        }
    }

    private final AtomicInteger others = new AtomicInteger();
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
        ConsumerType type = new OffsetConsumerType(
                new OffsetConsumer.Dependencies(cluster, groups, new RoutedOffsets(data, cluster, peers, nodeId)::find),
                new RoutedReads(data, cluster, peers, nodeId, SystemClock.INSTANCE),
                PayloadCodec.plain(),
                memory);
        SnapshotCalls calls = new SnapshotCalls(new ScatterGather(forwarded, cluster, 60_000));
        ConsumerHub hub = new ConsumerHub(
                vertx,
                SystemClock.INSTANCE,
                new Random(nodeId),
                calls,
                memory.clientStateHeap(),
                List.of(type, new Other(type, others)),
                10,
                60_000);
        calls.serve(hub);
        return hub;
    }

    private static MetadataChange registered(int nodeId) {
        return new BrokerRegistered(
                new BrokerRegistration(nodeId, List.of(), Optional.empty()).withState(State.ACTIVE));
    }

    private static <T> T on(ConsumerHub hub, String name, Supplier<T> operation) {
        return hub.run("g", name, () -> Future.succeededFuture(operation.get())).await();
    }

    private static HostedConsumer create(ConsumerHub hub, String group, JsonObject config) {
        return on(hub, "", () -> hub.create(group, config, CallerPermissions.INTERNAL, false));
    }

    private static void createAll(ConsumerHub hub) {
        for (int number = 0; number < CONSUMERS; number++) {
            create(hub, "g", JsonObject.of("name", "c" + number))
                    .restore(List.of("orders"), JsonObject.of("places", new JsonArray(), "ends", new JsonArray()));
        }
    }

    private static String found(ConsumerHub hub, String name) {
        return on(
                hub,
                name,
                () -> hub.find("g", name, CallerPermissions.INTERNAL, false).name());
    }

    @Test
    void consumersCountAgainstTheHeapUntilTheyAreRemoved() {
        ConsumerHub hub = hub(1);
        String group = "g".repeat(50_000);
        HostedConsumer first = create(hub, group, new JsonObject());

        assertThatThrownBy(() -> create(hub, group, new JsonObject())).hasMessageContaining("heap.http.max.bytes");

        on(hub, "", () -> hub.remove(first));
        assertThat(memory.clientStateHeap().usedBytes()).isZero();
    }

    @Test
    void dropsAllConsumersOfAMovedGroupInOneCheck() {
        vertx.exceptionHandler(unhandled::add);
        ConsumerHub hub = hub(1);
        createAll(hub);

        hub.start();

        Await.until("each has sent a heartbeat", () -> groups.asked.get() == CONSUMERS);
        assertThat(unhandled).isEmpty();
    }

    @Test
    void aStartingBrokerLoadsTheConsumersOfTheOthers() {
        ConsumerHub old = hub(1);
        old.start();
        createAll(old);
        create(old, "g", JsonObject.of("type", "other", "name", "s"));

        ConsumerHub young = hub(2);
        young.start();

        Await.until(
                "it has the snapshots",
                () -> on(
                        young,
                        "",
                        () -> young.snapshot("g", "c0").isPresent()
                                && young.snapshot("g", "s").isPresent()));
        assertThat(found(young, "c1")).isEqualTo("c1");
        assertThat(found(young, "s")).isEqualTo("s");
        assertThat(others).as("created once and restored once").hasValue(2);
        assertThatThrownBy(() -> found(young, "nobody")).hasMessageContaining("'nobody' does not exist");
    }

    @Test
    void listsTheValidTypesForAnUnknownOne() {
        assertThatThrownBy(() -> create(hub(1), "g", JsonObject.of("type", "x")))
                .hasMessageContaining("Unknown consumer type 'x'. Valid values: consumer, other.");
    }
}
