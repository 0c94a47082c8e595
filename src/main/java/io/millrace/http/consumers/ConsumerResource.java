package io.millrace.http.consumers;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.READ;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BaseUri;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.consumers.ConsumerMessages.CommitResult;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffsets;
import io.millrace.http.consumers.ConsumerMessages.ConsumerPartitions;
import io.millrace.http.consumers.ConsumerMessages.CreatedConsumer;
import io.millrace.http.consumers.ConsumerMessages.NewConsumer;
import io.millrace.http.consumers.ConsumerMessages.Subscribe;
import io.millrace.http.consumers.ConsumerMessages.Subscription;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.JsonShape;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Operation;
import io.millrace.service.consume.ReadLimits;
import io.vertx.core.Future;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Serves the consumer API of the Kafka REST proxies. Requests are forwarded to the group coordinator. Thread-safe
 * because handlers run on the hub's context.
 */
public final class ConsumerResource {
    /** The path of a consumer. */
    public static final String INSTANCE = "/consumers/{group}/instances/{name}";

    private static final String SUBSCRIPTION = "consumer-subscription";
    private static final int FORWARD_TIMEOUT_MS = ReadLimits.MAX_WAIT_MS + 10_000;

    private final ConsumerHub hub;
    private final ForwardedRequests forwarded;
    private final CoordinatorLookup coordinators;
    private final PositionHandlers positions;
    /** The handlers by inter-broker name. Populated when the routes are added. */
    private final Map<String, ApiHandler> handlers = new HashMap<>();

