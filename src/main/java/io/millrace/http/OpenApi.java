package io.millrace.http;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;

/** Generates the OpenAPI 3.1 document from the route table, so that the two cannot diverge. Stateless. */
public final class OpenApi {
    private OpenApi() {}

    /** Builds the route table with an added {@code /openapi.json}, which describes all routes including itself. */
    public static RouteTable buildWithSpec(RouteTable.Builder routes, String version) {
        JsonObject[] document = {new JsonObject()};
        ApiHandler handler = request -> Future.succeededFuture(ApiReply.json(behindGateway(document[0], request)));
        routes.get("/openapi.json", RequiredPermissions.NONE, handler)
                .get("/openapi", RequiredPermissions.NONE, handler)
                .operationId("openapi")
                .get("/openapi/v3", RequiredPermissions.NONE, handler)
                .operationId("openapiv3");
        RouteTable table = routes.build();
        document[0] = document(table, version);
        return table;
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
        JsonObject paths = new JsonObject();
        table.routes().stream().filter(route -> !route.isContextAlias()).forEach(route -> {
            JsonObject operation = add(paths, route.method(), route.path(), route.query());
            if (!route.operation().isEmpty()) {
                operation.put("operationId", route.operation());
            }
            route.body()
                    .ifPresent(body -> body.mediaTypes()
                            .forEach(type ->
                                    content(operation).put(type, new JsonObject().put("schema", body.toJson()))));
        });
        table.streams().stream().filter(stream -> !stream.isPage()).forEach(stream -> {
            JsonObject operation = add(paths, stream.method(), stream.path(), stream.query());
            if (!stream.mediaType().isEmpty()) {
                content(operation).put(stream.mediaType(), new JsonObject());
            }
        });
        // These are served even before the route table exists.
        for (String path : List.of(
                "/healthy", "/ready", "/health/live", "/health/ready", "/health/in-sync", "/health/safe-to-stop")) {
            add(paths, HttpMethod.GET, path, Set.of())
                    .put("operationId", path.substring(1).replace("/", "_"));
        }
        ApiDescriptions.read().addTo(paths);
        return new JsonObject()
                .put("openapi", "3.1.0")
                .put("info", new JsonObject().put("title", "Millrace").put("version", version))
                .put("paths", paths)
                .put("components", new JsonObject().put("schemas", new JsonObject().put("Problem", problem())));
    }

    private static JsonObject add(JsonObject paths, HttpMethod method, String path, Set<String> query) {
        JsonObject item = paths.getJsonObject(path, new JsonObject());
        String verb = method.name().toLowerCase(Locale.ROOT);
        JsonObject operation = item.getJsonObject(verb, operation(verb, path));
        JsonArray parameters = operation.getJsonArray("parameters");
        new TreeSet<>(query).forEach(name -> parameters.add(parameter(name, "query")));
        paths.put(path, item.put(verb, operation));
        return operation;
    }

    /** Returns an operation's request bodies by media type. A route and a stream may share an operation. */
    private static JsonObject content(JsonObject operation) {
        JsonObject body = operation.getJsonObject("requestBody", new JsonObject().put("content", new JsonObject()));
        operation.put("requestBody", body);
        return body.getJsonObject("content");
    }

    private static JsonObject operation(String verb, String path) {
        JsonArray parameters = new JsonArray();
        Matcher matcher = Endpoint.PARAMETER.matcher(path);
        while (matcher.find()) {
            parameters.add(parameter(matcher.group(1), "path").put("required", true));
        }
        JsonObject problem = new JsonObject()
                .put("description", "Error response with an error_code")
                .put(
                        "content",
                        new JsonObject()
                                .put(
                                        Problem.MEDIA_TYPE,
                                        new JsonObject()
                                                .put(
                                                        "schema",
                                                        new JsonObject().put("$ref", "#/components/schemas/Problem"))));
        return new JsonObject()
                .put("operationId", verb + path.replaceAll("[^a-z]+", "_"))
                .put("parameters", parameters)
                .put(
                        "responses",
                        new JsonObject()
                                .put("2XX", new JsonObject().put("description", "Success"))
                                .put("default", problem));
    }

    private static JsonObject parameter(String name, String in) {
        return new JsonObject().put("name", name).put("in", in).put("schema", new JsonObject().put("type", "string"));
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
