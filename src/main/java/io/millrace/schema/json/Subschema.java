package io.millrace.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.schema.MisfitException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A schema where it stands: the same text may refer to something else in another place, so two are equal only when they are one and the
 * same. Immutable.
 */
final class Subschema {
    private static final int MAX_PARTS = 2_000;

    private final Resources resources;
    private final Resource resource;
    /** Resources on the way here that give meanings to dynamic references, the outermost first. */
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
        if (!entered.dynamic().isEmpty() && !scope.contains(entered)) {
            ways = new ArrayList<>(scope);
            ways.add(entered);
        }
        return new Subschema(resources, entered, ways, schema, entered.dialect().modern(schema));
    }

    /** What it says, in the words of 2020-12. */
    JsonNode json() {
        return json;
    }

    /** A schema that stands in this one. */
    Subschema at(JsonNode part) {
        return in(resources.begunBy(part).orElse(resource), part);
    }

    /** Another schema in the words of 2020-12, as if it stood in the place of this one. */
    Subschema instead(JsonNode other) {
        return new Subschema(resources, resource, scope, other, other);
    }

    /** Takes every document. */
    boolean isAnything() {
        return json.isBoolean() ? json.booleanValue() : Keywords.sayNothing(json);
    }

    /** Takes none. */
    boolean isNothing() {
        return json.isBoolean() && !json.booleanValue();
    }

    /** The schemas that it refers to, which hold too. */
    List<Subschema> references() throws MisfitException {
        List<Subschema> found = new ArrayList<>(1);
        for (String keyword : Keywords.REFERENCES) {
            JsonNode reference = json.path(keyword);
            if (reference.isTextual()) {
                Resources.Place place = resources.find(reference.asText(), resource);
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

    /** The first schema on the way here that gives a dynamic name a meaning decides on it. */
    private Resources.Place outermost(Resources.Place place, String name) {
        if (!place.resource().dynamic().contains(name)) {
            return place;
        }
        return scope.stream()
                .filter(each -> each.dynamic().contains(name))
                .findFirst()
                .map(each -> new Resources.Place(each, each.anchors().getOrDefault(name, place.schema())))
                .orElse(place);
    }

    /**
     * All that must hold at once: this schema, what it refers to, and what {@code allOf} lists, each without the others. It throws for
     * a schema that is only defined by itself.
     */
    List<Subschema> parts() throws MisfitException {
        Set<Subschema> parts = new LinkedHashSet<>();
        collect(parts, new HashSet<>());
        return List.copyOf(parts);
    }

    private void collect(Set<Subschema> parts, Set<Subschema> path) throws MisfitException {
        if (!path.add(this)) {
            throw new MisfitException("a $ref is circular and resolves only to other references");
        }
        if (parts.size() > MAX_PARTS) {
            throw new MisfitException("more than " + MAX_PARTS + " subschemas apply to the same value");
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
