package io.millrace.feature.schemas.http;

import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.schemas.coordinator.RegistryResult;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.coordinator.SubjectVersions;
import io.millrace.feature.schemas.http.SchemaJson.SchemaCompatibility;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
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
        String path = "/compatibility/subjects/{subject}/versions";
        Param verbose = Param.flag("verbose", "Whether to add the reasons for an incompatibility");
        routes.postSchema(
                        path,
                        SubjectAccess.toSubject(DESCRIBE),
                        "Checks whether a schema is compatible with a subject, without registering it")
                .query(verbose)
                .handle(SchemaCompatibility.class, this::checkAllVersions);
        routes.postSchema(
                        path + "/{version}",
                        SubjectAccess.toSubject(DESCRIBE),
                        "Checks whether a schema is compatible with one version of a subject")
                .query(verbose)
                .handle(SchemaCompatibility.class, this::checkVersion);
    }

    /** Tests against the versions that a registration would be checked against. */
    private Future<SchemaCompatibility> checkAllVersions(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        return schemas.currentView()
                .compose(view -> registrations.checkCompatibility(
                        subject, content, RegistryRequest.booleanParam(request, "normalize")))
                .map(errors -> response(request, errors));
    }

    private Future<SchemaCompatibility> checkVersion(ApiRequest request) {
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

    private Future<SchemaCompatibility> check(ApiRequest request, SubjectName subject, List<SchemaVersion> against) {
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        return registrations
                .checkCompatibility(subject, content, RegistryRequest.booleanParam(request, "normalize"), against)
                .map(errors -> response(request, errors));
    }

    private static SchemaCompatibility response(ApiRequest request, RegistryResult<List<String>> registryResult) {
        List<String> errors = RegistryProblems.valueOf(registryResult);
        return new SchemaCompatibility(
                errors.isEmpty(), RegistryRequest.booleanParam(request, "verbose") ? errors : null);
    }
}
