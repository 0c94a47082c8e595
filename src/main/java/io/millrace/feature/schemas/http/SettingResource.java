package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import com.fasterxml.jackson.annotation.JsonProperty;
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
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.spec.Param;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves the configs of subjects, contexts and the registry. Thread-safe because it has no mutable state. */
final class SettingResource {
    private final SchemaService schemas;
    private final RegistryLeader leader;
    private final ApiHandler configure;
    private final ApiHandler setMode;
    private final ApiHandler deleteConfig;
    private final ApiHandler deleteMode;

    record RegistryModeSetting(RegistryMode mode) {}

    /** {@link RequestedSettings} reads this body, because a null removes a config and an absent field keeps it. */
    record RegistryConfigUpdate(
            @Nullable CompatibilityLevel compatibility,
            @Nullable Boolean normalize,
            @JsonProperty("validateNewSchemas") @Nullable Boolean validateNewSchemas,
            @JsonProperty("compatibilityGroup") @Nullable String compatibilityGroup,
            @JsonProperty("defaultMetadata") @Nullable JsonObject defaultMetadata,
            @JsonProperty("overrideMetadata") @Nullable JsonObject overrideMetadata,
            @JsonProperty("defaultRuleSet") @Nullable JsonObject defaultRuleSet,
            @JsonProperty("overrideRuleSet") @Nullable JsonObject overrideRuleSet) {}

    SettingResource(SchemaService schemas, RegistryLeader leader) {
        this.schemas = schemas;
        this.leader = leader;
        this.configure = leader.onLeader(RegistryWrites.CONFIGURE, true, this::configure);
        this.setMode = leader.onLeader(RegistryWrites.SET_MODE, true, this::setMode);
        this.deleteConfig = leader.onLeader(RegistryWrites.DELETE_CONFIG, false, this::deleteConfig);
        this.deleteMode = leader.onLeader(RegistryWrites.DELETE_MODE, false, this::deleteMode);
    }

    void addTo(RegistryRoutes routes) {
        RequiredPermissions describe = SubjectAccess.toConfig(DESCRIBE_CONFIGS);
        RequiredPermissions alter = SubjectAccess.toConfig(ALTER_CONFIGS);
        Param inherited = Param.flag("defaultToGlobal", "Whether to return the inherited value if none is set");
        for (String of : List.of("", "/{subject}")) {
            String scope = of.isEmpty() ? "the registry" : "a subject";
            // A config also has the fields that another registry has stored in it.
            routes.get("/config" + of, describe, "Returns the compatibilityLevel and other configs of " + scope)
                    .query(inherited)
                    .returns(JsonObject.class)
                    .handleRaw(this::config);
            routes.put("/config" + of, alter, "Sets the compatibility config of " + scope)
                    .dryRun()
                    .accepts(RegistryConfigUpdate.class)
                    .returns(JsonObject.class)
                    .handleRaw(configure);
            routes.delete("/config" + of, alter, "Resets the compatibility config of " + scope)
                    .returns(JsonObject.class)
                    .handleRaw(deleteConfig);
            routes.get(
                            "/mode" + of,
                            describe,
                            "Returns the mode of " + scope + ", which controls whether schemas can be registered")
                    .query(inherited)
                    .returns(RegistryModeSetting.class)
                    .handleRaw(this::mode);
            routes.put(
                            "/mode" + of,
                            alter,
                            "Sets the mode of " + scope
                                    + ". Without force, IMPORT permanently deletes its soft-deleted versions")
                    .destructive()
                    .query(Param.flag("force", "Whether to allow IMPORT although schemas exist"))
                    .accepts(RegistryModeSetting.class)
                    .returns(RegistryModeSetting.class)
                    .handleRaw(setMode);
            routes.delete("/mode" + of, alter, "Resets the mode of " + scope)
                    .query(Param.flag("recursive", "Whether to also reset the modes of a context's subjects"))
                    .returns(RegistryModeSetting.class)
                    .handleRaw(deleteMode);
        }
    }

