package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A schema resource: a schema with its own URI, within which fragment references are resolved. Complete once its
 * document is read.
 */
final class Resource {
    /** The anchor name for {@code "$recursiveAnchor": true}, which has none of its own. */
    static final String RECURSIVE = "";

    private final String uri;
    private final JsonNode root;
    private final Dialect dialect;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    private final Set<String> dynamicAnchors = new HashSet<>();

    Resource(String uri, JsonNode root, Dialect dialect) {
        this.uri = uri;
        this.root = root;
        this.dialect = dialect;
    }

    String uri() {
        return uri;
    }

    JsonNode root() {
        return root;
    }

    Dialect dialect() {
        return dialect;
    }

    /** Returns the anchored schemas by anchor name. */
    Map<String, JsonNode> anchors() {
        return anchors;
    }

    /** Returns the dynamic anchors, which a referencing schema may override. */
    Set<String> dynamicAnchors() {
        return dynamicAnchors;
    }
}
