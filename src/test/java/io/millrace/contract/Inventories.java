package io.millrace.contract;

import io.millrace.cli.CommandTree;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the names that a version exposes. Stateless. */
final class Inventories {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");
    private static final Pattern ALERT = Pattern.compile("(?s)- alert: (\\w+).*?severity: (\\w+)");

    /** These metrics depend on the JVM and the OS. */
    private static final Pattern PLATFORM_METRIC = Pattern.compile("(jvm|process|system)_");

    private Inventories() {}

    /** Returns every route with its query parameters and the fields of its request body. */
    static Facts routes(HttpProbe http) {
        Facts facts = new Facts();
        JsonObject document = http.get("/openapi.json").json();
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                String route = method.toUpperCase(Locale.ROOT) + " " + path;
                JsonObject operation = paths.getJsonObject(path).getJsonObject(method);
                facts.add(route);
                operation.getJsonArray("parameters", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .filter(parameter -> parameter.getString("in").equals("query"))
                        .forEach(parameter -> facts.add(route, "?" + parameter.getString("name")));
                JsonObject content = child(child(operation, "requestBody"), "content");
                content.fieldNames()
                        .forEach(type -> addFields(facts, route, "", child(child(content, type), "schema"), document));
            }
        }
        return facts;
    }

    private static void addFields(Facts facts, String route, String prefix, JsonObject schema, JsonObject document) {
        if (schema.containsKey("$ref")) {
            String name = schema.getString("$ref").replaceFirst(".*/", "");
            addFields(facts, route, prefix, child(child(child(document, "components"), "schemas"), name), document);
        } else if (schema.containsKey("items")) {
            addFields(facts, route, prefix, child(schema, "items"), document);
        }
        JsonObject fields = child(schema, "properties");
        for (String name : fields.fieldNames()) {
            facts.add(route, prefix + name);
            addFields(facts, route, prefix + name + ".", child(fields, name), document);
        }
    }

    private static JsonObject child(JsonObject parent, String name) {
        return parent.getJsonObject(name, new JsonObject());
    }

    /** Returns every command with its options. An option that takes a value ends with "=". */
    static Facts options() {
        Facts facts = new Facts();
        CommandTree.byName().forEach((name, command) -> {
            facts.add(name);
            for (OptionSpec option : command.options()) {
                for (String flag : option.inherited() ? new String[0] : option.names()) {
                    facts.add(name, option.arity().min() > 0 ? flag + "=" : flag);
                }
            }
        });
        return facts;
    }

    static Facts configKeys() {
        Facts facts = new Facts();
        Map.of(
                        "broker", ConfigTable.BROKER,
                        "topic", ConfigTable.TOPIC,
                        "group", ConfigTable.GROUP,
                        "client-metrics", ConfigTable.CLIENT_METRICS)
                .forEach((resource, table) -> table.keys().forEach(key -> {
                    facts.add(resource + " " + key.name(), key.type().name());
                    if (key.isDynamic()) {
                        facts.add(resource + " " + key.name(), "dynamic");
                    }
                }));
        ConfigTable.KAFKA.keys().forEach(key -> facts.add("broker " + key.name()));
        return facts;
    }

    /** Returns the name and type of every metric, with its labels. */
    static Facts metrics(HttpProbe http) {
        Facts facts = new Facts();
        String metric = "";
        for (String line : http.get("/metrics").body().lines().toList()) {
            if (line.startsWith("# TYPE ")) {
                metric = line.substring("# TYPE ".length());
            } else if (!line.startsWith("#") && !PLATFORM_METRIC.matcher(line).lookingAt()) {
                facts.add(
                        metric,
                        LABEL.matcher(line)
                                .results()
                                .map(label -> label.group(1))
                                .toArray(String[]::new));
            }
        }
        return facts;
    }

    static Facts alertRules() throws IOException {
        Facts facts = new Facts();
        ALERT.matcher(Files.readString(Path.of(System.getProperty("contract.alerts", "conf/alerts.yml"))))
                .results()
                .forEach(rule -> facts.add(rule.group(1), rule.group(2)));
        return facts;
    }
}
