package io.millrace.http.consumers;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.READ;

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
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.consumers.ConsumerMessages.CommitResult;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffsets;
import io.millrace.http.consumers.ConsumerMessages.ConsumerPartitions;
import io.millrace.http.consumers.ConsumerMessages.CreatedConsumer;
import io.millrace.http.consumers.ConsumerMessages.NewConsumer;
import io.millrace.http.consumers.ConsumerMessages.Subscribe;
import io.millrace.http.consumers.ConsumerMessages.Subscription;
import io.millrace.http.json.JsonShape;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.spec.Param;
import io.millrace.service.consume.ReadLimits;
import io.millrace.service.hosted.ConsumerHub;
import io.millrace.service.hosted.Deadline;
import io.millrace.service.hosted.HostedConsumer;
import io.millrace.service.hosted.OffsetConsumer;
import io.vertx.core.Future;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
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
    private final List<HttpConsumerType> types;
    private final LongFunction<Deadline> deadlines;
    /** The handlers by inter-broker name. Populated when the routes are added. */
    private final Map<String, ApiHandler> handlers = new HashMap<>();

    public ConsumerResource(
            ConsumerHub hub,
            ForwardedRequests forwarded,
            CoordinatorLookup coordinators,
            List<HttpConsumerType> types,
            LongFunction<Deadline> deadlines) {
        this.hub = hub;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
        this.types = List.copyOf(types);
        this.deadlines = deadlines;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/consumers/{group}",
                        onGroup(READ),
                        "Creates a consumer instance in a group. Any broker can serve its requests")
                .operationId("createConsumer")
                .via(owned("consumer-create"))
                .accepts(NewConsumer.class)
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(CreatedConsumer.class, this::create);
        routes.delete(INSTANCE, onGroup(READ), "Deletes a consumer instance")
                .operationId("deleteConsumer")
                .destructive()
                .with(this::plansWithSubscription)
                .via(owned("consumer-delete"))
                .handle(Void.class, request -> hub.remove(find(request)));
        routes.get(INSTANCE + "/records", onGroup(READ), "Polls for records")
                .operationId("poll")
                .with(RecordShapes::returnsRecords)
                .onUndelivered(owned("consumer-undelivered").apply(this::undelivered))
                .via(owned("consumer-records"))
                .handleRaw(this::records);
        addSubscriptionRoutes(routes);
        addOffsetRoutes(routes);
        types.forEach(type -> type.addRoutes(routes, this));
    }

    private void addSubscriptionRoutes(RouteTable.Builder routes) {
        routes.post(INSTANCE + "/subscription", onGroup(READ), "Subscribes a consumer to topics")
                .operationId("subscribe")
                .via(owned("consumer-subscribe"))
                .accepts(Subscribe.class)
                .handle(Void.class, this::subscribe);
        routes.get(INSTANCE + "/subscription", onGroup(READ), "Returns a consumer's subscription")
                .operationId("listSubscriptions")
                .via(owned(SUBSCRIPTION))
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(Subscription.class, this::subscription);
        routes.delete(
                        INSTANCE + "/subscription",
                        onGroup(READ),
                        "Removes a consumer's subscription or manual assignment")
                .operationId("unsubscribe")
                .with(this::plansWithSubscription)
                .via(owned("consumer-unsubscribe"))
                .handle(Void.class, request -> hub.unsubscribe(find(request)));
        routes.post(
                        INSTANCE + "/assignments",
                        onGroup(READ),
                        "Manually assigns partitions to a consumer, without group management")
                .operationId("assign")
                .via(owned("consumer-assign"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, request -> hub.assign(withOffsets(request), OffsetHandlers.partitions(request)));
        routes.get(INSTANCE + "/assignments", onGroup(READ), "Lists the partitions assigned to a consumer")
                .via(owned("consumer-assignments"))
                .produces(MediaTypes.KAFKA_V2)
                .handleSync(ConsumerPartitions.class, this::assignments);
    }

    private void addOffsetRoutes(RouteTable.Builder routes) {
        routes.post(
                        INSTANCE + "/offsets",
                        onGroup(READ),
                        "Commits offsets. Without a body, commits all records that the consumer has read")
                .operationId("commit")
                .via(owned("consumer-commit"))
                .accepts(ConsumerOffsets.class)
                .produces(MediaTypes.KAFKA_V2)
                .returns(JsonShape.listOf(CommitResult.class))
                .returns(Void.class)
                .handleRaw(request -> OffsetHandlers.commit(withOffsets(request), request));
        routes.get(INSTANCE + "/offsets", onGroup(READ), "Returns the committed offsets of a consumer's group")
                .query(
                        Param.text("topic", "Topic of the specified partition"),
                        Param.number("partition", "Restricts the request to this partition"))
                .via(owned("consumer-committed"))
                .produces(MediaTypes.KAFKA_V2)
                .handle(ConsumerOffsets.class, request -> OffsetHandlers.committed(withOffsets(request), request));
        routes.post(INSTANCE + "/positions", onGroup(READ), "Seeks to the specified offsets")
                .operationId("seek")
                .via(owned("consumer-seek"))
                .accepts(ConsumerOffsets.class)
                .handle(Void.class, request -> OffsetHandlers.seek(withOffsets(request), request));
        routes.post(
                        INSTANCE + "/positions/beginning",
                        onGroup(READ),
                        "Seeks to the beginning of the specified partitions")
                .operationId("seekToBeginning")
                .via(owned("consumer-seek-first"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, request -> OffsetHandlers.seekTo(withOffsets(request), request, true));
        routes.post(INSTANCE + "/positions/end", onGroup(READ), "Seeks to the end of the specified partitions")
                .operationId("seekToEnd")
                .via(owned("consumer-seek-last"))
                .accepts(ConsumerPartitions.class)
                .handle(Void.class, request -> OffsetHandlers.seekTo(withOffsets(request), request, false));
    }

    /** A dry run never reaches the deleting handler. */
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
     * Makes a handler run on the hub of the group's coordinator. Called during broker startup.
     *
     * @param name the handler's inter-broker name
     */
    public UnaryOperator<ApiHandler> owned(String name) {
        return handler -> {
            ApiHandler owned = forwarded.byOwner(
                    name,
                    request -> coordinators
                            .ofGroup(request.pathParameter("group"))
                            .map(outcome -> Problems.valueOf(outcome).nodeId()),
                    FORWARD_TIMEOUT_MS,
                    request -> hub.run(
                                    request.pathParameter("group"),
                                    request.path().getOrDefault("name", ""),
                                    () -> handler.handle(request))
                            .recover(Problems::ofConsumer));
            handlers.put(name, owned);
            return owned;
        };
    }

    /** Returns the consumer that a request's path names. */
    public HostedConsumer find(ApiRequest request) {
        return hub.find(
                request.pathParameter("group"),
                request.pathParameter("name"),
                request.permissions(),
                isOfStream(request));
    }

    private static boolean isOfStream(ApiRequest request) {
        return !request.header(StreamConsumers.STREAM).isEmpty();
    }

    private OffsetConsumer withOffsets(ApiRequest request) {
        if (find(request) instanceof OffsetConsumer consumer) {
            return consumer;
        }
        throw new RequestRejectedException(
                ProblemCode.ILLEGAL_STATE,
                "Consumer '" + request.pathParameter("name")
                        + "' is a share consumer and does not track offsets. Acknowledge its records with POST …/acknowledgements.");
    }

    private CreatedConsumer create(ApiRequest request) {

        String base = BaseUri.of(request);
        String group = request.pathParameter("group");
        String name = hub.create(group, RequestBodies.parse(request.body()), request.permissions(), isOfStream(request))
                .name();
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return new CreatedConsumer(name, base + "/instances/" + encoded);
    }

    private Future<Void> subscribe(ApiRequest request) {
        HostedConsumer consumer = find(request);
        Subscribe body = request.bodyAs(Subscribe.class);
        if (consumer instanceof OffsetConsumer && (body.topics() == null) == (body.topicPattern() == null)) {
            throw body.topics() != null
                    ? new RequestRejectedException(
                            ProblemCode.ALREADY_SUBSCRIBED, "Specify either topics or topic_pattern, not both.")
                    : new RequestRejectedException(
                            ProblemCode.UNPROCESSABLE,
                            "Specify either topics or topic_pattern.",
                            "A list (of Topics type) or a topic_pattern must be specified.");
        }
        return hub.subscribe(
                consumer,
                Objects.requireNonNullElse(body.topics(), List.of()),
                Optional.ofNullable(body.topicPattern()));
    }

    private Subscription subscription(ApiRequest request) {
        HostedConsumer.Subscription visible = find(request).subscription();
        return Subscription.of(visible.topics(), visible.partitions());
    }

    private ConsumerPartitions assignments(ApiRequest request) {
        return new ConsumerPartitions(withOffsets(request).subscription().partitions().entrySet().stream()
                .flatMap(topic ->
                        topic.getValue().stream().map(partition -> new NamedPartition(topic.getKey(), partition)))
                .toList());
    }

    private Future<ApiReply> records(ApiRequest request) {
        HostedConsumer consumer = find(request);
        EmbeddedFormat format = EmbeddedFormat.named(consumer.pollSettings().format());
        if (consumer instanceof OffsetConsumer) { // Share consumers have always ignored the header.
            requireAccepted(request, consumer, format);
        }
        int maxBytes = ReadOptionsParser.maxBytes(request);
        long timeoutMs = ReadOptionsParser.waitMs(
                request, "timeout", consumer.pollSettings().timeoutMs());
        return consumer.poll(request.header(ApiRequest.REQUEST_ID_HEADER), maxBytes, deadlines.apply(timeoutMs))
                .map(found -> ApiReply.of(200, format.mediaType(), found.end()));
    }

    private Future<ApiReply> undelivered(ApiRequest request) {
        find(request).onUndelivered(request.header(ApiRequest.REQUEST_ID_HEADER));
        return Future.succeededFuture(ApiReply.noContent());
    }

    private static void requireAccepted(ApiRequest request, HostedConsumer consumer, EmbeddedFormat format) {
        if (!ReadOptionsParser.allows(request, format)) {
            throw new RequestRejectedException(
                    ProblemCode.FORMAT_MISMATCH,
                    "Consumer '" + consumer.name() + "' was created with format " + format.lowerName()
                            + ", but the Accept header requests '" + request.header("accept") + "'. Set Accept to "
                            + format.mediaType() + ", or create a consumer with the requested format.");
        }
    }
}
