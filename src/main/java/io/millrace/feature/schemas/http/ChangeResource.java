package io.millrace.feature.schemas.http;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteSubject;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Registers and deletes schemas on the registry leader. Thread-safe because it has no mutable state. */
final class ChangeResource {
    private final SchemaService schemas;
    private final Registrations registrations;
    private final RegistryLeader leader;
    private final boolean readOnly;
    private final ApiHandler register;
    private final ApiHandler deleteSubject;

    ChangeResource(SchemaService schemas, Registrations registrations, RegistryLeader leader, boolean readOnly) {
        this.readOnly = readOnly;
        this.schemas = schemas;
        this.registrations = registrations;
        this.leader = leader;
        this.register = leader.onLeader("schema-register", true, this::register);
        this.deleteSubject = leader.onLeader("schema-delete-subject", false, this::deleteSubject);
    }

    /** Returns the handler that registers a schema even if the HTTP API is read-only. */
    ApiHandler registerOnLeader() {
        return register;
    }

    ApiHandler deleteSubjectOnLeader() {
        return deleteSubject;
    }

    void addTo(RegistryRoutes routes) {
        // Serializers register their schemas at every start. For an existing schema, that is only a lookup.
        routes.post(
                        "/subjects/{subject}/versions",
                        SubjectAccess.toSubject(WRITE),
                        RegistryRoutes.SCHEMA,
                        this::findOrRegister,
                        "normalize",
                        "format")
                .delete("/subjects/{subject}", SubjectAccess.toSubject(DELETE), deleteSubject, "permanent")
                .delete(
                        "/subjects/{subject}/versions/{version}",
                        SubjectAccess.toSubject(DELETE),
                        leader.onLeader("schema-delete-version", false, this::deleteVersion),
                        "permanent");
    }

    /** Registers a schema as if a client had requested it. */
    Future<ApiReply> register(String subject, JsonObject schema) {
        return findOrRegister(new ApiRequest(
                HttpMethod.POST,
                "/subjects/" + subject + "/versions",
                Map.of("subject", subject),
                Map.of(),
                Map.of(),
                schema.toBuffer()));
    }

    /** An existing schema, the usual case for a starting producer, is found without contacting the leader. */
    private Future<ApiReply> findOrRegister(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        Map<String, @Nullable Object> body = RegistryRequest.body(request);
        SchemaContent content = VisibleReferences.authorize(request, subject, RegistryRequest.registration(body));
        boolean any = RegistryRequest.number(body, "id") == 0 && RegistryRequest.number(body, "version") == 0;
        return (any ? schemas.findIdentical(subject, content) : Future.succeededFuture(Optional.<SchemaVersion>empty()))
                .compose(known -> known.isPresent()
                        ? registeredReply(known.get())
                        : readOnly ? findExisting(request, subject, content) : register.handle(request));
    }

    private Future<ApiReply> registeredReply(SchemaVersion version) {
        return schemas.content(version)
                .map(content -> SchemaJson.reply(SchemaJson.registered(version.id(), version.version(), content)));
    }

    /** If registration is not allowed, an existing schema is still found regardless of its formatting. */
    private Future<ApiReply> findExisting(ApiRequest request, SubjectName subject, SchemaContent content) {
        return schemas.currentView()
                .compose(view ->
                        schemas.find(subject, content, RegistryRequest.booleanParam(request, "normalize"), false))
                .map(RegistryProblems::valueOf)
                .map(found -> found.orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.READ_ONLY,
                        "The HTTP API of this broker is read-only (http.read.only). The schema is not registered"
                                + " under subject " + subject + " and cannot be registered through this broker.")))
                .compose(this::registeredReply);
    }

    private Future<ApiReply> register(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        Map<String, @Nullable Object> body = RegistryRequest.body(request);
        return registrations
                .register(
                        subject,
                        RegistryRequest.registration(body),
                        RegistryRequest.number(body, "id"),
                        RegistryRequest.number(body, "version"),
                        RegistryRequest.booleanParam(request, "normalize"))
                .map(RegistryProblems::valueOf)
                .map(registered -> SchemaJson.reply(
                        SchemaJson.registered(registered.id(), registered.version(), registered.content())));
    }

    private Future<ApiReply> deleteSubject(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        return schemas.submit(new DeleteSubject(subject, RegistryRequest.booleanParam(request, "permanent")))
                .map(RegistryProblems::valueOf)
                .map(versions -> SchemaJson.reply(new JsonArray(versions)));
    }

    private Future<ApiReply> deleteVersion(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        return schemas.deleteVersion(
                        subject, RegistryRequest.version(request), RegistryRequest.booleanParam(request, "permanent"))
                .map(RegistryProblems::valueOf)
                .map(SchemaJson::reply);
    }
}
