package io.millrace.http.audit;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.Privilege;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds audit events for changes to users, ACLs and roles. Confined to one request. */
final class AccessAuditEvents {
    private final AuditedHttpRequest auditedHttpRequest;
    private final AuditOutcome auditOutcome;
    private final List<AuditAction> actions = new ArrayList<>();

    private AccessAuditEvents(AuditedHttpRequest auditedHttpRequest, AuditOutcome auditOutcome) {
        this.auditedHttpRequest = auditedHttpRequest;
        this.auditOutcome = auditOutcome;
    }

    /**
     * Builds one event for each user or ACL that a request changed or tried to change.
     *
     * @param reply empty if the request was rejected
     * @return an empty list for other requests
     */
    static List<AuditAction> of(
            AuditedHttpRequest auditedHttpRequest, JsonObject body, JsonObject reply, AuditOutcome auditOutcome) {
        AccessAuditEvents people = new AccessAuditEvents(auditedHttpRequest, auditOutcome);
        boolean done = auditOutcome.equals(AuditOutcome.SUCCESS);
        String user = auditedHttpRequest.path().getOrDefault("user", "");
        String role = auditedHttpRequest.path().getOrDefault("role", text(body, "name"));
        switch (auditedHttpRequest.name()) {
            case "POST /admin/users" -> people.add(Activity.USER_CREATED, text(body, "name"), "");
            case "POST /admin/users/{user}/password" -> people.add(Activity.PASSWORD_CHANGED, user, "");
            case "DELETE /admin/users/{user}" -> {
                people.add(Activity.USER_DELETED, user, "");
                if (auditedHttpRequest.query().containsKey("acls")) {
                    people.addAcls(Activity.RIGHT_REVOKED, reply, "acls");
                }
            }
            case "POST /admin/acls" ->
                people.addAcls(Activity.RIGHT_GRANTED, done ? reply : body, done ? "added" : "acls");
            case "DELETE /admin/acls" -> people.addAcls(Activity.RIGHT_REVOKED, reply, "removed");
            case "POST /admin/roles" -> people.members(Activity.RIGHT_GRANTED, body, "members", role);
            case "PATCH /admin/roles/{role}" -> {
                people.members(Activity.RIGHT_GRANTED, body, "add", role);
                people.members(Activity.RIGHT_REVOKED, body, "remove", role);
            }
            case "DELETE /admin/roles/{role}" -> {
                people.members(Activity.RIGHT_REVOKED, reply, "members", role);
                people.addAcls(Activity.RIGHT_REVOKED, reply, "acls");
            }
            default -> {}
        }
        return people.actions;
    }

    private void add(Activity activity, String user, String detail) {
        AuditedApi api = new AuditedApi(
                AuditKind.ADMIN, activity, auditedHttpRequest.name(), Operation.ALTER, ResourceKind.CLUSTER, "user");
        actions.add(new AuditAction(api, user, detail, auditOutcome));
    }

    private void members(Activity activity, JsonObject from, String field, String role) {
        array(from, field).forEach(member -> add(activity, String.valueOf(member), "role " + role));
    }

    private void addAcls(Activity activity, JsonObject from, String field) {
        for (Object each : array(from, field)) {
            if (each instanceof JsonObject rule) {
                Privilege privilege = new Privilege(
                        text(rule, "permission", "ALLOW"),
                        text(rule, "operation"),
                        text(rule, "resource_type"),
                        text(rule, "resource_name"),
                        text(rule, "pattern_type").equals("PREFIXED"),
                        text(rule, "host", "*"));
                add(activity, text(rule, "principal"), privilege.toString());
            }
        }
    }

    private static JsonArray array(JsonObject from, String field) {
        return from.getValue(field) instanceof JsonArray array ? array : new JsonArray();
    }

    private static String text(JsonObject from, String field) {
        return text(from, field, "");
    }

    private static String text(JsonObject from, String field, String otherwise) {
        return Objects.toString(from.getValue(field), otherwise);
    }
}
