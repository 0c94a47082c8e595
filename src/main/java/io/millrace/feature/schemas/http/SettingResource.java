package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.feature.schemas.coordinator.RegistryMode;
import io.millrace.feature.schemas.coordinator.RegistrySettings;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteConfig;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteContext;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.SetMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.UpdateConfig;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves the configs of subjects, contexts and the registry. Thread-safe because it has no mutable state. */
final class SettingResource {
    private final SchemaService schemas;
    private final RegistryLeader leader;
    private final ApiHandler configure;
    private final ApiHandler setMode;

    SettingResource(SchemaService schemas, RegistryLeader leader) {
        this.schemas = schemas;
        this.leader = leader;
        this.configure = leader.onLeader("schema-configure", true, this::configure);
        this.setMode = leader.onLeader("schema-set-mode", true, this::setMode);
    }

    ApiHandler setModeOnLeader() {
        return setMode;
    }

    ApiHandler configureOnLeader() {
        return configure;
    }

    void addTo(RegistryRoutes routes) {
        ApiHandler forgetConfig = leader.onLeader("schema-forget-config", false, this::deleteConfig);
        ApiHandler forgetMode = leader.onLeader("schema-forget-mode", false, this::deleteMode);
        for (String of : new String[] {"", "/{subject}"}) {
            routes.get("/config" + of, SubjectAccess.toConfig(DESCRIBE_CONFIGS), this::config, "defaultToGlobal")
                    .put("/config" + of, SubjectAccess.toConfig(ALTER_CONFIGS), RegistryRoutes.CONFIG, configure)
                    .delete("/config" + of, SubjectAccess.toConfig(ALTER_CONFIGS), forgetConfig)
                    .get("/mode" + of, SubjectAccess.toConfig(DESCRIBE_CONFIGS), this::mode, "defaultToGlobal")
                    .put("/mode" + of, SubjectAccess.toConfig(ALTER_CONFIGS), RegistryRoutes.MODE, setMode, "force")
                    .delete("/mode" + of, SubjectAccess.toConfig(ALTER_CONFIGS), forgetMode, "recursive");
        }
    }

    /** Adds the routes for managing contexts, which are not scoped to a context. */
    void addTo(RouteTable.Builder routes) {
        routes.get("/contexts", CHECKED_BY_RESOURCE, this::contexts, "offset", "limit", "contextPrefix")
                .inRegistry()
                .delete(
                        "/contexts/{context}",
                        onCluster(ALTER),
                        leader.onLeader("schema-delete-context", false, this::deleteContext))
                .inRegistry();
    }

    private Future<ApiReply> config(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean inForce = scope.isContext() || RegistryRequest.booleanParam(request, "defaultToGlobal");
        return schemas.currentView().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!inForce && settings.config(scope).isEmpty()) {
                throw RegistryNotFound.error(
                        view,
                        ProblemCode.NO_COMPATIBILITY,
                        "Subject " + scope
                                + " has no subject-level compatibility configured. Use defaultToGlobal=true to get the"
                                + " effective level.");
            }
            JsonObject json = new JsonObject(settings.effectiveConfig(scope));
            return SchemaJson.reply(json.put(
                    RegistrySettings.COMPATIBILITY,
                    settings.compatibility(scope).name()));
        });
    }

    private Future<ApiReply> configure(ApiRequest request) {
        Map<String, @Nullable Object> changes = RequestedSettings.of(RegistryRequest.body(request));
        return schemas.submit(new UpdateConfig(RegistryRequest.scope(request), changes))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::asRequested);
    }

    private static ApiReply asRequested(Map<String, @Nullable Object> settings) {
        JsonObject json = new JsonObject(new LinkedHashMap<>(settings));
        Object level = json.remove(RegistrySettings.COMPATIBILITY);
        return SchemaJson.reply(level == null ? json : json.put(RequestedSettings.LEVEL_IN_REQUESTS, level));
    }

    private Future<ApiReply> deleteConfig(ApiRequest request) {
        return schemas.submit(new DeleteConfig(RegistryRequest.scope(request)))
                .map(RegistryProblems::valueOf)
                .map(before -> SchemaJson.reply(new JsonObject(new LinkedHashMap<>(before))));
    }

    private Future<ApiReply> mode(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean inForce = scope.isContext() || RegistryRequest.booleanParam(request, "defaultToGlobal");
        return schemas.currentView().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!inForce && settings.mode(scope).isEmpty()) {
                throw RegistryNotFound.error(
                        view,
                        ProblemCode.NO_MODE,
                        "Subject " + scope
                                + " has no subject-level mode configured. Use defaultToGlobal=true to get the effective mode.");
            }
            return reply(settings.effectiveMode(scope));
        });
    }

    private static ApiReply reply(RegistryMode mode) {
        return SchemaJson.reply(new JsonObject().put("mode", mode.name()));
    }

    private Future<ApiReply> setMode(ApiRequest request) {
        String name = String.valueOf(RegistryRequest.body(request).get("mode"));
        RegistryMode mode = RegistryMode.fromName(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.INVALID_MODE,
                        "Unknown mode '" + name + "'. Valid values: " + Arrays.toString(RegistryMode.values()) + "."));
        return schemas.submit(new SetMode(
                        RegistryRequest.scope(request), mode, RegistryRequest.booleanParam(request, "force")))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::reply);
    }

    private Future<ApiReply> deleteMode(ApiRequest request) {
        return schemas.submit(new DeleteMode(
                        RegistryRequest.scope(request), RegistryRequest.booleanParam(request, "recursive")))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::reply);
    }

    /** A context is visible if any of its subjects is. The default context is always visible. */
    private static boolean isVisible(ApiRequest request, SchemaCatalog catalog, SubjectName context) {
        return context.equals(SubjectName.REGISTRY)
                || request.permissions().has(RoutePermission.onCluster(Operation.DESCRIBE))
                || catalog.subjects(context, true).stream()
                        .anyMatch(subject -> SubjectAccess.canSee(request.permissions(), subject));
    }

    private Future<ApiReply> contexts(ApiRequest request) {
        String prefix = request.queryParameter("contextPrefix").orElse("");
        return schemas.currentView()
                .map(view -> view.catalog().contexts().stream()
                        .filter(context -> context.startsWith(prefix))
                        .filter(context -> isVisible(request, view.catalog(), new SubjectName(context, "")))
                        .toList())
                .map(contexts -> SchemaJson.reply(new JsonArray(RegistryRequest.page(request, contexts))));
    }

    private Future<ApiReply> deleteContext(ApiRequest request) {
        return schemas.submit(new DeleteContext(RegistryRequest.context(request).context()))
                .map(RegistryProblems::valueOf)
                .map(known -> ApiReply.noContent());
    }
}
