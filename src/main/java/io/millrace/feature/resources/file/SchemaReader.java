package io.millrace.feature.resources.file;

import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.SubjectRegistry.Definition;
import io.millrace.feature.SubjectRegistry.Reference;
import io.millrace.feature.resources.file.Declaration.Schema;
import io.millrace.feature.resources.file.Declaration.Subject;
import io.millrace.feature.resources.yaml.Fields;
import io.millrace.feature.resources.yaml.YamlNode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the items of the {@code schemas} and {@code registry} sections. As thread-safe as its inputs. */
final class SchemaReader {
    private static final List<String> SCHEMA_KEYS =
            List.of("type", "schema", "file", "references", "metadata", "ruleSet");
    private static final List<String> TYPES = List.of("AVRO", "PROTOBUF", "JSON");
    private static final List<String> LEVELS = List.of(
            "NONE",
            "BACKWARD",
            "BACKWARD_TRANSITIVE",
            "FORWARD",
            "FORWARD_TRANSITIVE",
            "FULL",
            "FULL_TRANSITIVE",
            SubjectRegistry.INHERIT);
    private static final List<String> MODES = List.of("READWRITE", "READONLY", "READONLY_OVERRIDE");

    private final ValueReader values;

    SchemaReader(ValueReader values) {
        this.values = values;
    }

    Subject read(YamlNode node) {
        Fields fields = new Fields(node, "a subject", withSchemaKeys("subject", "compatibility", "versions"));
        String name = fields.require("subject").name("The subject");
        Optional<String> level = fields.find("compatibility").map(value -> oneOf(value, "compatibility", LEVELS));
        if (!fields.exactlyOne(List.of("schema", "file", "versions")).equals("versions")) {
            return new Subject(node.line(), name, level, List.of(schema(node, name, fields)));
        }
        YamlNode list = new Fields(node, "a subject with versions", List.of("subject", "compatibility", "versions"))
                .require("versions");
        List<Schema> versions = new ArrayList<>();
        int lastLabel = 0;
        for (YamlNode item : list.items("versions")) {
            Schema schema = schema(item, name, new Fields(item, "a version", withSchemaKeys("version")));
            if (schema.label().isPresent() && schema.label().get() <= lastLabel) {
                throw item.error("Versions must be listed in ascending order, but this one follows " + lastLabel + ".");
            }
            lastLabel = schema.label().orElse(lastLabel);
            versions.add(schema);
        }
        if (versions.isEmpty()) {
            throw list.error("The list of versions is empty.");
        }
        return new Subject(node.line(), name, level, versions);
    }

    static Declaration.RegistryScope scope(YamlNode node) {
        Fields fields = new Fields(
                node,
                "the registry's settings",
                Stream.concat(Stream.of("subject"), SubjectRegistry.SETTINGS.stream())
                        .toList());
        Map<String, String> settings = new TreeMap<>();
        for (String key : SubjectRegistry.SETTINGS) {
            fields.find(key).map(value -> setting(fields, key, value)).ifPresent(value -> settings.put(key, value));
        }
        return new Declaration.RegistryScope(
                node.line(),
                fields.find("subject").map(name -> name.name("The subject")).orElse(""),
                settings);
    }

    private static String setting(Fields fields, String key, YamlNode value) {
        return switch (key) {
            case SubjectRegistry.COMPATIBILITY -> oneOf(value, key, LEVELS);
            case SubjectRegistry.MODE -> oneOf(value, key, MODES);
            case "normalize" -> oneOf(value, key, List.of("TRUE", "FALSE")).toLowerCase(Locale.ROOT);
            default ->
                SubjectRegistry.JSON_SETTINGS.contains(key) ? json(fields, key).orElseThrow() : value.text(key);
        };
    }

    private static List<String> withSchemaKeys(String... keys) {
        return Stream.concat(Stream.of(keys), SCHEMA_KEYS.stream()).toList();
    }

    private Schema schema(YamlNode node, String subject, Fields fields) {
        String source = fields.exactlyOne(List.of("schema", "file"));
        YamlNode value = fields.require(source);
        boolean inline = source.equals("schema");
        String text = inline ? value.text("The schema (quote it, or write 'schema: |')") : values.schemaFile(value);
        if (text.isBlank()) {
            throw value.error("The schema is empty.");
        }
        String type = fields.find("type")
                .map(written -> oneOf(written, "type", TYPES))
                .orElseGet(() -> typeOf(inline ? "" : value.text(source)));
        List<Reference> references = fields.find("references").map(list -> list.items("references")).stream()
                .flatMap(List::stream)
                .map(SchemaReader::reference)
                .toList();
        return new Schema(
                node.line(),
                subject,
                fields.find("version").map(label -> label.positive("version", Integer.MAX_VALUE)),
                new Definition(type, text, references, json(fields, "metadata"), json(fields, "ruleSet")));
    }

    private static String typeOf(String path) {
        String lower = path.toLowerCase(Locale.ROOT);
        return lower.endsWith(".proto") ? "PROTOBUF" : lower.endsWith(".json") ? "JSON" : "AVRO";
    }

    private static Reference reference(YamlNode node) {
        Fields fields = new Fields(node, "a reference", List.of("name", "subject", "version"));
        return new Reference(
                fields.require("name").name("The reference name"),
                fields.require("subject").name("The subject"),
                fields.find("version")
                        .map(version -> version.positive("version", Integer.MAX_VALUE))
                        .orElse(Reference.LATEST));
    }

    private static Optional<String> json(Fields fields, String key) {
        return fields.find(key).map(node -> {
            try {
                return new JsonObject(node.text(key + " (JSON in quotes)")).encode();
            } catch (DecodeException malformed) {
                throw node.error(key + " must be a JSON object in quotes.");
            }
        });
    }

    private static String oneOf(YamlNode node, String key, List<String> valid) {
        String word = node.text(key).toUpperCase(Locale.ROOT).replace('-', '_');
        if (!valid.contains(word)) {
            throw node.error("Unknown " + key + " '" + node.text(key) + "'. " + Fields.hint(word, valid));
        }
        return word;
    }
}
