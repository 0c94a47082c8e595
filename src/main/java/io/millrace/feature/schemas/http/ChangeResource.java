package io.millrace.feature.schemas.http;

import static io.millrace.feature.schemas.http.RegistryRoutes.FORMAT;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteSubject;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.http.SchemaJson.RegisteredSchema;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.JsonShape;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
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
        this.register = leader.onLeader(RegistryWrites.REGISTER, true, this::register);
        this.deleteSubject = leader.onLeader(RegistryWrites.DELETE_SUBJECT, false, this::deleteSubject);
    }

    void addTo(RegistryRoutes routes) {
        Param permanent = Param.flag("permanent", "Whether to permanently delete what has been soft-deleted");
        // Serializers register their schemas at every start. For an existing schema, that is only a lookup.
        routes.postSchema(
                        "/subjects/{subject}/versions",
                        SubjectAccess.toSubject(WRITE),
                        "Registers a schema as the next version of a subject, unless it is already registered")
                .query(FORMAT)
                .returns(RegisteredSchema.class)
                .handleRaw(this::findOrRegister);
        routes.delete(
                        "/subjects/{subject}",
                        SubjectAccess.toSubject(DELETE),
                        "Deletes a subject. Its schemas can still decode records until it is permanently deleted")
                .query(permanent)
                .returns(JsonShape.listOf(Integer.class))
                .handleRaw(deleteSubject);
        routes.delete(
                        "/subjects/{subject}/versions/{version}",
                        SubjectAccess.toSubject(DELETE),
                        "Deletes a version of a subject")
                .query(permanent)
                .via(handler -> leader.onLeader("schema-delete-version", false, handler))
                .handle(Integer.class, this::deleteVersion);
    }

    /** Returns the ID of a schema, which is registered unless it exists. */
    Future<Integer> findOrRegister(SubjectName subject, SchemaContent content, RegistryWrites writes) {
        return schemas.findIdentical(subject, content)
                .compose(known -> known.isPresent()
                        ? Future.succeededFuture(known.get().id())
                        : readOnly
                                ? findExisting(subject, content, false).map(SchemaVersion::id)
                                : writes.register(subject, content).map(RegistryWrites.Registered::id));
    }

    /** An existing schema, the usual case for a starting producer, is found without contacting the leader. */
    private Future<ApiReply> findOrRegister(ApiRequest request) {
        if (request.dryRun()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "This route has no dry run. To check a schema, use POST /compatibility/subjects/{subject}/versions.");
        }
        SubjectName subject = RegistryRequest.subject(request);
        Map<String, @Nullable Object> body = RegistryRequest.body(request);
        SchemaContent content = VisibleReferences.authorize(request, subject, RegistryRequest.registration(body));
        boolean any = RegistryRequest.number(body, "id") == 0 && RegistryRequest.number(body, "version") == 0;
        return (any ? schemas.findIdentical(subject, content) : Future.succeededFuture(Optional.<SchemaVersion>empty()))
                .compose(known -> known.isPresent()
                        ? registeredReply(known.get())
                        : readOnly
                                ? findExisting(subject, content, RegistryRequest.booleanParam(request, "normalize"))
                                        .compose(this::registeredReply)
                                : register.handle(request));
    }

    private Future<ApiReply> registeredReply(SchemaVersion version) {
        return schemas.content(version)
                .map(content -> RegistryRoutes.reply(RegisteredSchema.of(version.id(), version.version(), content)));
    }

    /** If registration is not allowed, an existing schema is still found regardless of its formatting. */
    private Future<SchemaVersion> findExisting(SubjectName subject, SchemaContent content, boolean normalize) {
        return schemas.currentView()
                .compose(view -> schemas.find(subject, content, normalize, false))
                .map(RegistryProblems::valueOf)
                .map(found -> found.orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.READ_ONLY,
                        "The HTTP API of this broker is read-only (http.read.only). The schema is not registered"
                                + " under subject " + subject + " and cannot be registered through this broker.")));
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
                .map(registered -> RegistryRoutes.reply(
                        RegisteredSchema.of(registered.id(), registered.version(), registered.content())));
    }

    private Future<ApiReply> deleteSubject(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        return schemas.submit(
                        new DeleteSubject(subject, RegistryRequest.strictFlag(request, "permanent")), request.dryRun())
                .map(RegistryProblems::valueOf)
                .map(RegistryRoutes::reply);
    }

    private Future<Integer> deleteVersion(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        return schemas.deleteVersion(
                        subject,
                        RegistryRequest.version(request),
                        RegistryRequest.strictFlag(request, "permanent"),
                        request.dryRun())
                .map(RegistryProblems::valueOf);
    }
}
