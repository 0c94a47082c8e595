package io.millrace.feature.mirror.http;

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
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorLink;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Serves links to other clusters and their mirror topics. Thread-safe because its dependencies are. */
public final class MirrorResource {
    private static final String VERIFY_SHARED = "mirror-verify-shared-records";
    private static final String REWIND_GROUPS = "mirror-rewind-groups";

    private final MirrorService mirrors;
    private final ClusterView cluster;
    private final NodeReports reports;
    private final Promotion promotion;
    private final MirrorStatus status;
    private final Optional<String> readOnly;

    public record DeletedLink(String name, boolean dryRun) {}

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
        reports.register(
                VERIFY_SHARED,
                request -> mirrors.reversal()
                        .verifySharedRecords(request.bodyAs(NewLink.class).toLink()));
        reports.register(
                REWIND_GROUPS,
                request -> mirrors.reversal()
                        .rewindGroups(request.bodyAs(NewLink.class).toLink()));
    }

    public void addTo(RouteTable.Builder routes) {
        String link = "/admin/mirrors/{link}";
        routes.get("/admin/mirrors", onCluster(DESCRIBE), "Lists mirror links and their replication lag")
                .handle(LinkList.class, status::ofAll);
        routes.get(link, onCluster(DESCRIBE), "Describes a mirror link, with the lag and any errors of each partition")
                .handle(LinkStatus.class, request -> status.of(known(request), request));
        routes.post(
                        "/admin/mirrors",
                        onCluster(ALTER),
                        "Creates a link that mirrors topics and groups from another cluster. dry_run returns what can and cannot be mirrored")
                .destructive()
                .handle(NewLink.class, LinkPlan.class, this::create);
        routes.patch(
                        link,
                        onCluster(ALTER),
                        "Changes the source configs, filters or throttle of a link, or pauses or resumes it")
                .dryRun()
                .handle(LinkUpdate.class, LinkSettings.class, this::update);
        routes.post(
                        link + "/verify",
                        onCluster(ALTER),
                        "Compares topics, end offsets, the last records, configs, committed offsets and ACLs with the source of a link")
                .handle(
                        LinkVerification.Request.class,
                        LinkVerification.class,
                        (request, body) -> promotion.verify(known(request), request, body));
        routes.post(
                        link + "/promote",
                        onCluster(ALTER),
                        "Promotes mirror topics to regular, writable topics. dry_run reports the records that are not mirrored yet")
                .destructive()
                .accepts(PromotedTopics.Request.class)
                .returns(PromotedTopics.class)
                .returns(PromotionPlan.class)
                .handleRaw(this::promote);
        routes.delete(link, onCluster(ALTER), "Deletes a link whose topics have been promoted")
                .destructive()
                .handle(DeletedLink.class, this::delete);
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

    private void rejectIfReadOnly(ApiRequest request) {
        readOnly.filter(why -> !request.dryRun()).ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.READ_ONLY, why);
        });
    }

    private Future<LinkPlan> create(ApiRequest request, NewLink body) {
        MirrorLink wanted = body.toLink();
        boolean existing = body.existing();
        requireAddress(wanted);
        Future<LinkPlans.AclsAndQuotas> limits =
                mapSourceErrors(() -> mirrors.plans().fetchAclsAndQuotas(wanted, body.rules(), body.quotas()));
        Future<LinkPlan> plan = limits.compose(
                        found -> mapSourceErrors(() -> mirrors.plans().plan(wanted, existing))
                                .map(topics -> describe(topics, found)))
                .compose(planned -> existing ? verifyReverse(request).map(planned) : Future.succeededFuture(planned));
        if (request.dryRun()) {
            return plan;
        }
        rejectIfReadOnly(request);
        // The link is created last, so its existence implies that all other steps succeeded.
        return plan.compose(planned -> (existing ? rewindGroups(request) : Future.<Void>succeededFuture())
                .compose(prepared -> mirrors.importAclsAndQuotas(limits.result()))
                .map(Problems::valueOf)
                .map(imported -> body.rules()
                        ? wanted.with(wanted.options()
                                .withAcls(Set.copyOf(limits.result().acls())))
                        : wanted)
                .compose(link -> mapSourceErrors(() -> mirrors.link(link, existing)))
                .map(Problems::valueOf)
                .map(planned));
    }

    private static void requireAddress(MirrorLink link) {
        if (link.address().isBlank()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The source configuration must include bootstrap.servers, such as kafka.example:9092.");
        }
    }

    /** Part of the plan, whose count of truncated records holds only if this passes. */
    private Future<Void> verifyReverse(ApiRequest request) {
        return reports.run(VERIFY_SHARED, request).map(shared -> {
            NodeReports.requireClean(
                    shared,
                    "Nothing was changed, because the logs here could not be verified as a copy of those at the new"
                            + " source. If this is the cluster that took over, reverse the other one instead. Otherwise exclude"
                            + " each topic that differs, or delete it here once its records are safe elsewhere:",
                    " ");
            return null;
        });
    }

    private Future<Void> rewindGroups(ApiRequest request) {
        return reports.run(REWIND_GROUPS, request).map(rewound -> {
            NodeReports.requireClean(
                    rewound, "No topic was changed, because not all committed offsets could be replaced:", " ");
            return null;
        });
    }

    /** The body contains the fields to change. New source configs are tested before they are stored. */
    private Future<LinkSettings> update(ApiRequest request, LinkUpdate update) {
        MirrorLink before = link(request);
        rejectIfReadOnly(request);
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
                .compose(tried -> mirrors.update(before.name(), update::apply, request.dryRun()))
                .map(outcome -> LinkSettings.of(Problems.valueOf(outcome)));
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

    private static LinkPlan describe(LinkPlans.Plan plan, LinkPlans.AclsAndQuotas limits) {
        List<LinkPlan.Topic> topics = new ArrayList<>();
        for (int index = 0; index < plan.found().size(); index++) {
            MirrorSource.RemoteTopic topic = plan.found().get(index);
            topics.add(new LinkPlan.Topic(
                    topic.name(),
                    topic.partitions(),
                    plan.sizes().get(topic.name()),
                    plan.truncated().get(topic.name()),
                    plan.topics().get(index) instanceof Outcome.Refused<String> refused
                            ? refused.error().message()
                            : null));
        }
        List<LinkPlan.Group> groups = plan.groups().stream()
                .sorted(Comparator.comparing(MirrorSource.RemoteGroup::id))
                .map(group -> new LinkPlan.Group(group.id(), group.kind()))
                .toList();
        return new LinkPlan(
                topics,
                groups,
                plan.users(),
                plan.configuredGroups(),
                plan.droppedConfigs(),
                limits.acls().size(),
                limits.quotas().size());
    }

    private Future<DeletedLink> delete(ApiRequest request) {
        String link = known(request);
        rejectIfReadOnly(request);
        return mirrors.deleteLink(link, request.dryRun())
                .map(Problems::valueOf)
                .map(new DeletedLink(link, request.dryRun()));
    }

    private Future<ApiReply> promote(ApiRequest request) {
        MirrorLink link = link(request);
        rejectIfReadOnly(request);
        PromotedTopics.Request body = request.bodyAs(PromotedTopics.Request.class);
        return request.dryRun()
                ? promotion.plan(link, body).map(ApiReply::ok)
                : promotion.promote(link, request, body).map(ApiReply::ok);
    }
}