    public ConsumerResource(
            ConsumerHub hub,
            ForwardedRequests forwarded,
            CoordinatorLookup coordinators,
            GroupService groups,
            ClusterView cluster) {
        this.hub = hub;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
        this.positions = new PositionHandlers(hub, groups, new PartitionFields(cluster));
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/consumers/{group}",
                        onGroup(READ),
                        "Creates a consumer instance in a group. Any broker can serve its requests")
                .operationId("createConsumer")
                .via(local -> byOwner("consumer-create", hub.onHub(local)))
                .accepts(NewConsumer.class)
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(CreatedConsumer.class, this::create);
        routes.delete(INSTANCE, onGroup(READ), "Deletes a consumer instance")
                .operationId("deleteConsumer")
                .destructive()
                .with(this::plansWithSubscription)
                .via(owned("consumer-delete", ConsumerType::delete))
                .handle(Void.class, request -> hub.remove(hub.find(request)).mapEmpty());
        routes.get(INSTANCE + "/records", onGroup(READ), "Polls for records")
                .operationId("poll")
                .with(RecordShapes::returnsRecords)
                .onUndelivered(
                        owned("consumer-undelivered", ConsumerType::undelivered).apply(this::undelivered))
                .via(owned("consumer-records", ConsumerType::records))
                .handleRaw(this::records);
        addSubscriptionRoutes(routes);
        addOffsetRoutes(routes);
        hub.otherTypes().forEach(type -> type.addRoutes(routes, this));
    }

    private void addSubscriptionRoutes(RouteTable.Builder routes) {
        routes.post(INSTANCE + "/subscription", onGroup(READ), "Subscribes a consumer to topics")
                .operationId("subscribe")
                .via(owned("consumer-subscribe", this::subscribeOtherType))
                .accepts(Subscribe.class)
                .handle(Void.class, this::subscribe);
        routes.get(INSTANCE + "/subscription", onGroup(READ), "Returns a consumer's subscription")
                .operationId("listSubscriptions")
                .via(owned(SUBSCRIPTION, ConsumerType::subscription))
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(Subscription.class, this::subscription);
        routes.delete(
                        INSTANCE + "/subscription",
                        onGroup(READ),
                        "Removes a consumer's subscription or manual assignment")
                .operationId("unsubscribe")
                .with(this::plansWithSubscription)
                .via(owned("consumer-unsubscribe", ConsumerType::unsubscribe))
                .handle(Void.class, this::unsubscribe);
        routes.post(
                        INSTANCE + "/assignments",
                        onGroup(READ),
                        "Manually assigns partitions to a consumer, without group management")
                .operationId("assign")
                .via(positioned("consumer-assign"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, this::assign);
        routes.get(INSTANCE + "/assignments", onGroup(READ), "Lists the partitions assigned to a consumer")
                .via(positioned("consumer-assignments"))
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(ConsumerPartitions.class, this::assignments);
    }

    private void addOffsetRoutes(RouteTable.Builder routes) {
        routes.post(
                        INSTANCE + "/offsets",
                        onGroup(READ),
                        "Commits offsets. Without a body, commits all records that the consumer has read")
                .operationId("commit")
                .via(positioned("consumer-commit"))
                .accepts(ConsumerOffsets.class)
                .produces(MediaTypes.KAFKA_V2)
                .returns(JsonShape.listOf(CommitResult.class))
                .returns(Void.class)
                .handleRaw(positions::commit);
        routes.get(INSTANCE + "/offsets", onGroup(READ), "Returns the committed offsets of a consumer's group")
                .query(
                        Param.text("topic", "Topic of the specified partition"),
                        Param.number("partition", "Restricts the request to this partition"))
                .via(positioned("consumer-committed"))
                .produces(MediaTypes.KAFKA_V2)
                .handle(ConsumerOffsets.class, positions::committed);
        routes.post(INSTANCE + "/positions", onGroup(READ), "Seeks to the specified offsets")
                .operationId("seek")
                .via(positioned("consumer-seek"))
                .accepts(ConsumerOffsets.class)
                .handle(Void.class, positions::seek);
        routes.post(
                        INSTANCE + "/positions/beginning",
                        onGroup(READ),
                        "Seeks to the beginning of the specified partitions")
                .operationId("seekToBeginning")
                .via(positioned("consumer-seek-first"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, request -> positions.seekTo(request, true));
        routes.post(INSTANCE + "/positions/end", onGroup(READ), "Seeks to the end of the specified partitions")
                .operationId("seekToEnd")
                .via(positioned("consumer-seek-last"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, request -> positions.seekTo(request, false));
    }

    /** A dry run never reaches the deleting handler, because that of an older broker would ignore the parameter. */
    private RouteDeclaration plansWithSubscription(RouteDeclaration route) {
        return route.dryRun()
                .description("A dry run returns the subscription that would end.")
                .produces(MediaTypes.KAFKA_V2)
                .returns(Subscription.class)
                .via(delete ->
                        request -> (request.dryRun() ? Objects.requireNonNull(handlers.get(SUBSCRIPTION)) : delete)
                                .handle(request));
    }

    /**
     * Returns the handler of an operation that only one consumer type supports. Called during broker startup.
     *
     * @param name the handler's inter-broker name
     * @param unsupported returns the error message for an existing consumer of another type, given its name
     */
    public ApiHandler onlyFor(
            ConsumerType supported,
            String name,
            BiFunction<ApiRequest, Long, Future<ApiReply>> handler,
            UnaryOperator<String> unsupported) {
        Function<String, Future<ApiReply>> reject = consumer -> Future.failedFuture(
                new RequestRejectedException(ProblemCode.ILLEGAL_STATE, unsupported.apply(consumer)));
        return byOwner(
                name,
                hub.onHub(
                        request -> reject.apply(hub.find(request).name),
                        (type, request, nowMs) -> type.equals(supported)
                                ? handler.apply(request, nowMs)
                                : reject.apply(request.pathParameter("name"))));
    }

    private UnaryOperator<ApiHandler> owned(String name, ConsumerType.Handler ofOtherTypes) {
        return handler -> byOwner(name, hub.onHub(handler, ofOtherTypes));
    }

    /** Wraps an operation that only consumers which commit offsets support. */
    private UnaryOperator<ApiHandler> positioned(String name) {
        return owned(name, ConsumerType::rejectOffsetRequest);
    }

    private ApiHandler byOwner(String name, ApiHandler handler) {
        ApiHandler owned = forwarded.byOwner(
                name,
                request -> coordinators
                        .ofGroup(request.pathParameter("group"))
                        .map(outcome -> Problems.valueOf(outcome).nodeId()),
                FORWARD_TIMEOUT_MS,
                handler);
        handlers.put(name, owned);
        return owned;
    }

    private CreatedConsumer create(ApiRequest request) {
        hub.requireHeap(request, "create a consumer");
        String base = BaseUri.of(request);
        String group = request.pathParameter("group");
        String name = hub.createOfAnyType(group, RequestBodies.parse(request.body()), ConsumerHub.isOfStream(request));
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return new CreatedConsumer(name, base + "/instances/" + encoded);
    }

    private Future<ApiReply> subscribeOtherType(ConsumerType type, ApiRequest request, long nowMs) {
        hub.requireHeap(request, "subscribe a consumer");
        return type.subscribe(request, nowMs);
    }

    /** As with Kafka's consumer, subscribing to an empty list unsubscribes. */
    private Future<Void> subscribe(ApiRequest request) {
        hub.requireHeap(request, "subscribe a consumer");
        Consumer consumer = hub.find(request);
        Subscribe body = request.bodyAs(Subscribe.class);
        boolean listed = body.topics() != null;
        List<String> topics = Objects.requireNonNullElse(body.topics(), List.of());
        Optional<String> pattern = Optional.ofNullable(body.topicPattern());
        topics.forEach(topic -> request.permissions().require(RoutePermission.onTopic(Operation.READ, topic)));
        if (listed && pattern.isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.ALREADY_SUBSCRIBED, "Specify either topics or topic_pattern, not both.");
        }
        if (!listed && pattern.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Specify either topics or topic_pattern.",
                    "A list (of Topics type) or a topic_pattern must be specified.");
        }
        if (topics.isEmpty() && pattern.isEmpty()) {
            return unsubscribe(request);
        }
        return hub.subscribe(consumer, topics, pattern);
    }

    private Future<Void> unsubscribe(ApiRequest request) {
        Consumer consumer = hub.find(request);
        return consumer.unsubscribe().onSuccess(done -> hub.publishSnapshot(consumer));
    }

    private Subscription subscription(ApiRequest request) {
        Consumer consumer = hub.find(request);
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition place : visibleAssignment(consumer, request)) {
            byTopic.computeIfAbsent(place.topic(), topic -> new ArrayList<>()).add(place.partition());
        }

        Set<String> topics = new TreeSet<>(consumer.membership.topics());
        topics.removeIf(topic -> !request.permissions().canSeeTopic(topic));
        topics.addAll(byTopic.keySet()); // Includes topics from a pattern and from manually assigned partitions.
        return Subscription.of(topics, byTopic);
    }

    /** Filtered, because another principal may have set the subscription. */
    private static List<TopicPartition> visibleAssignment(Consumer consumer, ApiRequest request) {
        return consumer.assignment().stream()
                .filter(place -> request.permissions().canSeeTopic(place.topic()))
                .toList();
    }

    private Future<Void> assign(ApiRequest request) {
        hub.requireHeap(request, "assign partitions to a consumer");
        Consumer consumer = hub.find(request);
        Set<TopicPartition> partitions = Set.copyOf(PartitionFields.names(request));
        return consumer.assign(partitions).onSuccess(done -> hub.publishSnapshot(consumer));
    }

    private ConsumerPartitions assignments(ApiRequest request) {
        return new ConsumerPartitions(visibleAssignment(hub.find(request), request).stream()
                .map(each -> new NamedPartition(each.topic(), each.partition()))
                .toList());
    }

    private Future<ApiReply> records(ApiRequest request) {
        Consumer consumer = hub.find(request);
        requireAccepted(request, consumer);
        int maxBytes = ReadOptionsParser.maxBytes(request);
        long timeoutMs = ReadOptionsParser.waitMs(request, "timeout", consumer.settings.requestTimeoutMs());
        return Future.succeededFuture(hub.clock(timeoutMs))
                .compose(clock -> consumer.poll(request.header(ApiRequest.REQUEST_ID_HEADER), maxBytes, clock))
                .map(found -> ApiReply.of(200, consumer.settings.format().mediaType(), found.end()));
    }

    private Future<ApiReply> undelivered(ApiRequest request) {
        hub.find(request).onUndelivered(request.header(ApiRequest.REQUEST_ID_HEADER));
        return Future.succeededFuture(ApiReply.noContent());
    }

    private static void requireAccepted(ApiRequest request, Consumer consumer) {
        EmbeddedFormat format = consumer.settings.format();
        if (!ReadOptionsParser.allows(request, format)) {
            throw new RequestRejectedException(
                    ProblemCode.FORMAT_MISMATCH,
                    "Consumer '" + consumer.name + "' was created with format " + format.lowerName()
                            + ", but the Accept header requests '" + request.header("accept") + "'. Set Accept to "
                            + format.mediaType() + ", or create a consumer with the requested format.");
        }
    }

    /** Returns a JSON response as Confluent's REST proxy does. */
    public static ApiReply reply(Object body) {
        return ApiReply.of(200, MediaTypes.KAFKA_V2, ApiJson.write(body));
    }
}
