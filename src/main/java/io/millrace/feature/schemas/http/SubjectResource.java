package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.coordinator.SubjectVersions;
import io.millrace.feature.schemas.service.RegistryView;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Serves subjects and their versions. Thread-safe because it has no mutable state. */
final class SubjectResource {
    /** Matches all contexts. This is the default prefix. */
    private static final String ALL_CONTEXTS = ":*:";

    private final SchemaService schemas;

    SubjectResource(SchemaService schemas) {
        this.schemas = schemas;
    }

    void addTo(RegistryRoutes routes) {
        routes.get(
                        "/subjects",
                        CHECKED_BY_RESOURCE,
                        this::list,
                        "subjectPrefix",
                        "deleted",
                        "deletedOnly",
                        "offset",
                        "limit")
                .post(
                        "/subjects/{subject}",
                        SubjectAccess.toSubject(DESCRIBE),
                        RegistryRoutes.SCHEMA,
                        this::lookUp,
                        "normalize",
                        "deleted")
                .get(
                        "/subjects/{subject}/metadata",
                        SubjectAccess.TO_SEE,
                        this::withMetadata,
                        "key",
                        "value",
                        "deleted")
                .get(
                        "/subjects/{subject}/versions",
                        SubjectAccess.TO_SEE,
                        this::versions,
                        "deleted",
                        "deletedOnly",
                        "offset",
                        "limit")
                .get("/subjects/{subject}/versions/{version}", SubjectAccess.TO_SEE, this::version, "deleted", "format")
                .get(
                        "/subjects/{subject}/versions/{version}/schema",
                        SubjectAccess.TO_SEE,
                        this::text,
                        "deleted",
                        "format")
                .get(
                        "/subjects/{subject}/versions/{version}/referencedby",
                        SubjectAccess.TO_SEE,
                        this::referrers,
                        "deleted");
    }

    private Future<ApiReply> list(ApiRequest request) {
        String prefix = request.queryParameter("subjectPrefix")
                .orElse(request.path().containsKey("context") ? "" : ALL_CONTEXTS);
        boolean deletedOnly = RegistryRequest.booleanParam(request, "deletedOnly");
        boolean deleted = deletedOnly || RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().map(view -> {
            List<String> names = subjects(view.catalog(), request, prefix, deleted).stream()
                    .filter(subject -> !deletedOnly
                            || view.catalog().versions(subject).latest().isEmpty())
                    .filter(subject -> SubjectAccess.canSee(request.permissions(), subject))
                    .map(SubjectName::toString)
                    .toList();
            return SchemaJson.reply(new JsonArray(RegistryRequest.page(request, names)));
        });
    }

    /** Returns the subjects with a prefix, in the context that the prefix or the URL selects, or in all contexts. */
    static List<SubjectName> subjects(SchemaCatalog catalog, ApiRequest request, String prefix, boolean deleted) {
        boolean everywhere = prefix.startsWith(ALL_CONTEXTS);
        SubjectName wanted = everywhere
                ? SubjectName.of(prefix.substring(ALL_CONTEXTS.length()))
                : RegistryRequest.context(request).resolve(prefix);
        SubjectName scope = everywhere ? SubjectName.GLOBAL : wanted.contextScope();
        return catalog.subjects(scope, deleted).stream()
                .filter(subject -> subject.name().startsWith(wanted.name()))
                .toList();
    }

    private Future<ApiReply> lookUp(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().compose(view -> {
            requireVersions(view, subject, deleted);
            return schemas.find(subject, content, RegistryRequest.booleanParam(request, "normalize"), deleted)
                    .map(RegistryProblems::valueOf)
                    .compose(found -> versionReply(found.orElseThrow(() -> RegistryNotFound.error(
                            view,
                            ProblemCode.SCHEMA_NOT_FOUND,
                            "The schema is not registered under subject " + subject + "."))));
        });
    }

    private Future<ApiReply> versionReply(SchemaVersion version) {
        return schemas.content(version).map(content -> SchemaJson.reply(SchemaJson.version(version, content)));
    }

    private Future<ApiReply> versions(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        boolean deletedOnly = RegistryRequest.booleanParam(request, "deletedOnly");
        boolean deleted = deletedOnly || RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().map(view -> {
            List<Integer> numbers = requireVersions(view, subject, deleted).all(deleted).stream()
                    .filter(version -> !deletedOnly || version.deleted())
                    .map(SchemaVersion::version)
                    .toList();
            return SchemaJson.reply(new JsonArray(RegistryRequest.page(request, numbers)));
        });
    }

    private static SubjectVersions requireVersions(RegistryView view, SubjectName subject, boolean deleted) {
        SubjectVersions versions = view.catalog().versions(subject);
        if (versions.newest(deleted).isEmpty()) {
            throw RegistryNotFound.error(
                    view, ProblemCode.SUBJECT_NOT_FOUND, "Subject " + subject + " does not exist.");
        }
        return versions;
    }

    /** Returns the version in the path. */
    private static SchemaVersion version(RegistryView view, ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        Optional<Integer> number = RegistryRequest.version(request);
        SubjectVersions versions = requireVersions(view, subject, deleted);
        return number.map(versions::find)
                .orElseGet(() -> versions.newest(deleted))
                .filter(version -> deleted || !version.deleted())
                .orElseThrow(() -> RegistryNotFound.error(
                        view,
                        ProblemCode.VERSION_NOT_FOUND,
                        "Version " + number.orElse(0) + " of subject " + subject + " does not exist."));
    }

    private Future<ApiReply> version(ApiRequest request) {
        return schemas.currentView()
                .map(view -> version(view, request))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> SchemaJson.reply(SchemaJson.version(version, content))));
    }

    private Future<ApiReply> text(ApiRequest request) {
        return schemas.currentView()
                .map(view -> version(view, request))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> SchemaJson.raw(content.text())));
    }

    private Future<ApiReply> referrers(ApiRequest request) {
        return schemas.currentView().map(view -> {
            SchemaVersion version = version(view, request);
            Set<Integer> ids = view.catalog().referrers(version.subject(), version.version()).stream()
                    .flatMap(referrer -> view.catalog().versions(referrer.subject()).find(referrer.version()).stream())
                    .filter(referrer -> SubjectAccess.canSee(request.permissions(), referrer.subject()))
                    .filter(referrer -> !referrer.deleted() || RegistryRequest.booleanParam(request, "deleted"))
                    .map(SchemaVersion::id)
                    .collect(Collectors.toCollection(TreeSet::new));
            return SchemaJson.reply(new JsonArray(List.copyOf(ids)));
        });
    }

    /** Returns the latest version with the properties in the query: {@code key=a&value=1&key=b&value=2}. */
    private Future<ApiReply> withMetadata(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        Map<String, String> wanted = RegistryRequest.properties(request);
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().compose(view -> {
            List<SchemaVersion> versions =
                    requireVersions(view, subject, deleted).all(deleted);
            return versionReply(versions.stream()
                    .filter(version -> version.properties().entrySet().containsAll(wanted.entrySet()))
                    .reduce((older, newer) -> newer)
                    .orElseThrow(() -> RegistryNotFound.error(
                            view,
                            ProblemCode.SCHEMA_NOT_FOUND,
                            "No version of subject " + subject + " matches the specified metadata.")));
        });
    }
}