    /** Adds the routes for managing contexts, which are not scoped to a context. */
    void addTo(RouteTable.Builder routes) {
        routes.get("/contexts", CHECKED_BY_RESOURCE, "Lists the contexts of the schema registry")
                .inRegistry()
                .query(RegistryRoutes.PAGE)
                .query(Param.text("contextPrefix", "Selects the contexts with this prefix"))
                .handleList(String.class, this::contexts);
        routes.delete("/contexts/{context}", onCluster(ALTER), "Deletes a context that has no subjects")
                .inRegistry()
                .destructive()
                .via(handler -> leader.onLeader("schema-delete-context", false, handler))
                .handle(Void.class, this::deleteContext);
    }

    private Future<ApiReply> config(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean effective = scope.isContext() || RegistryRequest.booleanParam(request, "defaultToGlobal");
        return schemas.currentView().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!effective && settings.config(scope).isEmpty()) {
                throw RegistryNotFound.error(
                        view,
                        ProblemCode.NO_COMPATIBILITY,
                        "Subject " + scope
                                + " has no subject-level compatibility configured. Use defaultToGlobal=true to get the"
                                + " effective level.");
            }
            JsonObject json = new JsonObject(settings.effectiveConfig(scope));
            return RegistryRoutes.reply(json.put(
                    RegistrySettings.COMPATIBILITY,
                    settings.compatibility(scope).name()));
        });
    }

    private Future<ApiReply> configure(ApiRequest request) {
        Map<String, @Nullable Object> changes = RequestedSettings.of(RegistryRequest.body(request));
        return schemas.submit(new UpdateConfig(RegistryRequest.scope(request), changes), request.dryRun())
                .map(RegistryProblems::valueOf)
                .map(SettingResource::asRequested);
    }

    private static ApiReply asRequested(Map<String, @Nullable Object> settings) {
        JsonObject json = new JsonObject(new LinkedHashMap<>(settings));
        Object level = json.remove(RegistrySettings.COMPATIBILITY);
        return RegistryRoutes.reply(level == null ? json : json.put(RequestedSettings.LEVEL_IN_REQUESTS, level));
    }

    private Future<ApiReply> deleteConfig(ApiRequest request) {
        return schemas.submit(new DeleteConfig(RegistryRequest.scope(request)), request.dryRun())
                .map(RegistryProblems::valueOf)
                .map(RegistryRoutes::reply);
    }

    private Future<ApiReply> mode(ApiRequest request) {
        SubjectName scope = RegistryRequest.scope(request);
        boolean effective = scope.isContext() || RegistryRequest.booleanParam(request, "defaultToGlobal");
        return schemas.currentView().map(view -> {
            RegistrySettings settings = view.catalog().settings();
            if (!effective && settings.mode(scope).isEmpty()) {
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
        return RegistryRoutes.reply(new RegistryModeSetting(mode));
    }

    private Future<ApiReply> setMode(ApiRequest request) {
        RegistryMode mode = RequestedSettings.mode(
                String.valueOf(RegistryRequest.body(request).get("mode")));
        return schemas.submit(
                        new SetMode(RegistryRequest.scope(request), mode, RegistryRequest.strictFlag(request, "force")),
                        request.dryRun())
                .map(RegistryProblems::valueOf)
                .map(SettingResource::reply);
    }

    private Future<ApiReply> deleteMode(ApiRequest request) {
        return schemas.submit(
                        new DeleteMode(
                                RegistryRequest.scope(request), RegistryRequest.strictFlag(request, "recursive")),
                        request.dryRun())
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

    private Future<List<String>> contexts(ApiRequest request) {
        String prefix = request.queryParameter("contextPrefix").orElse("");
        return schemas.currentView()
                .map(view -> view.catalog().contexts().stream()
                        .filter(context -> context.startsWith(prefix))
                        .filter(context -> isVisible(request, view.catalog(), new SubjectName(context, "")))
                        .toList())
                .map(contexts -> RegistryRequest.page(request, contexts));
    }

    private Future<Void> deleteContext(ApiRequest request) {
        return schemas.submit(new DeleteContext(RegistryRequest.context(request).context()), request.dryRun())
                .map(RegistryProblems::valueOf)
                .mapEmpty();
    }
}
