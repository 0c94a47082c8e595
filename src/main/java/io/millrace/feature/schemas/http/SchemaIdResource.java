package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.NONE;

import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Looks up schemas by ID. A locally known ID is served immediately because it is immutable. For an unknown ID, the
 * local replica catches up first. Thread-safe because it has no mutable state.
 */
final class SchemaIdResource {
    /** The maximum number of schemas in one response. */
    private static final int MAX_SCHEMAS = 1_000;

    private static final int MAX_CHARS = 16 << 20;

    private final SchemaService schemas;

    SchemaIdResource(SchemaService schemas) {
        this.schemas = schemas;
    }

    void addTo(RegistryRoutes routes) {
        routes.get(
                        "/schemas/types",
                        NONE,
                        request -> Future.succeededFuture(SchemaJson.reply(new JsonArray(SchemaContent.TYPES))))
                .get(
                        "/schemas",
                        CHECKED_BY_RESOURCE,
                        this::list,
                        "subjectPrefix",
                        "deleted",
                        "latestOnly",
                        "offset",
                        "limit")
                .get("/schemas/ids/{id}", CHECKED_BY_RESOURCE, this::show, "subject", "format", "fetchMaxId")
                .get("/schemas/ids/{id}/schema", CHECKED_BY_RESOURCE, this::text, "subject", "format")
                .get(
                        "/schemas/ids/{id}/subjects",
                        CHECKED_BY_RESOURCE,
                        this::subjects,
                        "subject",
                        "deleted",
                        "offset",
                        "limit")
                .get(
                        "/schemas/ids/{id}/versions",
                        CHECKED_BY_RESOURCE,
                        this::versions,
                        "subject",
                        "deleted",
                        "offset",
                        "limit")
                .get("/schemas/guids/{guid}", CHECKED_BY_RESOURCE, this::byGuid, "format")
                .get("/schemas/guids/{guid}/ids", CHECKED_BY_RESOURCE, this::idsOfGuid);
    }

    private Future<ApiReply> list(ApiRequest request) {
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
            List<Future<JsonObject>> shown = page.stream()
                    .map(version -> schemas.content(version).map(content -> SchemaJson.version(version, content)))
                    .toList();
            return Future.all(shown).map(all -> SchemaJson.reply(new JsonArray(all.list())));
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

    private Future<ApiReply> show(ApiRequest request) {
        return withId(request, versions -> versions.get(0))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> {
                            JsonObject json = SchemaJson.content(version, content);
                            if (RegistryRequest.booleanParam(request, "fetchMaxId")) {
                                json.put(
                                        "maxId",
                                        schemas.catalog()
                                                .highestId(version.subject().context()));
                            }
                            return SchemaJson.reply(json);
                        }));
    }

    private Future<ApiReply> text(ApiRequest request) {
        return withId(request, versions -> versions.get(0))
                .compose(version -> schemas.content(version)
                        .compose(content -> VisibleReferences.formatted(request, schemas, version, content))
                        .map(content -> SchemaJson.raw(content.text())));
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

    private Future<ApiReply> subjects(ApiRequest request) {
        return usages(request)
                .map(versions -> versions.stream()
                        .map(version -> version.subject().toString())
                        .distinct()
                        .sorted()
                        .toList())
                .map(names -> SchemaJson.reply(new JsonArray(RegistryRequest.page(request, names))));
    }

    private Future<ApiReply> versions(ApiRequest request) {
        return usages(request)
                .map(versions -> SchemaJson.reply(SchemaJson.subjectVersions(RegistryRequest.page(request, versions))));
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

    private Future<ApiReply> byGuid(ApiRequest request) {
        return withGuid(request)
                .map(versions -> versions.get(0))
                .compose(version -> schemas.content(version)
                        .map(content -> SchemaJson.reply(SchemaJson.content(version, content))));
    }

    private Future<ApiReply> idsOfGuid(ApiRequest request) {
        return withGuid(request).map(versions -> {
            JsonArray ids = new JsonArray();
            versions.stream()
                    .map(version -> new JsonObject()
                            .put("context", version.subject().context())
                            .put("id", version.id()))
                    .distinct()
                    .forEach(ids::add);
            return SchemaJson.reply(ids);
        });
    }
}
