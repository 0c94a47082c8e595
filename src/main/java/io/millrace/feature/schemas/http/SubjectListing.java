package io.millrace.feature.schemas.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;

import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.coordinator.SubjectVersions;
import io.millrace.feature.schemas.http.SchemaJson.SubjectList;
import io.millrace.feature.schemas.http.SchemaJson.SubjectSummary;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.RouteTable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;

/**
 * Serves a paged list of subjects without schema text, for the admin API. The standard registry API has no such
 * request. Thread-safe because it has no mutable state.
 */
final class SubjectListing {
    private static final int DEFAULT_SIZE = 100;
    private static final int MAX_SIZE = 10_000;

    private final SchemaService schemas;

    SubjectListing(SchemaService schemas) {
        this.schemas = schemas;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/subjects",
                        CHECKED_BY_RESOURCE,
                        "Lists subjects with their latest version, without the schema text")
                .query(Page.QUERY)
                .query(RegistryRoutes.DELETED)
                .handle(SubjectList.class, this::list);
    }

    private Future<SubjectList> list(ApiRequest request) {
        String search = request.queryParameter("search").orElse("").toLowerCase(Locale.ROOT);
        boolean deleted = request.queryFlag("deleted");
        long page = request.queryNumber("page", 1, 1, Integer.MAX_VALUE);
        long size = request.queryNumber("page_size", DEFAULT_SIZE, 1, MAX_SIZE);
        return schemas.currentView().map(view -> {
            List<SubjectName> found = view.catalog().subjects(SubjectName.GLOBAL, deleted).stream()
                    .filter(subject ->
                            subject.toString().toLowerCase(Locale.ROOT).contains(search))
                    .filter(subject -> SubjectAccess.canSee(request.permissions(), subject))
                    .toList();
            return new SubjectList(
                    found.size(),
                    page,
                    size,
                    found.stream()
                            .skip((page - 1) * size)
                            .limit(size)
                            .map(subject -> row(view.catalog(), subject))
                            .toList());
        });
    }

    private static SubjectSummary row(SchemaCatalog catalog, SubjectName subject) {
        SubjectVersions versions = catalog.versions(subject);
        SchemaVersion newest = versions.latest().or(() -> versions.newest(true)).orElseThrow();
        return new SubjectSummary(
                subject.toString(),
                newest.version(),
                newest.id(),
                newest.type(),
                versions.all(newest.deleted()).size(),
                newest.deleted(),
                catalog.settings().compatibility(subject).name());
    }
}
