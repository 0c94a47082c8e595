package io.millrace.http;

import com.google.common.base.Suppliers;
import io.millrace.http.json.SchemaGenerator;
import io.millrace.http.spec.Param;
import io.millrace.http.spec.RouteSpec;
import io.millrace.http.spec.RouteSpec.Content;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;

/** Generates the OpenAPI 3.1 document from the route table, so that the two cannot diverge. Confined to one generation. */
public final class OpenApi {
    private static final String SUMMARY = "Returns this OpenAPI document";

    private final SchemaGenerator schemas = new SchemaGenerator();
    private final JsonObject paths = new JsonObject();

    private OpenApi() {}

    /** Builds the route table with an added {@code /openapi.json}. The document is generated on its first request. */
    public static RouteTable buildWithSpec(RouteTable.Builder routes, String version) {
        Supplier<JsonObject> document = Suppliers.memoize(() -> document(routes.build(), version));
        Function<ApiRequest, JsonObject> handler = request -> behindGateway(document.get(), request);
        routes.get("/openapi.json", RequiredPermissions.NONE, SUMMARY).handleSync(JsonObject.class, handler);
        routes.get("/openapi", RequiredPermissions.NONE, SUMMARY)
                .operationId("openapi")
                .handleSync(JsonObject.class, handler);
        routes.get("/openapi/v3", RequiredPermissions.NONE, SUMMARY)
                .operationId("openapiv3")
                .handleSync(JsonObject.class, handler);
        return routes.build();
    }

    /** Adds the path under which a reverse proxy exposes this broker, if the proxy reports one. */
    private static JsonObject behindGateway(JsonObject document, ApiRequest request) {
        String path = request.header("x-forwarded-path").isEmpty()
                ? request.header("x-forwarded-prefix")
                : request.header("x-forwarded-path");
        return path.isEmpty()
                ? document
                : document.copy()
                        .put("servers", new JsonArray().add(new JsonObject().put("url", path)))
                        .put("basePath", path); // The path that the Strimzi bridge uses.
    }

    static JsonObject document(RouteTable table, String version) {
        OpenApi api = new OpenApi();
        for (Route route : table.routes()) {
            if (!route.isContextAlias()) {
                JsonObject operation = api.add(route.method(), route.path(), route.operation(), route.spec());
                route.body()
                        .ifPresent(body -> body.mediaTypes()
                                .forEach(type -> addContent(child(operation, "requestBody"), type, body.toJson())));
            }
        }
        for (StreamRoute stream : table.streams()) {
            if (!stream.isPage()) {
                JsonObject operation = api.add(stream.method(), stream.path(), "", stream.spec());
                if (!stream.mediaType().isEmpty()) {
                    child(child(child(operation, "requestBody"), "content"), stream.mediaType());
                }
            }
        }
        // These are served even before the route table exists.
        for (String path : List.of(
                "/healthy", "/ready", "/health/live", "/health/ready", "/health/in-sync", "/health/safe-to-stop")) {
            api.add(HttpMethod.GET, path, path.substring(1).replace("/", "_"), StreamRoute.PAGE);
        }
        ApiDescriptions.read().addTo(api.paths);
        return JsonObject.of(
                "openapi",
                "3.1.0",
                "info",
                JsonObject.of("title", "Millrace", "version", version),
                "paths",
                api.paths,
                "components",
                JsonObject.of("schemas", api.schemas.components().put("Problem", problem())));
    }

    /** A route and a stream with the same method and path share an operation. */
    private JsonObject add(HttpMethod method, String path, String id, RouteSpec spec) {
        String verb = method.name().toLowerCase(Locale.ROOT);
        JsonObject operation = child(child(paths, path), verb);
        if (operation.isEmpty()) {
            operation
                    .put("operationId", id.isEmpty() ? verb + path.replaceAll("[^a-z]+", "_") : id)
                    .put("summary", spec.summary())
                    .put("parameters", pathParameters(path));
        }
        if (!spec.description().isEmpty()) {
            operation.put("description", spec.description());
        }
        if (spec.destructive()) {
            operation.put("x-destructive", true);
        }
        JsonArray parameters = operation.getJsonArray("parameters");
        new TreeMap<>(spec.query())
                .values().stream()
                        .map(OpenApi::queryParameter)
                        .filter(parameter -> !parameters.contains(parameter))
                        .forEach(parameters::add);
        for (Content body : spec.requests()) {
            addContent(
                    child(operation, "requestBody"), body.mediaType(), schemas.request(body.shape(), spec.lenient()));
        }
        JsonObject responses = child(operation, "responses");
        new TreeMap<>(spec.responses()).forEach((status, bodies) -> {
            JsonObject response = child(responses, status.toString()).put("description", "Success");
            bodies.forEach(body -> addContent(response, body.mediaType(), schemas.response(body.shape())));
        });
        if (spec.responses().isEmpty()) {
            child(responses, "2XX").put("description", "Success");
        }
        addContent(
                child(responses, "default").put("description", "Error response with an error_code"),
                Problem.MEDIA_TYPE,
                JsonObject.of("$ref", "#/components/schemas/Problem"));
        return operation;
    }

    /** Several schemas for one media type are alternatives. */
    private static void addContent(JsonObject message, String mediaType, JsonObject schema) {
        JsonObject content = child(child(message, "content"), MediaTypes.essence(mediaType));
        JsonObject other = content.getJsonObject("schema", schema);
        content.put(
                "schema",
                other.equals(schema)
                        ? schema
                        : JsonObject.of(
                                "anyOf",
                                other.getJsonArray("anyOf", JsonArray.of(other))
                                        .copy()
                                        .add(schema)));
    }

    private static JsonObject child(JsonObject parent, String name) {
        return (JsonObject) parent.getMap().computeIfAbsent(name, missing -> new JsonObject());
    }

    private static JsonArray pathParameters(String path) {
        JsonArray parameters = new JsonArray();
        Matcher matcher = Endpoint.PARAMETER.matcher(path);
        while (matcher.find()) {
            parameters.add(JsonObject.of(
                    "name",
                    matcher.group(1),
                    "in",
                    "path",
                    "required",
                    true,
                    "schema",
                    JsonObject.of("type", "string")));
        }
        return parameters;
    }

    private static JsonObject queryParameter(Param parameter) {
        JsonObject schema = JsonObject.of("type", parameter.type());
        if (!parameter.values().isEmpty()) {
            schema.put("enum", parameter.values());
        }
        return JsonObject.of(
                "name", parameter.name(), "in", "query", "description", parameter.description(), "schema", schema);
    }

    private static JsonObject problem() {
        JsonObject properties = new JsonObject();
        for (String name : new String[] {"type", "title", "detail", "message"}) {
            properties.put(name, new JsonObject().put("type", "string"));
        }
        for (String name : new String[] {"status", "error_code"}) {
            properties.put(name, new JsonObject().put("type", "integer"));
        }
        return new JsonObject().put("type", "object").put("properties", properties);
    }
}
