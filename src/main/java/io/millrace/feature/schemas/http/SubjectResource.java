package io.millrace.feature.schemas.http;

import static io.millrace.feature.schemas.http.RegistryRoutes.DELETED;
import static io.millrace.feature.schemas.http.RegistryRoutes.FORMAT;
import static io.millrace.feature.schemas.http.RegistryRoutes.PAGE;
import static io.millrace.feature.schemas.http.RegistryRoutes.SUBJECT_PREFIX;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.coordinator.SubjectVersions;
import io.millrace.feature.schemas.http.SchemaJson.VersionedSchema;
import io.millrace.feature.schemas.service.RegistryView;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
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
        String version = "/subjects/{subject}/versions/{version}";
        Param deletedOnly = Param.flag("deletedOnly", "Whether to list only soft-deleted entries");
        routes.get("/subjects", CHECKED_BY_RESOURCE, "Lists the subjects in the schema registry")
                .query(SUBJECT_PREFIX, DELETED, deletedOnly)
                .query(PAGE)
                .handleList(String.class, this::list);
        routes.postSchema(
                        "/subjects/{subject}",
                        SubjectAccess.toSubject(DESCRIBE),
                        "Looks up the version under which a schema is registered in a subject")
                .query(DELETED)
                .handle(VersionedSchema.class, this::lookUp);
        routes.get(
                        "/subjects/{subject}/metadata",
                        SubjectAccess.TO_SEE,
                        "Returns the latest version that has the specified metadata properties")
                .query(
                        Param.text("key", "The name of a property. Repeatable"),
                        Param.text("value", "Its value"),
                        DELETED)
                .handle(VersionedSchema.class, this::withMetadata);
        routes.get("/subjects/{subject}/versions", SubjectAccess.TO_SEE, "Lists the versions of a subject")
                .query(DELETED, deletedOnly)
                .query(PAGE)
                .handleList(Integer.class, this::versions);
        routes.get(
                        version,
                        SubjectAccess.TO_SEE,
                        "Returns a version of a subject. Use latest for the most recent version")
                .query(DELETED, FORMAT)
                .handle(VersionedSchema.class, this::version);
        routes.get(version + "/schema", SubjectAccess.TO_SEE, "Returns only the schema text of a version")
                .query(DELETED, FORMAT)
                .returns(String.class)
                .handleRaw(request -> version(request)
                        .map(found -> RegistryRoutes.verbatim(found.content().schema())));
        routes.get(
                        version + "/referencedby",
                        SubjectAccess.TO_SEE,
                        "Lists the IDs of the schemas that reference a version")
                .query(DELETED)
                .handleList(Integer.class, this::referrers);
    }

    private Future<List<String>> list(ApiRequest request) {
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
            return RegistryRequest.page(request, names);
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

    private Future<VersionedSchema> lookUp(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        SchemaContent content =
                VisibleReferences.authorize(request, subject, RegistryRequest.content(RegistryRequest.body(request)));
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().compose(view -> {
            requireVersions(view, subject, deleted);
            return schemas.find(subject, content, RegistryRequest.booleanParam(request, "normalize"), deleted)
                    .map(RegistryProblems::valueOf)
                    .compose(found -> withContent(found.orElseThrow(() -> RegistryNotFound.error(
                            view,
                            ProblemCode.SCHEMA_NOT_FOUND,
                            "The schema is not registered under subject " + subject + "."))));
        });
    }

    private Future<VersionedSchema> withContent(SchemaVersion version) {
        return schemas.content(version).map(content -> VersionedSchema.of(version, content));
    }

    private Future<List<Integer>> versions(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        boolean deletedOnly = RegistryRequest.booleanParam(request, "deletedOnly");
        boolean deleted = deletedOnly || RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().map(view -> {
            List<Integer> numbers = requireVersions(view, subject, deleted).all(deleted).stream()
                    .filter(version -> !deletedOnly || version.deleted())
                    .map(SchemaVersion::version)
                    .toList();
            return RegistryRequest.page(request, numbers);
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

    private Future<VersionedSchema> version(ApiRequest request) {
        return schemas.currentView()
                .map(view -> version(view, request))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> VersionedSchema.of(version, content)));
    }

    private Future<List<Integer>> referrers(ApiRequest request) {
        return schemas.currentView().map(view -> {
            SchemaVersion version = version(view, request);
            Set<Integer> ids = view.catalog().referrers(version.subject(), version.version()).stream()
                    .flatMap(referrer -> view.catalog().versions(referrer.subject()).find(referrer.version()).stream())
                    .filter(referrer -> SubjectAccess.canSee(request.permissions(), referrer.subject()))
                    .filter(referrer -> !referrer.deleted() || RegistryRequest.booleanParam(request, "deleted"))
                    .map(SchemaVersion::id)
                    .collect(Collectors.toCollection(TreeSet::new));
            return List.copyOf(ids);
        });
    }

    /** Returns the latest version with the properties in the query: {@code key=a&value=1&key=b&value=2}. */
    private Future<VersionedSchema> withMetadata(ApiRequest request) {
        SubjectName subject = RegistryRequest.subject(request);
        Map<String, String> wanted = RegistryRequest.properties(request);
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        return schemas.currentView().compose(view -> {
            List<SchemaVersion> versions =
                    requireVersions(view, subject, deleted).all(deleted);
            return withContent(versions.stream()
                    .filter(version -> version.properties().entrySet().containsAll(wanted.entrySet()))
                    .reduce((older, newer) -> newer)
                    .orElseThrow(() -> RegistryNotFound.error(
                            view,
                            ProblemCode.SCHEMA_NOT_FOUND,
                            "No version of subject " + subject + " matches the specified metadata.")));
        });
    }
}
