package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves references. It indexes a schema, the documents that it references, and every subschema in them that has a
 * URI or an anchor. No other class interprets references. Immutable once constructed.
 */
final class Resources {
    /** The base URI of a schema that declares none. */
    static final String DEFAULT_BASE_URI = "https://millrace.invalid/schema";

    /** Keywords whose value maps names to schemas. */
    private static final Set<String> MAPS =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependentSchemas", "dependencies");

    /** Keywords whose value is data, even if it looks like a schema. */
    private static final Set<String> VALUES = Set.of("enum", "const", "default", "example", "examples");

    private final Map<String, Resource> byUri = new HashMap<>();
    /** The referenced documents by reference name. */
    private final Map<String, Resource> files = new LinkedHashMap<>();

    private final IdentityHashMap<JsonNode, Resource> byRoot = new IdentityHashMap<>();
    private final Resource main;

    /** @param referenced the referenced documents by reference name */
    Resources(JsonNode root, Map<String, JsonNode> referenced) {
        referenced.forEach((name, file) -> files.put(name, file(resolve(DEFAULT_BASE_URI, name), file)));
        this.main = file(DEFAULT_BASE_URI, root);
    }

    private Resource file(String address, JsonNode root) {
        Resource file = new Resource(declaredUri(address, root), root, Dialect.of(root));
        byUri.putIfAbsent(file.uri(), file);
        byUri.putIfAbsent(address, file);
        byRoot.put(root, file);
        collect(root, file);
        return file;
    }

    /** Returns the URI that a document declares, or else the one that it was retrieved by. */
    private static String declaredUri(String address, JsonNode root) {
        JsonNode id = root.path(Dialect.of(root).idKeyword());
        return id.isTextual() && !id.asText().startsWith("#")
                ? resolve(address, withoutFragment(id.asText()))
                : address;
    }

    private void collect(JsonNode schema, Resource within) {
        if (!schema.isObject()) {
            return;
        }
        Resource resource = within;
        Dialect dialect = within.dialect();
        JsonNode id = schema.path(dialect.idKeyword());
        boolean isVoid = dialect.ignoresRefSiblings() && schema.path("$ref").isTextual();
        if (id.isTextual() && !isVoid) {
            String name = id.asText();
            int hash = name.indexOf('#');
            if (hash != 0 && !byRoot.containsKey(schema)) {
                resource = new Resource(
                        resolve(within.uri(), withoutFragment(name)),
                        schema,
                        schema.has("$schema") ? Dialect.of(schema) : dialect);
                byRoot.put(schema, resource);
                byUri.putIfAbsent(resource.uri(), resource);
            }
            if (hash >= 0 && hash < name.length() - 1) {
                resource.anchors().putIfAbsent(name.substring(hash + 1), schema);
            }
        }
        anchors(schema, resource);
        for (Map.Entry<String, JsonNode> field : schema.properties()) {
            if (!VALUES.contains(field.getKey())) {
                for (JsonNode part : field.getValue().isObject() && !MAPS.contains(field.getKey())
                        ? List.of(field.getValue())
                        : field.getValue()) {
                    collect(part, resource);
                }
            }
        }
    }

    private void anchors(JsonNode schema, Resource resource) {
        if (schema.path("$anchor").isTextual()) {
            resource.anchors().putIfAbsent(schema.get("$anchor").asText(), schema);
        }
        if (schema.path("$dynamicAnchor").isTextual() && resource.dialect() == Dialect.DRAFT_2020_12) {
            resource.anchors().putIfAbsent(schema.get("$dynamicAnchor").asText(), schema);
            resource.dynamicAnchors().add(schema.get("$dynamicAnchor").asText());
        }
        if (byRoot.containsKey(schema) && schema.path("$recursiveAnchor").asBoolean()) {
            resource.anchors().put(Resource.RECURSIVE, schema);
            resource.dynamicAnchors().add(Resource.RECURSIVE);
        }
    }

    /** Returns the root schema. */
    Subschema main() {
        return Subschema.of(this, main);
    }

    Resource mainResource() {
        return main;
    }

    /** Returns the resource whose root is this schema, or empty if the schema belongs to its enclosing resource. */
    Optional<Resource> rootedAt(JsonNode schema) {
        return Optional.ofNullable(byRoot.get(schema));
    }

    /** The target of a reference. */
    record Target(Resource resource, JsonNode schema) {}

    /** Resolves a reference relative to a resource. */
    Target find(String reference, Resource from) throws SchemaMismatchException {
        String file = withoutFragment(reference);
        String place = reference.length() > file.length() ? reference.substring(file.length() + 1) : "";
        Resource resource = file.isEmpty()
                ? from
                : resource(resolve(from.uri(), file), file)
                        .orElseThrow(
                                () -> new SchemaMismatchException(
                                        "$ref \"" + reference
                                                + "\" is not among the schema's references. Register that schema first and add it as a reference"));
        String name = URLDecoder.decode(place.replace("+", "%2B"), StandardCharsets.UTF_8);
        Target found = name.isEmpty() || name.startsWith("/")
                ? at(resource, name)
                : new Target(
                        resource,
                        resource.anchors().getOrDefault(name, resource.root().path("")));
        if (found.schema().isMissingNode()) {
            throw new SchemaMismatchException("$ref \"" + reference + "\" cannot be resolved");
        }
        return found;
    }

    /** Follows a JSON pointer, which may lead into an embedded resource. */
    private Target at(Resource from, String pointer) {
        Resource resource = from;
        JsonNode schema = from.root();
        for (String step :
                pointer.isEmpty() ? new String[0] : pointer.substring(1).split("/", -1)) {
            String name = step.replace("~1", "/").replace("~0", "~");
            schema = schema.isArray() ? schema.at("/" + step) : schema.path(name);
            resource = byRoot.getOrDefault(schema, resource);
        }
        return new Target(resource, schema);
    }

    /** Finds a document by its declared URI, its reference name, or a URI that ends with that name. */
    private Optional<Resource> resource(String address, String written) {
        return Optional.ofNullable(byUri.get(address))
                .or(() -> Optional.ofNullable(files.get(written)))
                .or(() -> files.entrySet().stream()
                        .filter(each -> address.endsWith("/" + each.getKey())
                                || each.getKey().endsWith("/" + written))
                        .map(Map.Entry::getValue)
                        .findFirst())
                .or(() -> DraftSchemas.find(address));
    }

    /** Returns a supplied document by its URI. */
    Optional<JsonNode> file(String address) {
        return address.contains(DraftSchemas.SITE)
                ? Optional.empty()
                : resource(address, address).map(Resource::root);
    }

    private static String withoutFragment(String reference) {
        int hash = reference.indexOf('#');
        return hash < 0 ? reference : reference.substring(0, hash);
    }

    private static String resolve(String base, String reference) {
        try {
            return URI.create(base).resolve(reference).toString();
        } catch (IllegalArgumentException noAddress) {
            return reference; // Not a URI, so it is looked up as a plain name.
        }
    }
}
