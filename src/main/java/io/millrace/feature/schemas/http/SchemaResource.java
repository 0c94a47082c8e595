package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.NONE;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.common.Clock;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaRegistryModule;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** All routes of the schema registry. */
public final class SchemaResource {
    private final SchemaService schemas;
    private final Registrations registrations;
    private final ChangeResource changes;
    private final RegistryWrites writes;
    private final SettingResource settings;
    private final String clusterId;
    private final String version;

    record RegistryIdentity(Scope scope, String id) {
        record Scope(List<String> path, Map<String, String> clusters) {}
    }

    record RegistryVersion(
            String version, @JsonProperty("commitId") String commitId) {}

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
        this.writes = new RegistryWrites(schemas, registrations, leader);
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
        return new RegistrySubjects(schemas, registrations, writes);
    }

    /** Registers an inline schema of a produce request unless it already exists, and returns its ID. */
    public Future<Integer> register(String subject, SchemaType type, String text) {
        return changes.findOrRegister(
                RegistryRequest.requireValid(SubjectName.of(subject)),
                RegistryRequest.content(Map.of("schema", text, "schemaType", type.name())),
                writes);
    }

    private void addDiscoveryRoutes(RegistryRoutes routes) {
        RegistryIdentity.Scope scope = new RegistryIdentity.Scope(
                List.of(), Map.of("kafka-cluster", clusterId, "schema-registry-cluster", clusterId));
        routes.get("/v1/metadata/id", NONE, "Returns the cluster ID of the schema registry")
                .handleSync(RegistryIdentity.class, request -> new RegistryIdentity(scope, ""));
        routes.get("/v1/metadata/version", NONE, "Returns the version of the schema registry")
                .handleSync(RegistryVersion.class, request -> new RegistryVersion(version, ""));
        routes.get(
                        "/associations/subjects/{subject}",
                        SubjectAccess.TO_SEE,
                        "Lists the resources associated with a subject. The list is always empty, so clients use the subject name")
                .handleList(JsonObject.class, request -> Future.succeededFuture(List.of()));
        routes.get(
                        "/associations/resources/{namespace}/{resource}",
                        NONE,
                        "Lists the subjects associated with a topic. The list is always empty, so clients use the topic name")
                .handleList(JsonObject.class, request -> Future.succeededFuture(List.of()));
    }
}
