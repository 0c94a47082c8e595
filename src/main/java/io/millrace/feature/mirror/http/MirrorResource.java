package io.millrace.feature.mirror.http;

import static io.millrace.http.BodySchema.flag;
import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.stringMap;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Outcome;
import io.millrace.feature.mirror.runtime.LinkPlans;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.MirrorSource;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.MirrorOptions;
import io.millrace.metadata.NameFilter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Serves links to other clusters and their mirror topics. Thread-safe because its dependencies are. */
public final class MirrorResource {
    private static final String POSITIONS = "mirror-positions";
    private static final String VERIFY_SHARED = "mirror-verify-shared-records";
    private static final String REWIND_GROUPS = "mirror-rewind-groups";

    private final MirrorService mirrors;
    private final ClusterView cluster;
    private final NodeReports reports;
    private final Promotion promotion;
    private final MirrorStatus status;
    private final Optional<String> readOnly;

    /**
     * Creates the resource.
     *
     * @param patient queries brokers with a longer timeout, for requests that in turn query other clusters
     * @param readOnly the reason why changes are rejected, or empty if they are allowed
     */
    public MirrorResource(
            MirrorService mirrors,
            ClusterView cluster,
            ScatterGather nodes,
            ScatterGather patient,
            Optional<String> readOnly) {
        this.mirrors = mirrors;
        this.cluster = cluster;
        this.reports = new NodeReports(patient);
        this.promotion = new Promotion(mirrors, reports);
        this.readOnly = readOnly;
        this.status = new MirrorStatus(mirrors, cluster, nodes);
        reports.register(VERIFY_SHARED, request -> mirrors.reversal().verifySharedRecords(requested(request.json())));
        reports.register(REWIND_GROUPS, request -> mirrors.reversal().rewindGroups(requested(request.json())));
        patient.register(
                POSITIONS,
                request ->
                        mirrors.syncOffsets(request.pathParameter("link")).map(done -> ApiReply.json(new JsonArray())));
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/mirrors",
                        onCluster(DESCRIBE),
                        request -> status.ofAll(request).map(ApiReply::json))
                .get(
                        "/admin/mirrors/{link}",
                        onCluster(DESCRIBE),
                        request -> status.of(known(request), request).map(ApiReply::json))
                .post("/admin/mirrors", onCluster(ALTER), this::create, "dry_run")
                .body(object().withRequired("name", text())
                        .withRequired("source", stringMap())
                        .with("topics", listOf(text()))
                        .with("without_topics", listOf(text()))
                        .with("groups", listOf(text()))
                        .with("without_groups", listOf(text()))
                        .with("existing", flag())
                        .with("rules", flag())
                        .with("quotas", flag())
                        .with("max_bytes_per_second", number()))
                .patch("/admin/mirrors/{link}", onCluster(ALTER), this::update)
                .body(object().with("source", stringMap())
                        .with("topics", listOf(text()))
                        .with("without_topics", listOf(text()))
                        .with("groups", listOf(text()))
                        .with("without_groups", listOf(text()))
                        .with("rules", flag())
                        .with("paused", flag())
                        .with("max_bytes_per_second", number()))
                .post(
                        "/admin/mirrors/{link}/verify",
                        onCluster(ALTER),
                        request -> promotion.verify(known(request), request))
                .body(object().with("topics", listOf(text())).with("skip_checks", listOf(text())))
                .post("/admin/mirrors/{link}/promote", onCluster(ALTER), this::promote, "dry_run")
                .body(object().with("topics", listOf(text()))
                        .with("now", flag())
                        .with("skip_checks", listOf(text()))
                        .with("quiet_ms", number()))
                .delete("/admin/mirrors/{link}", onCluster(ALTER), this::delete);
    }

    private String known(ApiRequest request) {
        return link(request).name();
    }

    private MirrorLink link(ApiRequest request) {
        String name = request.pathParameter("link");
        MirrorLink link = cluster.image().mirrors().links().get(name);
        if (link == null) {
            throw new RequestRejectedException(ProblemCode.LINK_NOT_FOUND, "Link '" + name + "' does not exist.");
        }
        return link;
    }

    private void rejectIfReadOnly() {
        readOnly.ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.READ_ONLY, why);
        });
    }

    /**
     * Expects a body such as {@code {"name": "old", "source": {"bootstrap.servers": "kafka:9092"}, "topics":
     * ["orders*"]}}.
     */
    private Future<ApiReply> create(ApiRequest request) {
        JsonFields body = request.json();
        MirrorLink wanted = requested(body);
        boolean existing = body.flag("existing").orElse(false);
        boolean rules = body.flag("rules").orElse(false);
        boolean quotas = body.flag("quotas").orElse(false);
        body.rejectUnknownFields();
        requireAddress(wanted);
        Future<LinkPlans.AclsAndQuotas> limits =
                mapSourceErrors(() -> mirrors.plans().fetchAclsAndQuotas(wanted, rules, quotas));
        Future<JsonObject> plan =
                limits.compose(found -> mapSourceErrors(() -> mirrors.plans().plan(wanted, existing))
                        .map(topics -> json(topics)
                                .put("rules", found.acls().size())
                                .put("quotas", found.quotas().size())));
        if (request.queryFlag("dry_run")) {
            return plan.map(ApiReply::json);
        }
        rejectIfReadOnly();
        // The link is created last, so its existence implies that all other steps succeeded.
        return plan.compose(json -> (existing ? prepareReverse(request) : Future.<Void>succeededFuture())
                .compose(prepared -> mirrors.importAclsAndQuotas(limits.result()))
                .map(Problems::valueOf)
                .map(brought -> rules
                        ? wanted.with(wanted.options()
                                .withAcls(Set.copyOf(limits.result().acls())))
                        : wanted)
                .compose(link -> mapSourceErrors(() -> mirrors.link(link, existing)))
                .map(outcome -> {
                    Problems.valueOf(outcome);
                    return ApiReply.json(json);
                }));
    }

    private static MirrorLink requested(JsonFields body) {
        Map<String, String> source = new HashMap<>();
        body.stringMap("source").forEach((name, value) -> value.ifPresent(text -> source.put(name, text)));
        long throttle = body.number("max_bytes_per_second", 0, Long.MAX_VALUE).orElse(MirrorOptions.UNTHROTTLED);
        return new MirrorLink(
                body.requiredText("name"),
                source,
                filter(body, "topics"),
                filter(body, "groups"),
                0,
                MirrorOptions.DEFAULT.withThrottle(throttle));
    }

    private static void requireAddress(MirrorLink link) {
        if (link.address().isBlank()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The source configuration must include bootstrap.servers, such as kafka.example:9092.");
        }
    }

    private Future<Void> prepareReverse(ApiRequest request) {
        return reports.run(VERIFY_SHARED, request)
                .compose(shared -> {
                    NodeReports.requireClean(
                            shared,
                            "Nothing was changed, because the records before the failover could not be verified as"
                                    + " identical. Exclude each topic whose records differ, or back it up and delete it from this"
                                    + " cluster:");
                    return reports.run(REWIND_GROUPS, request);
                })
                .map(rewound -> {
                    NodeReports.requireClean(
                            rewound, "No topic was changed, because not all committed offsets could be replaced:");
                    return null;
                });
    }

    /** The body contains the fields to change. New source configs are tested before they are stored. */
    private Future<ApiReply> update(ApiRequest request) {
        MirrorLink before = link(request);
        LinkUpdate update = LinkUpdate.parse(request.json());
        rejectIfReadOnly();
        MirrorLink after = update.apply(before);
        requireAddress(after);
        Future<List<String>> foreign = after.source().equals(before.source())
                ? Future.succeededFuture(List.of())
                : mapSourceErrors(() -> mirrors.plans().foreignTopics(after));
        boolean startsAcls = after.options().syncsAcls() && !before.options().syncsAcls();
        return foreign.compose(topics -> {
                    if (!topics.isEmpty()) {
                        throw new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "The cluster at %s has none of the mirrored topics, such as %s, under the same topic ID. Check the address and the permissions."
                                        .formatted(after.address(), topics.get(0)));
                    }
                    // The sync creates the ACLs. This only checks that they can be read.
                    return startsAcls
                            ? mapSourceErrors(() -> mirrors.plans().fetchAclsAndQuotas(after, true, false))
                                    .mapEmpty()
                            : Future.succeededFuture();
                })
                .compose(tried -> mirrors.update(before.name(), update::apply))
                .map(outcome -> ApiReply.json(MirrorStatus.settings(Problems.valueOf(outcome))));
    }

    private static NameFilter filter(JsonFields body, String what) {
        List<String> wanted = body.texts(what);
        return new NameFilter(wanted.isEmpty() ? List.of("*") : wanted, body.texts("without_" + what));
    }

    /** Reports an error from the source cluster or in the link's config as an error of the request. */
    static <T> Future<T> mapSourceErrors(Supplier<Future<T>> question) {
        return Future.succeededFuture()
                .compose(begin -> question.get())
                .recover(failed -> Future.failedFuture(
                        failed instanceof MirrorSourceException trouble
                                ? new RequestRejectedException(
                                        trouble.isInvalidConfig()
                                                ? ProblemCode.BAD_REQUEST
                                                : ProblemCode.SOURCE_TROUBLE,
                                        trouble.errorMessage())
                                : failed));
    }

    private static JsonObject json(LinkPlans.Plan plan) {
        JsonArray topics = new JsonArray();
        for (int index = 0; index < plan.found().size(); index++) {
            MirrorSource.RemoteTopic topic = plan.found().get(index);
            Outcome<String> outcome = plan.topics().get(index);
            topics.add(new JsonObject()
                    .put("topic", topic.name())
                    .put("partitions", topic.partitions())
                    .put("bytes", plan.sizes().get(topic.name()))
                    .put("cut", plan.truncated().get(topic.name()))
                    .put(
                            "trouble",
                            outcome instanceof Outcome.Refused<String> refused
                                    ? refused.error().message()
                                    : null));
        }
        JsonArray groups = new JsonArray();
        plan.groups().stream()
                .sorted(Comparator.comparing(MirrorSource.RemoteGroup::id))
                .forEach(group ->
                        groups.add(new JsonObject().put("group", group.id()).put("kind", group.kind())));
        return new JsonObject()
                .put("topics", topics)
                .put("groups", groups)
                .put("users", new JsonArray(plan.users()))
                .put("configured_groups", new JsonArray(plan.configuredGroups()))
                .put("dropped_configs", new JsonArray(plan.droppedConfigs()));
    }

    private Future<ApiReply> delete(ApiRequest request) {
        String link = known(request);
        rejectIfReadOnly();
        return mirrors.deleteLink(link).map(outcome -> {
            Problems.valueOf(outcome);
            return ApiReply.json(new JsonObject().put("name", link));
        });
    }

    private Future<ApiReply> promote(ApiRequest request) {
        MirrorLink link = link(request);
        if (!request.queryFlag("dry_run")) {
            rejectIfReadOnly();
        }
        return promotion.promote(link, request);
    }
}
