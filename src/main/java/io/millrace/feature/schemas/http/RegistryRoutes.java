package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.RegistryMode;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.BodySchema;
import io.millrace.http.MediaTypes;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import java.util.Arrays;

/**
 * Adds each registry route to a table twice, the second time under {@code /contexts/{context}}. That lets clients
 * without context support select a context through their base URL. Confined to broker startup.
 */
final class RegistryRoutes {
    private static final String IN_CONTEXT = "/contexts/{context}";

    private static final String[] MEDIA_TYPES = {
        MediaTypes.SCHEMA_REGISTRY, "application/vnd.schemaregistry+json", ApiReply.JSON
    };

    /** A schema as clients send it. */
    static final BodySchema SCHEMA = BodySchema.object()
            .withRequired("schema", BodySchema.text())
            .with("schemaType", BodySchema.oneOf(SchemaContent.TYPES.toArray(String[]::new)))
            .with(
                    "references",
                    BodySchema.listOf(BodySchema.object()
                            .withRequired("name", BodySchema.text())
                            .withRequired("subject", BodySchema.text())
                            .withRequired("version", BodySchema.number())))
            .with("metadata", BodySchema.anyValue())
            .with("ruleSet", BodySchema.anyValue())
            .with("id", BodySchema.number())
            .with("version", BodySchema.number())
            .withMediaTypes(MEDIA_TYPES);

    static final BodySchema CONFIG = BodySchema.object()
            .with(
                    "compatibility",
                    BodySchema.oneOf(Arrays.stream(CompatibilityLevel.values())
                            .map(Enum::name)
                            .toArray(String[]::new)))
            .with("normalize", BodySchema.flag())
            .with("compatibilityGroup", BodySchema.text())
            .with("defaultMetadata", BodySchema.anyValue())
            .with("overrideMetadata", BodySchema.anyValue())
            .with("defaultRuleSet", BodySchema.anyValue())
            .with("overrideRuleSet", BodySchema.anyValue())
            .withMediaTypes(MEDIA_TYPES);

    static final BodySchema MODE = BodySchema.object()
            .withRequired(
                    "mode",
                    BodySchema.oneOf(
                            Arrays.stream(RegistryMode.values()).map(Enum::name).toArray(String[]::new)))
            .withMediaTypes(MEDIA_TYPES);

    private final RouteTable.Builder routes;

    RegistryRoutes(RouteTable.Builder routes) {
        this.routes = routes;
    }

    RegistryRoutes get(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
        routes.get(path, requiredPermissions, handler, query).inRegistry();
        routes.get(IN_CONTEXT + path, requiredPermissions, handler, query).inRegistry();
        return this;
    }

    /** Adds a POST route that is read-only, or that rejects changes itself on a read-only broker. */
    RegistryRoutes post(
            String path,
            RequiredPermissions requiredPermissions,
            BodySchema body,
            ApiHandler handler,
            String... query) {
        routes.post(path, requiredPermissions, handler, query)
                .body(body)
                .inRegistry()
                .readOnly();
        routes.post(IN_CONTEXT + path, requiredPermissions, handler, query)
                .body(body)
                .inRegistry()
                .readOnly();
        return this;
    }

    RegistryRoutes put(
            String path,
            RequiredPermissions requiredPermissions,
            BodySchema body,
            ApiHandler handler,
            String... query) {
        routes.put(path, requiredPermissions, handler, query).body(body).inRegistry();
        routes.put(IN_CONTEXT + path, requiredPermissions, handler, query)
                .body(body)
                .inRegistry();
        return this;
    }

    RegistryRoutes delete(String path, RequiredPermissions requiredPermissions, ApiHandler handler, String... query) {
        routes.delete(path, requiredPermissions, handler, query).inRegistry();
        routes.delete(IN_CONTEXT + path, requiredPermissions, handler, query).inRegistry();
        return this;
    }
}
