package io.millrace.http.consumers;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.READ;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BaseUri;
import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final int DEFAULT_MAX_BYTES = 1 << 20;
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_TIMEOUT_MS = 60_000;
    private static final int FORWARD_TIMEOUT_MS = MAX_TIMEOUT_MS + 10_000;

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
        BodySchema place = object().withRequired("topic", text()).withRequired("partition", number());
        BodySchema places = object().with("partitions", listOf(place));
        BodySchema offsets = object().with(
                        "offsets", listOf(place.withRequired("offset", number()).with("metadata", text())));
        routes.post("/consumers/{group}", onGroup(READ), owned("consumer-create", this::create))
                .body(ConsumerSettings.BODY)
                .operationId("createConsumer")
                .delete(INSTANCE, onGroup(READ), owned("consumer-delete", this::delete, ConsumerType::delete))
                .operationId("deleteConsumer")
                .post(
                        INSTANCE + "/subscription",
                        onGroup(READ),
                        owned("consumer-subscribe", this::subscribe, this::subscribeOtherType))
                .body(object().with("topics", listOf(text())).with("topic_pattern", text()))
                .operationId("subscribe")
                .get(
                        INSTANCE + "/subscription",
                        onGroup(READ),
                        owned("consumer-subscription", this::subscription, ConsumerType::subscription))
                .operationId("listSubscriptions")
                .delete(
                        INSTANCE + "/subscription",
                        onGroup(READ),
                        owned("consumer-unsubscribe", this::unsubscribe, ConsumerType::unsubscribe))
                .operationId("unsubscribe")
                .post(INSTANCE + "/assignments", onGroup(READ), positioned("consumer-assign", this::assign))
                .body(places)
                .operationId("assign")
                .get(INSTANCE + "/assignments", onGroup(READ), positioned("consumer-assignments", this::assignments))
                .get(
                        INSTANCE + "/records",
                        onGroup(READ),
                        owned("consumer-records", this::records, ConsumerType::records),
                        "timeout",
                        "max_bytes")
                .operationId("poll")
                .onUndelivered(owned("consumer-undelivered", this::undelivered, ConsumerType::undelivered));
        hub.otherTypes().forEach(type -> type.addRoutes(routes, this));
        routes.post(INSTANCE + "/offsets", onGroup(READ), positioned("consumer-commit", positions::commit))
                .body(offsets)
                .operationId("commit")
                .get(
                        INSTANCE + "/offsets",
                        onGroup(READ),
                        positioned("consumer-committed", positions::committed),
                        "topic",
                        "partition")
                .post(INSTANCE + "/positions", onGroup(READ), positioned("consumer-seek", positions::seek))
                .body(offsets)
                .operationId("seek")
                .post(
                        INSTANCE + "/positions/beginning",
                        onGroup(READ),
                        positioned("consumer-seek-first", r -> positions.seekTo(r, true)))
                .body(places)
                .operationId("seekToBeginning")
                .post(
                        INSTANCE + "/positions/end",
                        onGroup(READ),
                        positioned("consumer-seek-last", r -> positions.seekTo(r, false)))
                .body(places)
                .operationId("seekToEnd");
    }

    /** Returns an in-process client of this API. Must be called after the routes are added. */
    public InternalConsumerClient internalClient() {
        return new InternalConsumerClient(handlers);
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
        return owned(
                name,
                request -> reject.apply(hub.find(request).name),
                (type, request, nowMs) -> type.equals(supported)
                        ? handler.apply(request, nowMs)
                        : reject.apply(request.pathParameter("name")));
    }

    private ApiHandler owned(String name, ApiHandler handler, ConsumerType.Handler ofOtherTypes) {
        return byOwner(name, hub.onHub(handler, ofOtherTypes));
    }

    /** Wraps an operation that only consumers which commit offsets support. */
    private ApiHandler positioned(String name, ApiHandler handler) {
        return owned(name, handler, ConsumerType::rejectOffsetRequest);
    }

    private ApiHandler owned(String name, ApiHandler handler) {
        return byOwner(name, hub.onHub(handler));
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

    private Future<ApiReply> create(ApiRequest request) {
        hub.requireHeap(request, "create a consumer");
        String base = BaseUri.of(request);
        String group = request.pathParameter("group");
        String name = hub.createOfAnyType(group, request.json().whole());
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return reply(new JsonObject().put("instance_id", name).put("base_uri", base + "/instances/" + encoded));
    }

    private Future<ApiReply> delete(ApiRequest request) {
        return hub.remove(hub.find(request)).map(done -> ApiReply.noContent());
    }

    private Future<ApiReply> subscribeOtherType(ConsumerType type, ApiRequest request, long nowMs) {
        hub.requireHeap(request, "subscribe a consumer");
        return type.subscribe(request, nowMs);
    }

    /** As with Kafka's consumer, subscribing to an empty list unsubscribes. */
    private Future<ApiReply> subscribe(ApiRequest request) {
        hub.requireHeap(request, "subscribe a consumer");
        Consumer consumer = hub.find(request);
        JsonFields body = request.json();
        boolean listed = body.isNonNull("topics");
        List<String> topics = body.texts("topics");
        Optional<String> pattern = body.text("topic_pattern");
        body.rejectUnknownFields();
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
        Future<Void> subscribed = consumer.subscribe(topics, pattern);
        hub.publishSnapshot(consumer);
        return subscribed.map(done -> ApiReply.noContent());
    }

    private Future<ApiReply> unsubscribe(ApiRequest request) {
        Consumer consumer = hub.find(request);
        return consumer.unsubscribe().map(done -> {
            hub.publishSnapshot(consumer);
            return ApiReply.noContent();
        });
    }

    private Future<ApiReply> subscription(ApiRequest request) {
        Consumer consumer = hub.find(request);
        Map<String, JsonArray> byTopic = new TreeMap<>();
        for (TopicPartition place : visibleAssignment(consumer, request)) {
            byTopic.computeIfAbsent(place.topic(), topic -> new JsonArray()).add(place.partition());
        }
        JsonArray partitions = new JsonArray();
        byTopic.forEach((topic, numbers) -> partitions.add(new JsonObject().put(topic, numbers)));
        Set<String> topics = new TreeSet<>(consumer.membership.topics());
        topics.removeIf(topic -> !request.permissions().canSeeTopic(topic));
        topics.addAll(byTopic.keySet()); // Includes topics from a pattern and from manually assigned partitions.
        return reply(new JsonObject()
                .put("topics", new JsonArray(List.copyOf(topics)))
                .put("partitions", partitions));
    }

    /** Filtered, because another principal may have set the subscription. */
    private static List<TopicPartition> visibleAssignment(Consumer consumer, ApiRequest request) {
        return consumer.assignment().stream()
                .filter(place -> request.permissions().canSeeTopic(place.topic()))
                .toList();
    }

    private Future<ApiReply> assign(ApiRequest request) {
        hub.requireHeap(request, "assign partitions to a consumer");
        Consumer consumer = hub.find(request);
        JsonFields body = request.json();
        Set<TopicPartition> partitions = Set.copyOf(PartitionFields.names(body, request.permissions()));
        body.rejectUnknownFields();
        return consumer.assign(partitions).map(done -> {
            hub.publishSnapshot(consumer);
            return ApiReply.noContent();
        });
    }

    private Future<ApiReply> assignments(ApiRequest request) {
        JsonArray partitions = new JsonArray();
        visibleAssignment(hub.find(request), request)
                .forEach(place -> partitions.add(
                        new JsonObject().put("topic", place.topic()).put("partition", place.partition())));
        return reply(new JsonObject().put("partitions", partitions));
    }

    private Future<ApiReply> records(ApiRequest request) {
        Consumer consumer = hub.find(request);
        requireAccepted(request, consumer);
        int maxBytes = (int) request.queryNumber("max_bytes", DEFAULT_MAX_BYTES, 1, MAX_BYTES);
        long timeoutMs = request.queryNumber(
                "timeout", Math.min(MAX_TIMEOUT_MS, consumer.settings.requestTimeoutMs()), 0, MAX_TIMEOUT_MS);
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
    static Future<ApiReply> reply(JsonObject body) {
        return Future.succeededFuture(ApiReply.of(200, MediaTypes.KAFKA_V2, body.toBuffer()));
    }
}
