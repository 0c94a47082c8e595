package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A schema in its context. Identical text can resolve differently in another location, so equality is based on node
 * identity. Immutable.
 */
final class Subschema {
    private static final int MAX_PARTS = 2_000;

    private final Resources resources;
    private final Resource resource;
    /** The dynamic scope: the resources with dynamic anchors on the path to this schema, outermost first. */
    private final List<Resource> scope;

    private final JsonNode written;
    private final JsonNode json;

    private Subschema(Resources resources, Resource resource, List<Resource> scope, JsonNode written, JsonNode json) {
        this.resources = resources;
        this.resource = resource;
        this.scope = scope;
        this.written = written;
        this.json = json;
    }

    static Subschema of(Resources resources, Resource resource) {
        return new Subschema(resources, resource, List.of(), resource.root(), resource.root())
                .in(resource, resource.root());
    }

    private Subschema in(Resource entered, JsonNode schema) {
        List<Resource> ways = scope;
        if (!entered.dynamicAnchors().isEmpty() && !scope.contains(entered)) {
            ways = new ArrayList<>(scope);
            ways.add(entered);
        }
        return new Subschema(resources, entered, ways, schema, entered.dialect().toDraft2020(schema));
    }

    /** Returns the schema in 2020-12 form. */
    JsonNode json() {
        return json;
    }

    /** Returns a schema nested in this one. */
    Subschema at(JsonNode part) {
        return in(resources.rootedAt(part).orElse(resource), part);
    }

    /** Returns another schema, given in 2020-12 form, in the context of this one. */
    Subschema withJson(JsonNode other) {
        return new Subschema(resources, resource, scope, other, other);
    }

    /** Returns whether it accepts every document. */
    boolean acceptsAll() {
        return json.isBoolean() ? json.booleanValue() : Keywords.isUnconstrained(json);
    }

    /** Returns whether it accepts no document. */
    boolean acceptsNone() {
        return json.isBoolean() && !json.booleanValue();
    }

    /** Returns the schemas that it references, which also apply. */
    List<Subschema> references() throws SchemaMismatchException {
        List<Subschema> found = new ArrayList<>(1);
        for (String keyword : Keywords.REFERENCES) {
            JsonNode reference = json.path(keyword);
            if (reference.isTextual()) {
                Resources.Target place = resources.find(reference.asText(), resource);
                if (!keyword.equals("$ref")) {
                    place = outermost(place, keyword.equals("$dynamicRef") ? fragment(reference) : Resource.RECURSIVE);
                }
                found.add(in(place.resource(), place.schema()));
            }
        }
        return found;
    }

    private static String fragment(JsonNode reference) {
        return reference.asText().substring(reference.asText().indexOf('#') + 1);
    }

    /** Resolves a dynamic anchor to the outermost resource in scope that defines it. */
    private Resources.Target outermost(Resources.Target place, String name) {
        if (!place.resource().dynamicAnchors().contains(name)) {
            return place;
        }
        return scope.stream()
                .filter(each -> each.dynamicAnchors().contains(name))
                .findFirst()
                .map(each -> new Resources.Target(each, each.anchors().getOrDefault(name, place.schema())))
                .orElse(place);
    }

    /**
     * Returns the flattened conjunction of this schema, its references and its {@code allOf} entries. Throws if the
     * schema is defined only in terms of itself.
     */
    List<Subschema> parts() throws SchemaMismatchException {
        Set<Subschema> parts = new LinkedHashSet<>();
        collect(parts, new HashSet<>());
        return List.copyOf(parts);
    }

    private void collect(Set<Subschema> parts, Set<Subschema> path) throws SchemaMismatchException {
        if (!path.add(this)) {
            throw new SchemaMismatchException("a $ref is circular and resolves only to other references");
        }
        if (parts.size() > MAX_PARTS) {
            throw new SchemaMismatchException("more than " + MAX_PARTS + " subschemas apply to the same value");
        }
        if (parts.add(this)) {
            for (JsonNode each : json.path("allOf")) {
                at(each).collect(parts, path);
            }
            for (Subschema each : references()) {
                each.collect(parts, path);
            }
        }
        path.remove(this);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
        return other instanceof Subschema that && written == that.written && scope.equals(that.scope);
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(written);
    }
}
