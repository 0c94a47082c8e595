package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.NONE;

import io.millrace.common.Clock;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaRegistryModule;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.http.ApiReply;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** All routes of the schema registry. */
public final class SchemaResource {
    private final SchemaService schemas;
    private final Registrations registrations;
    private final ChangeResource changes;
    private final SettingResource settings;
    private final String clusterId;
    private final String version;

    /**
     * Creates the resource.
     *
     * @param readOnly whether this broker rejects registrations
     * @param clusterId identifies this registry to clients
     * @param version the broker version
     */
    public SchemaResource(
            Vertx vertx,
            Clock clock,
            SchemaRegistryModule schemaRegistryModule,
            ForwardedRequests forwarded,
            boolean readOnly,
            String clusterId,
            String version) {
        this.schemas = schemaRegistryModule.service();
        this.registrations = schemaRegistryModule.registrations();
        RegistryLeader leader = new RegistryLeader(vertx, clock, this.schemas, forwarded);
        this.changes = new ChangeResource(this.schemas, registrations, leader, readOnly);
        this.settings = new SettingResource(this.schemas, leader);
        this.clusterId = clusterId;
        this.version = version;
    }

    public void addTo(RouteTable.Builder table) {
        RegistryRoutes routes = new RegistryRoutes(table);
        new SubjectResource(schemas).addTo(routes);
        new SchemaIdResource(schemas).addTo(routes);
        new CompatibilityResource(schemas, registrations).addTo(routes);
        changes.addTo(routes);
        settings.addTo(routes);
        settings.addTo(table);
        new SubjectListing(schemas).addTo(table);
        addDiscoveryRoutes(routes);
    }

    /** Returns the registry's subjects for other features. */
    public SubjectRegistry subjects() {
        return new RegistrySubjects(schemas, registrations, changes, settings);
    }

    /** Registers an inline schema of a produce request unless it already exists, and returns its ID. */
    public Future<Integer> register(String subject, SchemaType type, String text) {
        return changes.register(
                        subject, new JsonObject().put("schemaType", type.name()).put("schema", text))
                .map(SchemaResource::registeredId);
    }

    /** The leader's error response is rethrown with the same message. */
    private static int registeredId(ApiReply reply) {
        JsonObject said = reply.body().toJsonObject();
        if (reply.status() / 100 != 2) {
            throw new RequestRejectedException(
                    ProblemCode.ofRegistry(said.getInteger("error_code")), said.getString("message"));
        }
        return said.getInteger("id");
    }

    private void addDiscoveryRoutes(RegistryRoutes routes) {
        JsonObject clusters =
                new JsonObject().put("kafka-cluster", clusterId).put("schema-registry-cluster", clusterId);
        JsonObject id = new JsonObject()
                .put("scope", new JsonObject().put("path", new JsonArray()).put("clusters", clusters))
                .put("id", "");
        routes.get("/v1/metadata/id", NONE, request -> Future.succeededFuture(SchemaJson.reply(id)))
                .get(
                        "/v1/metadata/version",
                        NONE,
                        request -> Future.succeededFuture(SchemaJson.reply(
                                new JsonObject().put("version", version).put("commitId", ""))))
                .get(
                        "/associations/subjects/{subject}",
                        SubjectAccess.TO_SEE,
                        request -> Future.succeededFuture(SchemaJson.reply(new JsonArray())))
                .get(
                        "/associations/resources/{namespace}/{resource}",
                        NONE,
                        request -> Future.succeededFuture(SchemaJson.reply(new JsonArray())));
    }
}
