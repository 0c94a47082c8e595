package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problems;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.consumers.ConsumerMessages.CreatedConsumer;
import io.millrace.http.consumers.ConsumerMessages.Subscription;
import io.millrace.service.hosted.ConsumerHub;
import io.millrace.service.hosted.OffsetConsumer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The group members of streams. Each is a hosted consumer that is never polled, because a stream reads the records itself.
 * Thread-safe because it has no mutable state.
 */
public record StreamConsumers(ConsumerHub hub, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
    /** The header that marks the calls of a stream. Requests received over HTTP never have it. */
    static final String STREAM = "stream";

    private static final int TIMEOUT_MS = 30_000;

    private static final BrokerCall<Call, CreatedConsumer> CREATE = call("consumer-create", CreatedConsumer.class);
    private static final BrokerCall<Call, None> SUBSCRIBE = call("consumer-subscribe", None.class);
    private static final BrokerCall<Call, Subscription> ASSIGNMENT = call("consumer-subscription", Subscription.class);
    private static final BrokerCall<Call, None> DELETE = call("consumer-delete", None.class);

    /** A hosted consumer, and the client for which it acts. */
    public record Member(String groupId, String name, CallerPermissions caller) {}

    record Call(String group, String name, Object body) {}

    private static <R> BrokerCall<Call, R> call(String name, Class<R> result) {
        return BrokerCall.of(name, Call.class, result)
                .inPath("group", "name")
                .asBody("body")
                .withHeader(STREAM);
    }

    /** Returns the name of a new consumer. */
    public Future<String> create(String groupId, CallerPermissions caller) {
        JsonObject settings = JsonObject.of("auto.offset.reset", "earliest", "enable.auto.commit", false);
        return route(
                new Member(groupId, "", caller),
                () -> Future.succeededFuture(
                        hub.create(groupId, settings, caller, true).name()),
                CREATE,
                () -> settings,
                CreatedConsumer::instanceId);
    }

    public Future<?> subscribe(Member member, String topic) {
        return route(
                member,
                () -> hub.subscribe(find(member), List.of(topic), Optional.empty())
                        .map(BrokerCall.NONE),
                SUBSCRIBE,
                () -> Map.of("topics", List.of(topic)),
                Function.identity());
    }

    /** Returns the assigned partitions, and keeps the consumer alive. */
    public Future<List<Integer>> assignment(Member member) {
        return route(
                member,
                () -> Future.succeededFuture(find(member).assignment().stream()
                        .map(TopicPartition::partition)
                        .toList()),
                ASSIGNMENT,
                Map::of,
                subscription -> subscription.partitions().stream()
                        .flatMap(topic -> topic.values().stream())
                        .flatMap(List::stream)
                        .toList());
    }

    public Future<?> delete(Member member) {
        return route(member, () -> hub.remove(find(member)).map(BrokerCall.NONE), DELETE, Map::of, Function.identity());
    }

    private OffsetConsumer find(Member member) {
        return (OffsetConsumer) hub.find(member.groupId(), member.name(), member.caller(), true);
    }

    private <R, T> Future<T> route(
            Member member,
            Supplier<Future<T>> here,
            BrokerCall<Call, R> call,
            Supplier<Object> body,
            Function<R, T> result) {
        return coordinators
                .ofGroup(member.groupId())
                .map(Problems::valueOf)
                .compose(coordinator -> coordinator.nodeId() == forwarded.nodeId()
                        ? hub.run(member.groupId(), member.name(), here).recover(Problems::ofConsumer)
                        : forwarded
                                .call(
                                        coordinator.nodeId(),
                                        call,
                                        new Call(member.groupId(), member.name(), body.get()),
                                        member.caller(),
                                        TIMEOUT_MS)
                                .map(result));
    }
}
