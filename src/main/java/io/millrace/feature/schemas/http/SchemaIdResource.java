package io.millrace.feature.schemas.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.feature.schemas.http.RegistryRoutes.DELETED;
import static io.millrace.feature.schemas.http.RegistryRoutes.FORMAT;
import static io.millrace.feature.schemas.http.RegistryRoutes.PAGE;
import static io.millrace.feature.schemas.http.RegistryRoutes.SUBJECT_PREFIX;
import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.NONE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.http.SchemaJson.StoredSchema;
import io.millrace.feature.schemas.http.SchemaJson.VersionedSchema;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Looks up schemas by ID. A locally known ID is served immediately because it is immutable. For an unknown ID, the
 * local replica catches up first. Thread-safe because it has no mutable state.
 */
final class SchemaIdResource {
    /** The maximum number of schemas in one response. */
    private static final int MAX_SCHEMAS = 1_000;

    private static final int MAX_CHARS = 16 << 20;

    private final SchemaService schemas;

    record SchemaById(
            @JsonUnwrapped StoredSchema content,

            @JsonProperty("maxId") @JsonInclude(NON_NULL) @Nullable
            Integer maxId) {}

    record SchemaUsage(String subject, int version) {}

    record SchemaIdInContext(String context, int id) {}

    SchemaIdResource(SchemaService schemas) {
        this.schemas = schemas;
    }

    void addTo(RegistryRoutes routes) {
        Param subject = Param.text("subject", "A subject that selects the context of the ID");
        routes.get("/schemas/types", NONE, "Lists the supported schema types")
                .handleList(String.class, request -> Future.succeededFuture(SchemaContent.TYPES));
        routes.get("/schemas", CHECKED_BY_RESOURCE, "Lists up to 1,000 schemas with their text")
                .query(SUBJECT_PREFIX, DELETED, Param.flag("latestOnly", "Whether to list only the latest versions"))
                .query(PAGE)
                .handleList(VersionedSchema.class, this::list);
        routes.get("/schemas/ids/{id}", CHECKED_BY_RESOURCE, "Returns a schema by ID")
                .query(subject, FORMAT, Param.flag("fetchMaxId", "Whether to add the highest ID of the context"))
                .handle(SchemaById.class, this::show);
        routes.get("/schemas/ids/{id}/schema", CHECKED_BY_RESOURCE, "Returns only the text of a schema")
                .query(subject, FORMAT)
                .returns(String.class)
                .handleRaw(request -> show(request)
                        .map(found -> RegistryRoutes.verbatim(found.content().schema())));
        routes.get(
                        "/schemas/ids/{id}/subjects",
                        CHECKED_BY_RESOURCE,
                        "Lists the subjects under which a schema is registered")
                .query(subject, DELETED)
                .query(PAGE)
                .handleList(String.class, this::subjects);
        routes.get(
                        "/schemas/ids/{id}/versions",
                        CHECKED_BY_RESOURCE,
                        "Lists the subjects and versions under which a schema is registered")
                .query(subject, DELETED)
                .query(PAGE)
                .handleList(SchemaUsage.class, this::versions);
        routes.get(
                        "/schemas/guids/{guid}",
                        CHECKED_BY_RESOURCE,
                        "Returns a schema by the GUID that record headers carry")
                .query(FORMAT)
                .handle(StoredSchema.class, this::byGuid);
        routes.get("/schemas/guids/{guid}/ids", CHECKED_BY_RESOURCE, "Lists the ID of a schema in each context")
                .handleList(SchemaIdInContext.class, this::idsOfGuid);
    }

    private Future<List<VersionedSchema>> list(ApiRequest request) {
        boolean deleted = RegistryRequest.booleanParam(request, "deleted");
        boolean latestOnly = RegistryRequest.booleanParam(request, "latestOnly");
        String prefix = request.queryParameter("subjectPrefix").orElse("");
        return schemas.currentView().compose(view -> {
            SchemaCatalog catalog = view.catalog();
            List<SchemaVersion> versions = SubjectResource.subjects(catalog, request, prefix, deleted).stream()
                    .filter(subject -> SubjectAccess.canSee(request.permissions(), subject))
                    .map(catalog::versions)
                    .flatMap(all -> latestOnly ? all.newest(deleted).stream() : all.all(deleted).stream())
                    .toList();
            List<SchemaVersion> page = RegistryRequest.page(request, versions).stream()
                    .limit(MAX_SCHEMAS)
                    .toList();
            long chars = page.stream().mapToLong(SchemaVersion::sizeChars).sum();
            if (chars > MAX_CHARS) {
                throw new RequestRejectedException(
                        ProblemCode.REPLY_TOO_LARGE,
                        "The " + page.size() + " schemas total " + chars + " characters, but a response is limited to "
                                + MAX_CHARS + ". Use limit= and offset= to request fewer at a time.");
            }
            List<Future<VersionedSchema>> shown = page.stream()
                    .map(version -> schemas.content(version).map(content -> VersionedSchema.of(version, content)))
                    .toList();
            return Future.all(shown).map(all -> all.list());
        });
    }

