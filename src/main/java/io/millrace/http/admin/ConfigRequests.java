package io.millrace.http.admin;

import io.millrace.common.config.ConfigValue;
import io.millrace.http.ApiRequest;
import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.proxy.ConfigChanges;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses config change requests and renders their plans. Stateless. */
final class ConfigRequests {
    static final BodySchema BODY = BodySchema.object().withRequired("configs", BodySchema.stringMap());

    private ConfigRequests() {}

    /** Parses a body such as {@code {"configs": {"key": "value", "other": null}}}. */
    static AlterConfig read(ApiRequest request, AlterConfig.Target target) {
        JsonFields body = request.json();
        List<ConfigOperation> operations = ConfigChanges.of(body.stringMap("configs"));
        body.rejectUnknownFields();
        return new AlterConfig(target, operations, false);
    }

    /**
     * Describes the changes.
     *
     * @param before the target's current values, as far as this broker knows them
     */
    static JsonObject plan(AlterConfig command, boolean dryRun, List<ConfigValue> before) {
        Map<String, String> known = new HashMap<>();
        before.stream()
                .filter(value -> !value.key().sensitive())
                .forEach(value ->
                        value.value().ifPresent(text -> known.put(value.key().name(), text)));
        JsonArray changes = new JsonArray();
        for (ConfigOperation operation : command.operations()) {
            changes.add(new JsonObject()
                    .put("name", operation.key())
                    .put("before", known.get(operation.key()))
                    .put("value", operation.value().orElse(null)));
        }
        return new JsonObject().put("dry_run", dryRun).put("changes", changes);
    }
}
