package io.millrace.http.audit;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.ConfigChangeFormatter;
import io.millrace.security.delegation.ApiTokenSecret;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds audit events for requests to any route. Stateless. */
final class RouteAuditEvents {
    private static final String NEW_TOPIC = "POST /admin/topics";

    private static final String QUOTAS = "PATCH /admin/quotas";
    private static final String TOKENS = "/admin/tokens";

    /** The parameters and body fields that describe a change. They hold no secrets, record data or filters. */
    private static final String[] DETAILS = {
        "subject",
        "version",
        "topic",
        "topics",
        "partition",
        "partitions",
        "offset",
        "offsets",
        "to",
        "by",
        "timestamp",
        "id",
        "ids",
        "all",
        "max",
        "as",
        "target",
        "count",
        "brokers",
        "replicas",
        "reduce_replicas",
        "kind",
        "hours",
        "purge",
        "permanent",
        "allow_missing",
        "accept_data_loss",
        "mode",
        "compatibility",
        "paused",
        "now"
    };

    private RouteAuditEvents() {}

    /**
     * Builds one event for each object that a request changed, or for each resource that any other request targeted.
     *
     * @param reply empty if the request was rejected
     */
    static List<AuditAction> of(
            AuditedHttpRequest auditedHttpRequest, JsonObject body, JsonObject reply, AuditOutcome auditOutcome) {
        if (auditedHttpRequest.name().equals(QUOTAS)) {
            return List.of(quota(auditedHttpRequest, body, reply, auditOutcome));
        }
        if (auditedHttpRequest.name().equals(NEW_TOPIC)) {
            AuditedApi api = new AuditedApi(
                    auditedHttpRequest.kind(),
                    activity(auditedHttpRequest, auditedHttpRequest.kind()),
                    NEW_TOPIC,
                    Operation.CREATE,
                    ResourceKind.TOPIC);
            return List.of(new AuditAction(api, Objects.toString(body.getValue("topic_name"), ""), auditOutcome));
        }
        if (auditedHttpRequest.route().startsWith(TOKENS)) {
            return List.of(token(auditedHttpRequest, reply.isEmpty() ? body : reply, auditOutcome));
        }
        List<RoutePermission> permissions = auditedHttpRequest.permissions();
        if (auditedHttpRequest.kind().isChange() && !auditOutcome.isDenied() && permissions.size() > 1) {
            // The first permission is on the object. The jobs of a queue belong to its group.
            permissions = List.of(permissions.stream()
                    .filter(each -> each.kind() == ResourceKind.GROUP)
                    .findFirst()
                    .orElse(permissions.get(0)));
        }
        return permissions.stream()
                .flatMap(permission -> targets(auditedHttpRequest, permission, body, reply).stream()
                        .map(target -> new AuditAction(
                                new AuditedApi(
                                        auditedHttpRequest.kind(),
                                        activity(auditedHttpRequest, auditedHttpRequest.kind()),
                                        auditedHttpRequest.name(),
                                        permission.operation(),
                                        permission.kind(),
                                        target.type()),
                                target.name(),
                                target.detail(),
                                before(auditedHttpRequest, reply),
                                auditOutcome)))
                .toList();
    }

    private record Target(String type, String name, String detail) {}

    private static List<Target> targets(
            AuditedHttpRequest request, RoutePermission permission, JsonObject body, JsonObject reply) {
        if (permission.kind() != ResourceKind.CLUSTER) {
            return List.of(new Target(
                    permission.kind() == ResourceKind.GROUP && request.route().contains("/queues/")
                            ? "queue"
                            : AuditedApi.displayName(permission.kind()),
                    permission.name(),
                    detail(request, permission.name(), body, reply)));
        }
        // As over the Kafka protocol, a reassignment or an election has an event for each topic.
        Map<String, String> byTopic = partitions(body, "partitions")
                .collect(Collectors.groupingBy(
                        partition -> String.valueOf(partition.getValue("topic")),
                        LinkedHashMap::new,
                        Collectors.mapping(RouteAuditEvents::partition, Collectors.joining(", "))));
        if (!byTopic.isEmpty()) {
            String kind = plainFields(body, "kind");
            return byTopic.entrySet().stream()
                    .map(topic -> new Target("topic", topic.getKey(), join(kind, topic.getValue())))
                    .toList();
        }
        Map.Entry<String, String> subject = request.subject(body);
        return List.of(
                new Target(subject.getKey(), subject.getValue(), detail(request, subject.getValue(), body, reply)));
    }

    /** Records the ID and the limits of an API token, and never its secret. */
    private static AuditAction token(AuditedHttpRequest request, JsonObject token, AuditOutcome outcome) {
        AuditedApi api = new AuditedApi(
                request.kind(),
                activity(request, request.kind()),
                request.name(),
                Operation.ALL,
                ResourceKind.CLUSTER,
                "API token");
        String id = Objects.toString(token.getValue("id"), request.path().getOrDefault("id", ""));
        return new AuditAction(
                api,
                ApiTokenSecret.idOf(id),
                plainFields(token, "name", "owner", "expires_ms", "operations", "topics", "groups"),
                outcome);
    }