    /**
     * Resolves an ID in the context of the subject in the query, or else in the context of the URL. Clients without
     * context support send an unqualified subject, so another context matches if it has that subject with this ID.
     */
    private List<SchemaVersion> resolveId(ApiRequest request, SchemaCatalog catalog, int id) {
        SubjectName context = RegistryRequest.context(request);
        SubjectName subject =
                request.queryParameter("subject").map(context::resolve).orElse(context);
        List<SchemaVersion> here = visible(request, catalog.versionsById(subject.context(), id));
        if (subject.isContext()
                || !subject.context().equals(SubjectName.DEFAULT_CONTEXT)
                || !of(subject, here).isEmpty()) {
            return here;
        }
        return catalog.contexts().stream()
                .map(other ->
                        of(new SubjectName(other, subject.name()), visible(request, catalog.versionsById(other, id))))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(here);
    }

    private static List<SchemaVersion> of(SubjectName subject, List<SchemaVersion> versions) {
        return versions.stream()
                .filter(version -> version.subject().equals(subject))
                .toList();
    }

    /** A caller who may see any subject of an ID may read its schema. */
    private List<SchemaVersion> visible(ApiRequest request, List<SchemaVersion> versions) {
        return versions.stream()
                .filter(version -> SubjectAccess.canSee(request.permissions(), version.subject()))
                .toList();
    }

    private <T> Future<T> withId(ApiRequest request, Function<List<SchemaVersion>, T> answer) {
        int id = RegistryRequest.id(request);
        List<SchemaVersion> known = resolveId(request, schemas.catalog(), id);
        // If the named subject does not have this ID locally, the local replica may be stale.
        boolean isSure = request.queryParameter("subject")
                .map(SubjectName::of)
                .filter(subject -> !subject.isContext())
                .map(subject -> known.stream()
                        .anyMatch(version -> version.subject().name().equals(subject.name())))
                .orElse(!known.isEmpty());
        return !isSure
                ? schemas.currentView().map(view -> {
                    List<SchemaVersion> found = resolveId(request, view.catalog(), id);
                    if (found.isEmpty()) {
                        throw RegistryNotFound.error(
                                view, ProblemCode.SCHEMA_NOT_FOUND, "The schema with ID " + id + " does not exist.");
                    }
                    return answer.apply(found);
                })
                : Future.succeededFuture(answer.apply(known));
    }

    private Future<SchemaById> show(ApiRequest request) {
        return withId(request, versions -> versions.get(0))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> new SchemaById(
                                StoredSchema.of(version.guid(), content),
                                RegistryRequest.booleanParam(request, "fetchMaxId")
                                        ? schemas.catalog()
                                                .highestId(version.subject().context())
                                        : null)));
    }

    /** The subjects that use an ID can change, unlike its schema. */
    private Future<List<SchemaVersion>> usages(ApiRequest request) {
        return schemas.currentView()
                .compose(view -> withId(
                        request,
                        versions -> versions.stream()
                                .filter(version ->
                                        !version.deleted() || RegistryRequest.booleanParam(request, "deleted"))
                                .toList()));
    }

    private Future<List<String>> subjects(ApiRequest request) {
        return usages(request)
                .map(versions -> versions.stream()
                        .map(version -> version.subject().toString())
                        .distinct()
                        .sorted()
                        .toList())
                .map(names -> RegistryRequest.page(request, names));
    }

    private Future<List<SchemaUsage>> versions(ApiRequest request) {
        return usages(request)
                .map(versions -> RegistryRequest.page(request, versions).stream()
                        .map(version -> new SchemaUsage(version.subject().toString(), version.version()))
                        .toList());
    }

    private Future<List<SchemaVersion>> withGuid(ApiRequest request) {
        String text = request.pathParameter("guid");
        UUID guid;
        try {
            guid = UUID.fromString(text);
        } catch (IllegalArgumentException malformed) {
            throw new RequestRejectedException(ProblemCode.SCHEMA_NOT_FOUND, "Invalid schema GUID '" + text + "'.");
        }
        return schemas.currentView().map(view -> {
            List<SchemaVersion> found = visible(request, view.catalog().versionsByGuid(guid));
            if (found.isEmpty()) {
                throw RegistryNotFound.error(
                        view, ProblemCode.SCHEMA_NOT_FOUND, "The schema with GUID " + guid + " does not exist.");
            }
            return found;
        });
    }

    private Future<StoredSchema> byGuid(ApiRequest request) {
        return withGuid(request)
                .map(versions -> versions.get(0))
                .compose(version -> schemas.content(version).map(content -> StoredSchema.of(version.guid(), content)));
    }

    private Future<List<SchemaIdInContext>> idsOfGuid(ApiRequest request) {
        return withGuid(request)
                .map(versions -> versions.stream()
                        .map(version -> new SchemaIdInContext(version.subject().context(), version.id()))
                        .distinct()
                        .toList());
    }
}
