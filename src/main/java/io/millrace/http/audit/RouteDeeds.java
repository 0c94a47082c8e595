package io.millrace.http.audit;

import io.millrace.audit.Activity;
import io.millrace.audit.AuditKind;
import io.millrace.audit.AuditedApi;
import io.millrace.audit.Deed;
import io.millrace.audit.Ending;
import io.millrace.audit.SettingWords;
import io.millrace.config.key.ConfigTable;
import io.millrace.http.Right;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds audit events for requests to any route. Stateless. */
final class RouteDeeds {
    /** The only change whose target is named only in the body. */
    private static final String NEW_TOPIC = "POST /admin/topics";

    private static final String QUOTAS = "PATCH /admin/quotas";

    private RouteDeeds() {}

    /**
     * Builds one event for each resource that a request targeted.
     *
     * @param reply empty if the request was rejected
     */
    static List<Deed> of(Asked asked, JsonObject body, JsonObject reply, Ending ending) {
        if (asked.name().equals(QUOTAS)) {
            return List.of(quota(asked, body, reply, ending));
        }
        if (asked.name().equals(NEW_TOPIC)) {
            AuditedApi api =
                    new AuditedApi(asked.kind(), Activity.CREATED, NEW_TOPIC, Operation.CREATE, ResourceKind.TOPIC);
            return List.of(new Deed(api, Objects.toString(body.getValue("topic_name"), ""), ending));
        }
        String detail = detail(asked, body);
        return asked.rights().stream()
                .map(right -> new Deed(api(asked, right), name(asked, right), detail, before(asked, reply), ending))
                .toList();
    }

    /** Records the quota entity, in the same notation as events of the Kafka API, and the new values. */
    private static Deed quota(Asked asked, JsonObject body, JsonObject reply, Ending ending) {
        AuditedApi api = new AuditedApi(
                asked.kind(), Activity.UPDATED, QUOTAS, Operation.ALTER_CONFIGS, ResourceKind.CLUSTER, "quota");
        Set<String> changed = object(body, "quotas").fieldNames();
        // Prefer the stored values, because the request may use units.
        JsonObject after = reply.containsKey("quotas") ? object(reply, "quotas") : object(body, "quotas");
        JsonObject before = object(reply, "before");
        return new Deed(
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
                ending);
    }

    private static JsonObject object(JsonObject from, String field) {
        return from.getValue(field) instanceof JsonObject object ? object : new JsonObject();
    }

    /** Returns the values that a config change replaced, if its response includes them. */
    private static String before(Asked asked, JsonObject reply) {
        if (!(reply.getValue("changes") instanceof JsonArray changes)) {
            return "";
        }
        boolean ofTopic = asked.path().containsKey("topic");
        return changes.stream()
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .filter(change -> change.getValue("before") != null)
                .map(change -> setting(ofTopic, change.getString("name"), change.getValue("before")))
                .collect(Collectors.joining(", "));
    }

    private static AuditedApi api(Asked asked, Right right) {
        AuditKind kind = asked.kind();
        Activity activity = activity(asked, kind);
        return right.kind() == ResourceKind.CLUSTER
                ? new AuditedApi(
                        kind,
                        activity,
                        asked.name(),
                        right.operation(),
                        right.kind(),
                        asked.subject().getKey())
                : new AuditedApi(kind, activity, asked.name(), right.operation(), right.kind());
    }

    private static String name(Asked asked, Right right) {
        return right.kind() == ResourceKind.CLUSTER ? asked.subject().getValue() : right.name();
    }

    private static Activity activity(Asked asked, AuditKind kind) {
        if (!asked.changes() || kind == AuditKind.CONSUME) {
            return Activity.READ;
        }
        if (asked.method().equals("DELETE") || asked.route().endsWith("/empty")) {
            return Activity.DELETED;
        }
        boolean creates = asked.method().equals("POST") && asked.path().isEmpty();
        return creates ? Activity.CREATED : Activity.UPDATED;
    }

    /** Returns the non-secret parts of a body that add information to the path. */
    private static String detail(Asked asked, JsonObject body) {
        if (body.getValue("configs") instanceof JsonObject configs) {
            boolean ofTopic = asked.path().containsKey("topic");
            return configs.getMap().entrySet().stream()
                    .map(change -> setting(ofTopic, change.getKey(), change.getValue()))
                    .collect(Collectors.joining(", "));
        }
        if (asked.path().containsKey("subject")) {
            return "subject=" + asked.path().get("subject");
        }
        if (body.getValue("partitions") instanceof JsonArray partitions) {
            return partitions.stream()
                    .filter(JsonObject.class::isInstance)
                    .map(JsonObject.class::cast)
                    .filter(partition -> partition.containsKey("topic"))
                    .map(RouteDeeds::partition)
                    .collect(Collectors.joining(", "));
        }
        return Stream.of("topic", "count", "target")
                .filter(field -> body.getValue(field) instanceof String || body.getValue(field) instanceof Number)
                .map(field -> field + "=" + body.getValue(field))
                .collect(Collectors.joining(", "));
    }

    /** Formats a target assignment, such as {@code orders-0=[1, 2]}. */
    private static String partition(JsonObject partition) {
        String name = partition.getValue("topic") + "-" + partition.getValue("partition");
        return partition.getValue("replicas") instanceof JsonArray replicas ? name + "=" + replicas.getList() : name;
    }

    private static String setting(boolean ofTopic, String key, @Nullable Object value) {
        return SettingWords.of(
                ofTopic ? ConfigTable.TOPIC.find(key) : ConfigTable.ofNode(key),
                key,
                value == null ? null : value.toString());
    }
}
