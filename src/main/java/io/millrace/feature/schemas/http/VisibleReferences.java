package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.security.access.Access;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Authorizes schema references. A reference to a subject that the caller may not see is treated like a reference to a
 * missing subject. A caller therefore cannot read a hidden schema through another one, or prevent its deletion.
 * Stateless.
 */
final class VisibleReferences {
    private VisibleReferences() {}

    /** Returns a submitted schema after checking that all its references are visible to the caller. */
    static SchemaContent authorize(ApiRequest request, SubjectName subject, SchemaContent content) {
        content.references().stream()
                .filter(reference -> !isVisible(request, subject.resolve(reference.subject())))
                .findFirst()
                .ifPresent(reference -> {
                    throw new RequestRejectedException(ProblemCode.INVALID_SCHEMA, missing(content.type(), reference));
                });
        return content;
    }

    /** Returns the parser's message for an unresolved reference. */
    private static String missing(String type, SchemaReference reference) {
        return "Invalid " + type + " schema: "
                + (reference.version() == SchemaReference.LATEST ? "latest version" : "version " + reference.version())
                + " of subject " + reference.subject() + " not found for reference " + reference.name()
                + ". Register it first.";
    }

    private static boolean isVisible(ApiRequest request, SubjectName subject) {
        return SubjectAccess.canSee(request.permissions(), subject);
    }

    /** Returns a schema in the format that the query requests, which may inline all its references. */
    static Future<SchemaContent> formatted(
            ApiRequest request, SchemaService schemas, SchemaVersion version, SchemaContent content) {
        String format = request.queryParameter("format").orElse("");
        Future<Void> followed = format.isEmpty()
                        || Access.ALLOW_ALL.equals(request.permissions().access())
                ? Future.succeededFuture()
                : authorizeTransitively(request, schemas, version.subject(), content, new HashSet<>());
        return followed.compose(all -> schemas.formatted(version, content, format));
    }

    private static Future<Void> authorizeTransitively(
            ApiRequest request,
            SchemaService schemas,
            SubjectName from,
            SchemaContent content,
            Set<SchemaReference> met) {
        authorize(request, from, content);
        List<Future<Void>> next = content.references().stream()
                .filter(reference -> met.add(new SchemaReference(
                        "", from.resolve(reference.subject()).qualifiedName(), reference.version())))
                .map(reference -> schemas.catalog()
                        .versions(from.resolve(reference.subject()))
                        .find(reference.version()))
                .flatMap(Optional::stream)
                .map(version -> schemas.content(version)
                        .compose(found -> authorizeTransitively(request, schemas, version.subject(), found, met)))
                .toList();
        return Future.all(next).mapEmpty();
    }
}
