package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.TopN;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.Page;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.RoleMember;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Serves ACLs. Thread-safe because it has no state of its own. */
final class AclResource {
    private static final int MAX_ACLS = 10_000;

    private static final Comparator<AclEntry> BY_PRINCIPAL = Comparator.comparing(AclEntry::principal)
            .thenComparing(rule -> rule.pattern().kind())
            .thenComparing(rule -> rule.pattern().name())
            .thenComparing(rule -> rule.pattern().prefixed())
            .thenComparing(AclEntry::operation)
            .thenComparing(AclEntry::host)
            .thenComparing(AclEntry::allows);

    private final AccessService access;
    private final AclAuthorizer authorizer;
    private final KnownPrincipals knownPrincipals;

    /**
     * Creates the resource.
     *
     * @param access rejects changes if the broker's HTTP API is read-only
     */
    AclResource(AccessService access, AclAuthorizer authorizer, KnownPrincipals knownPrincipals) {
        this.access = access;
        this.authorizer = authorizer;
        this.knownPrincipals = knownPrincipals;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/acls",
                        onCluster(DESCRIBE),
                        this::list,
                        Stream.concat(Stream.of("page", "page_size"), Stream.of(AclQueryFilter.PARAMETERS))
                                .toArray(String[]::new))
                .post("/admin/acls", onCluster(ALTER), this::add, "dry_run")
                .body(AclJson.ACLS)
                .delete(
                        "/admin/acls",
                        onCluster(ALTER),
                        this::remove,
                        Stream.concat(Stream.of("dry_run"), Stream.of(AclQueryFilter.PARAMETERS))
                                .toArray(String[]::new));
    }

    private Future<ApiReply> list(ApiRequest request) {
        requireAclsEnabled();
        AclQueryFilter filter = AclQueryFilter.of(request);
        Page page = Page.of(request);
        List<AclEntry> found = access.acls().stream().filter(filter).toList();
        List<AclEntry> first = TopN.of(found.stream(), page.end(), BY_PRINCIPAL);
        return Future.succeededFuture(
                ApiReply.json(page.json("acls", first, AclJson::json).put("total", found.size())));
    }

    /**
     * Expects a body such as {@code {"acls": [{"principal": "ann", "operation": "READ", "resource_type": "TOPIC",
     * "resource_name": "orders"}]}}.
     */
    private Future<ApiReply> add(ApiRequest request) {
        requireAclsEnabled();
        JsonFields body = request.json();
        List<AclEntry> wanted =
                body.objects("acls").stream().map(AclJson::parseAcl).distinct().toList();
        body.rejectUnknownFields();
        if (wanted.isEmpty() || wanted.size() > MAX_ACLS) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "A request can create 1 to " + MAX_ACLS + " ACLs, but 'acls' contains " + wanted.size() + ".");
        }
        List<AclEntry> before = access.acls();
        Set<AclEntry> known = new HashSet<>(before);
        List<AclEntry> added =
                wanted.stream().filter(rule -> !known.contains(rule)).toList();
        Set<AclEntry> after = new LinkedHashSet<>(before);
        after.addAll(added);
        JsonObject reply = new JsonObject()
                .put("added", json(added))
                .put("existing", json(wanted.stream().filter(known::contains).toList()))
                .put("effects", effects(before, after, added, request).json());
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(ApiReply.json(reply))
                : access.add(wanted).map(outcome -> {
                    Problems.valueOf(outcome);
                    return ApiReply.json(reply);
                });
    }

    private Future<ApiReply> remove(ApiRequest request) {
        requireAclsEnabled();
        AclQueryFilter filter = AclQueryFilter.of(request);
        if (filter.matchesAll()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "This request would delete all ACLs. Specify a filter, such as principal=ann or"
                            + " resource_name=orders.");
        }
        List<AclEntry> before = access.acls();
        List<AclEntry> removed =
                before.stream().filter(filter).sorted(BY_PRINCIPAL).toList();
        JsonObject effects = effects(
                        before, before.stream().filter(filter.negate()).toList(), removed, request)
                .json();
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(removal(removed, effects))
                : access.remove(List.of(
                                rule -> filter.test(rule) && RoleMember.of(rule).isEmpty()))
                        .map(outcome -> removal(Problems.valueOf(outcome).get(0), effects));
    }

    private static ApiReply removal(List<AclEntry> removed, JsonObject effects) {
        return ApiReply.json(new JsonObject().put("removed", json(removed)).put("effects", effects));
    }

    private AclChangeImpact effects(
            Collection<AclEntry> before, Collection<AclEntry> after, Collection<AclEntry> changed, ApiRequest request) {
        AclSet then = index(before);
        return AclChangeImpact.of(
                authorizer, then, index(after), changed, knownPrincipals.principals(then), CallerHeaders.read(request));
    }

    private AclSet index(Collection<AclEntry> rules) {
        return access.index().with(rules);
    }

    static JsonArray json(Collection<AclEntry> rules) {
        JsonArray array = new JsonArray();
        rules.forEach(rule -> array.add(AclJson.json(rule)));
        return array;
    }

    private void requireAclsEnabled() {
        if (!access.isEnabled()) {
            throw aclsDisabledError();
        }
    }

    static RequestRejectedException aclsDisabledError() {
        return new RequestRejectedException(
                ProblemCode.NO_ACCESS_CONTROL,
                "No authorizer is configured on this broker, so all operations are allowed. To enable ACLs,"
                        + " set a super user and the authorizer on every broker: super.users=User:NAME and"
                        + " authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer.");
    }
}