    /** Records the quota entity, in the same notation as events of the Kafka API, and the new values. */
    private static AuditAction quota(
            AuditedHttpRequest auditedHttpRequest, JsonObject body, JsonObject reply, AuditOutcome auditOutcome) {
        AuditedApi api = new AuditedApi(
                auditedHttpRequest.kind(),
                Activity.UPDATED,
                QUOTAS,
                Operation.ALTER_CONFIGS,
                ResourceKind.CLUSTER,
                "quota");
        Set<String> changed = object(body, "quotas").fieldNames();
        // Prefer the stored values, because the request may use units.
        JsonObject after = reply.containsKey("quotas") ? object(reply, "quotas") : object(body, "quotas");
        JsonObject before = object(reply, "before");
        return new AuditAction(
                api,
                object(body, "entity").stream()
                        .map(part -> part.getKey() + "=" + Objects.toString(part.getValue(), "(default)"))
                        .collect(Collectors.joining(", ")),
                changed.stream()
                        .map(kind -> after.getValue(kind) == null ? kind + " unset" : kind + "=" + after.getValue(kind))
                        .collect(Collectors.joining(", ")),
                changed.stream()
                        .filter(before::containsKey)
                        .map(kind -> kind + "=" + before.getValue(kind))
                        .collect(Collectors.joining(", ")),
                auditOutcome);
    }

    private static JsonObject object(JsonObject from, String field) {
        return from.getValue(field) instanceof JsonObject object ? object : new JsonObject();
    }

    /** Returns the values that a config change replaced, if its response includes them. */
    private static String before(AuditedHttpRequest auditedHttpRequest, JsonObject reply) {
        if (!(reply.getValue("changes") instanceof JsonArray changes)) {
            return "";
        }
        return changes.stream()
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .filter(change -> change.getValue("before") != null)
                .map(change -> setting(auditedHttpRequest.path(), change.getString("name"), change.getValue("before")))
                .collect(Collectors.joining(", "));
    }

    private static Activity activity(AuditedHttpRequest auditedHttpRequest, AuditKind kind) {
        if (!auditedHttpRequest.mutating() || kind == AuditKind.CONSUME) {
            return Activity.READ;
        }
        if (auditedHttpRequest.method().equals("DELETE")
                || auditedHttpRequest.route().endsWith("/empty")) {
            return Activity.DELETED;
        }
        boolean creates = auditedHttpRequest.method().equals("POST")
                && auditedHttpRequest.path().isEmpty();
        return creates ? Activity.CREATED : Activity.UPDATED;
    }

    /** Returns the non-secret parts of a request that add information to the name of its target. */
    private static String detail(
            AuditedHttpRequest auditedHttpRequest, String name, JsonObject body, JsonObject reply) {
        if (body.getValue("configs") instanceof JsonObject configs) {
            return configs.getMap().entrySet().stream()
                    .map(change -> setting(auditedHttpRequest.path(), change.getKey(), change.getValue()))
                    .collect(Collectors.joining(", "));
        }
        Map<String, Object> fields =
                new TreeMap<>(auditedHttpRequest.kind().isChange() ? auditedHttpRequest.query() : Map.of());
        fields.replaceAll((field, value) -> "".equals(value) && !field.equals("subject") ? "true" : value);
        body.forEach(field -> fields.put(field.getKey(), field.getValue()));
        auditedHttpRequest.path().forEach((field, value) -> {
            if (!value.equals(name) || field.equals("subject")) {
                fields.put(field, value);
            }
        });
        fields.remove("subject", "");
        // The response of a reset has the offsets that were committed.
        return join(
                plainFields(new JsonObject(fields), DETAILS),
                partitions(reply, "offsets").map(RouteAuditEvents::partition).collect(Collectors.joining(", ")));
    }

    private static String join(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + ", " + second;
    }

    private static Stream<JsonObject> partitions(JsonObject from, String field) {
        return from.getValue(field) instanceof JsonArray list
                ? list.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .filter(partition -> partition.containsKey("topic"))
                : Stream.empty();
    }

    private static String plainFields(JsonObject body, String... fields) {
        return Stream.of(fields)
                .filter(field -> isPlain(body.getValue(field)))
                .map(field -> field + "=" + body.getValue(field))
                .collect(Collectors.joining(", "));
    }

    /** Returns whether the value is a scalar or a list of scalars. Objects may hold secrets. */
    private static boolean isPlain(@Nullable Object value) {
        return value instanceof JsonArray list
                ? list.stream().allMatch(RouteAuditEvents::isPlain)
                : value instanceof String || value instanceof Number || value instanceof Boolean;
    }

    /** Formats a partition with its new replicas or offset, such as {@code orders-0=[1, 2]}. */
    private static String partition(JsonObject partition) {
        String name = partition.getValue("topic") + "-" + partition.getValue("partition");
        return partition.getValue("replicas") instanceof JsonArray replicas
                ? name + "=" + replicas.getList()
                : partition.getValue("offset") instanceof Number offset ? name + "=" + offset : name;
    }

    private static String setting(Map<String, String> path, String key, @Nullable Object value) {
        return ConfigChangeFormatter.format(
                path.containsKey("topic")
                        ? ConfigTable.TOPIC.find(key)
                        : path.containsKey("group") ? ConfigTable.GROUP.find(key) : ConfigTable.findBrokerKey(key),
                key,
                value == null ? null : value.toString());
    }
}
