package io.millrace.feature.schemas.http;

import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.schemas.coordinator.RegistryResult;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.coordinator.SubjectVersions;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Tests a schema's compatibility without registering it. Thread-safe because it has no mutable state. */
final class CompatibilityResource {
    private final SchemaService schemas;
    private final Registrations registrations;

    CompatibilityResource(SchemaService schemas, Registrations registrations) {
        this.schemas = schemas;
        this.registrations = registrations;
    }

    void addTo(RegistryRoutes routes) {
        routes.post(
                        "/compatibility/subjects/{subject}/versions",
                        SubjectAccess.toSubject(DESCRIBE),
                        RegistryRoutes.SCHEMA,
                        this::checkAllVersions,
                        "normalize",
                        "verbose")
                .post(
                        "/compatibility/subjects/{subject}/versions/{version}",
                        SubjectAccess.toSubject(DESCRIBE),
                        RegistryRoutes.SCHEMA,
                        this::checkVersion,
                        "normalize",
                        "verbose");
    }

    /** Tests against the versions that a registration would be checked against. */
    private Future<ApiReply> checkAllVersions(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        return schemas.currentView()
                .compose(view -> registrations.checkCompatibility(
                        subject, content, RegistryRequest.booleanParam(request, "normalize")))
                .map(complaints -> response(request, complaints));
    }

    private Future<ApiReply> checkVersion(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        Optional<Integer> number = RegistryRequest.version(request);
        return schemas.currentView().compose(view -> {
            SubjectVersions versions = view.catalog().versions(subject);
            Optional<SchemaVersion> version = number.isEmpty()
                    ? versions.latest()
                    : versions.find(number.get()).filter(found -> !found.deleted());
            if (version.isEmpty() && number.isPresent()) {
                throw RegistryNotFound.error(
                        view,
                        versions.latest().isEmpty() ? ProblemCode.SUBJECT_NOT_FOUND : ProblemCode.VERSION_NOT_FOUND,
                        "Version " + number.get() + " of subject " + subject + " does not exist.");
            }
            return check(request, subject, version.stream().toList());
        });
    }

    private Future<ApiReply> check(ApiRequest request, SubjectName subject, List<SchemaVersion> against) {
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        return registrations
                .checkCompatibility(subject, content, RegistryRequest.booleanParam(request, "normalize"), against)
                .map(complaints -> response(request, complaints));
    }

    private static ApiReply response(ApiRequest request, RegistryResult<List<String>> registryResult) {
        List<String> complaints = RegistryProblems.valueOf(registryResult);
        JsonObject json = new JsonObject().put("is_compatible", complaints.isEmpty());
        return SchemaJson.reply(
                RegistryRequest.booleanParam(request, "verbose")
                        ? json.put("messages", new JsonArray(complaints))
                        : json);
    }
}
