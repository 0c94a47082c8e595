package io.millrace.http.clients;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.RouteTable;
import io.millrace.http.clients.TopicActivityList.LastUse;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.clients.ClientSnapshot;
import io.millrace.monitoring.clients.TopicTimes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** Reports the last write and read of topics across all brokers. Thread-safe because it has no mutable state. */
public final class TopicActivityResource {
    private static final String LOCAL = "topic-activity";

    private final Vertx vertx;
    private final BrokerDiagnostics diagnostics;
    private final TopicViews topics;
    private final ScatterGather brokers;
    private final Clock clock;

    record Report(String topic, TopicTimes times, int connections) {
        Report merge(Report other) {
            return new Report(topic, times.merge(other.times), connections + other.connections);
        }
    }

    public TopicActivityResource(
            Vertx vertx, BrokerDiagnostics diagnostics, TopicViews topics, ScatterGather brokers, Clock clock) {
        this.vertx = vertx;
        this.diagnostics = diagnostics;
        this.topics = topics;
        this.brokers = brokers;
        this.clock = clock;
    }

    public void addTo(RouteTable.Builder routes) {
        brokers.serve(
                LOCAL,
                request -> diagnostics
                        .clients()
                        .list(vertx.getOrCreateContext())
                        .map(listing -> localReports(request, listing.clients())));
        routes.get(
                        "/admin/topic-activity",
                        CHECKED_BY_RESOURCE,
                        "Lists topics with their last write and read, the longest unused first. Views and internal topics are left out")
                .query(Page.QUERY)
                .query(Param.number("unused_ms", "Lists only topics that are known to have been unused for this long"))
                .handle(TopicActivityList.class, this::list);
        routes.get("/admin/topics/{topic}/activity", onTopic(DESCRIBE), "Returns the last write and read of a topic")
                .handle(LastUse.class, request -> {
                    List<TopicRegistration> topic = requested(request);
                    return brokers.queryAll(LOCAL, request)
                            .map(responses -> lastUses(topic, responses).get(0));
                });
    }

    private Future<TopicActivityList> list(ApiRequest request) {
        Page page = Page.of(request);
        long minUnusedMs = request.queryNumber("unused_ms", -1, 0, Long.MAX_VALUE);
        ToLongFunction<LastUse> unusedMs = use -> Objects.requireNonNullElse(use.unusedMs(), -1L);
        return brokers.queryAll(LOCAL, request).map(responses -> {
            List<LastUse> all = lastUses(requested(request), responses).stream()
                    .filter(use -> unusedMs.applyAsLong(use) >= minUnusedMs)
                    .sorted(Comparator.comparingLong(unusedMs).reversed().thenComparing(LastUse::topic))
                    .toList();
            return new TopicActivityList(page.in(all), page.of(all), responses.unresponsive());
        });
    }

    private List<TopicRegistration> requested(ApiRequest request) {
        if (request.path().containsKey("topic")) {
            return List.of(topics.storedTopic(request));
        }
        Page page = Page.of(request);
        return topics.image(request).topicsByName().values().stream()
                .filter(topic -> page.matches(topic.name())
                        && !InternalTopics.contains(topic.name())
                        && !topic.name().equals(InternalTopics.SCHEMAS))
                .toList();
    }

    private List<Report> localReports(ApiRequest request, List<ClientSnapshot> clients) {
        Map<TopicId, Integer> connections = connectionsByLog(clients, topics.image(request));
        return requested(request).stream()
                .flatMap(topic -> diagnostics
                        .history()
                        .activity()
                        .of(topic.id())
                        .map(times -> new Report(topic.name(), times, connections.getOrDefault(topic.id(), 0)))
                        .stream())
                .toList();
    }

    /** A consumer of a view is a client of the view's topic. */
    private static Map<TopicId, Integer> connectionsByLog(List<ClientSnapshot> clients, ClusterImage image) {
        Map<TopicId, Integer> connections = new HashMap<>();
        for (ClientSnapshot client : clients) {
            client.topics().stream()
                    .flatMap(traffic -> image.topic(traffic.topic()).stream())
                    .map(image::logIdOf)
                    .distinct()
                    .forEach(id -> connections.merge(id, client.connections(), Integer::sum));
        }
        return connections;
    }

    private List<LastUse> lastUses(List<TopicRegistration> requested, Gathered<JsonObject> responses) {
        long nowMs = clock.nowMs();
        Map<String, Report> reports = new HashMap<>();
        responses.as(Report.class).forEach(report -> reports.merge(report.topic, report, Report::merge));
        return requested.stream()
                .map(topic -> {
                    Report report = reports.getOrDefault(
                            topic.name(), new Report(topic.name(), new TopicTimes(nowMs, null, null), 0));
                    boolean complete = topic.partitions().stream()
                            .allMatch(
                                    partition -> Collections.disjoint(partition.replicas(), responses.unresponsive()));
                    return new LastUse(
                            topic.name(),
                            report.times.lastWriteMs(),
                            report.times.lastReadMs(),
                            report.times.trackedSinceMs(),
                            complete ? Math.max(0, nowMs - report.times.idleSinceMs()) : null,
                            report.connections);
                })
                .toList();
    }
}
