package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.ASKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.feature.schemas.coordinator.RegistryMode;
import io.millrace.feature.schemas.coordinator.RegistrySettings;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Configure;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteContext;
import io.millrace.feature.schemas.coordinator.SchemaCommand.ForgetConfig;
import io.millrace.feature.schemas.coordinator.SchemaCommand.ForgetMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.SetMode;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.access.SubjectAccess;
import io.millrace.security.access.Operation;
import io.millrace.feature.schemas.service.SchemaService;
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

    SettingResource(SchemaService schemas, RegistryLeader leader) {
        this.schemas = schemas;
        this.leader = leader;
    }

    void addTo(RegistryRoutes routes) {
        ApiHandler configure = leader.byLeader("schema-configure", true, this::configure);
        ApiHandler forgetConfig = leader.byLeader("schema-forget-config", false, this::forgetConfig);
        ApiHandler setMode = leader.byLeader("schema-set-mode", true, this::setMode);
        ApiHandler forgetMode = leader.byLeader("schema-forget-mode", false, this::forgetMode);
        for (String of : new String[] {"", "/{subject}"}) {
            routes.get("/config" + of, SubjectAccess.toSettings(DESCRIBE_CONFIGS), this::config, "defaultToGlobal")
                    .put("/config" + of, SubjectAccess.toSettings(ALTER_CONFIGS), RegistryRoutes.CONFIG, configure)
                    .delete("/config" + of, SubjectAccess.toSettings(ALTER_CONFIGS), forgetConfig)
                    .get("/mode" + of, SubjectAccess.toSettings(DESCRIBE_CONFIGS), this::mode, "defaultToGlobal")
                    .put("/mode" + of, SubjectAccess.toSettings(ALTER_CONFIGS), RegistryRoutes.MODE, setMode, "force")
                    .delete("/mode" + of, SubjectAccess.toSettings(ALTER_CONFIGS), forgetMode, "recursive");
        }
    }

    /** Adds the routes for managing contexts, which are not scoped to a context. */
    void addTo(RouteTable.Builder routes) {
        routes.get("/contexts", ASKED_BY_RESOURCE, this::contexts, "offset", "limit", "contextPrefix")
                .inRegistry()
                .delete(
                        "/contexts/{context}",
                        onCluster(ALTER),
                        leader.byLeader("schema-delete-context", false, this::deleteContext))
                .inRegistry();
    }

    private Future<ApiReply> config(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean inForce = scope.isContext() || RegistryRequest.isOn(request, "defaultToGlobal");
        return schemas.current().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!inForce && settings.config(scope).isEmpty()) {
                throw RegistryNotFound.in(
                        view,
                        ProblemCode.NO_COMPATIBILITY,
                        "Subject " + scope
                                + " has no subject-level compatibility configured. Use defaultToGlobal=true to get the"
                                + " effective level.");
            }
            JsonObject json = new JsonObject(settings.configInForce(scope));
            return SchemaJson.reply(json.put(
                    RegistrySettings.COMPATIBILITY,
                    settings.compatibility(scope).name()));
        });
    }

    private Future<ApiReply> configure(ApiRequest request) {
        Map<String, @Nullable Object> changes = RequestedSettings.of(RegistryRequest.body(request));
        return schemas.submit(new Configure(RegistryRequest.scope(request), changes))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::asRequested);
    }

    private static ApiReply asRequested(Map<String, @Nullable Object> settings) {
        JsonObject json = new JsonObject(new LinkedHashMap<>(settings));
        Object level = json.remove(RegistrySettings.COMPATIBILITY);
        return SchemaJson.reply(level == null ? json : json.put(RequestedSettings.LEVEL_IN_REQUESTS, level));
    }

    private Future<ApiReply> forgetConfig(ApiRequest request) {
        return schemas.submit(new ForgetConfig(RegistryRequest.scope(request)))
                .map(RegistryProblems::valueOf)
                .map(before -> SchemaJson.reply(new JsonObject(new LinkedHashMap<>(before))));
    }

    private Future<ApiReply> mode(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean inForce = scope.isContext() || RegistryRequest.isOn(request, "defaultToGlobal");
        return schemas.current().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!inForce && settings.mode(scope).isEmpty()) {
                throw RegistryNotFound.in(
                        view,
                        ProblemCode.NO_MODE,
                        "Subject " + scope
                                + " has no subject-level mode configured. Use defaultToGlobal=true to get the effective mode.");
            }
            return reply(settings.modeInForce(scope));
        });
    }

    private static ApiReply reply(RegistryMode mode) {
        return SchemaJson.reply(new JsonObject().put("mode", mode.name()));
    }

    private Future<ApiReply> setMode(ApiRequest request) {
        String name = String.valueOf(RegistryRequest.body(request).get("mode"));
        RegistryMode mode = RegistryMode.named(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.INVALID_MODE,
                        "Unknown mode '" + name + "'. Valid values: " + Arrays.toString(RegistryMode.values()) + "."));
        return schemas.submit(new SetMode(RegistryRequest.scope(request), mode, RegistryRequest.isOn(request, "force")))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::reply);
    }

    private Future<ApiReply> forgetMode(ApiRequest request) {
        return schemas.submit(
                        new ForgetMode(RegistryRequest.scope(request), RegistryRequest.isOn(request, "recursive")))
                .map(RegistryProblems::valueOf)
                .map(SettingResource::reply);
    }

    /** A context is visible if any of its subjects is. The default context is always visible. */
    private static boolean isSeen(ApiRequest request, SchemaCatalog catalog, SubjectName context) {
        return context.equals(SubjectName.REGISTRY)
                || request.rights().have(RoutePermission.onCluster(Operation.DESCRIBE))
                || catalog.subjects(context, true).stream()
                        .anyMatch(subject -> SubjectAccess.sees(request.rights(), subject));
    }

    private Future<ApiReply> contexts(ApiRequest request) {
        String prefix = request.queryParameter("contextPrefix").orElse("");
        return schemas.current()
                .map(view -> view.catalog().contexts().stream()
                        .filter(context -> context.startsWith(prefix))
                        .filter(context -> isSeen(request, view.catalog(), new SubjectName(context, "")))
                        .toList())
                .map(contexts -> SchemaJson.reply(new JsonArray(RegistryRequest.page(request, contexts))));
    }

    private Future<ApiReply> deleteContext(ApiRequest request) {
        return schemas.submit(new DeleteContext(RegistryRequest.context(request).context()))
                .map(RegistryProblems::valueOf)
                .map(known -> ApiReply.noContent());
    }
}
