package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import io.millrace.common.text.Durations;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.resources.file.Declaration.Configs;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.file.Declaration.User;
import io.millrace.feature.resources.yaml.Fields;
import io.millrace.feature.resources.yaml.InvalidFileException;
import io.millrace.feature.resources.yaml.InvalidFileException.Mistake;
import io.millrace.feature.resources.yaml.YamlNode;
import io.millrace.feature.resources.yaml.YamlNode.Entry;
import io.millrace.feature.resources.yaml.YamlNode.Mapping;
import io.millrace.feature.resources.yaml.YamlNode.Scalar;
import io.millrace.feature.resources.yaml.YamlReader;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.topic.TopicNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Validates a resource file as far as that is possible without a cluster. It continues after an invalid entry, so that
 * one run reports several errors. Confined to one call of {@link #read}.
 */
final class DeclarationReader {
    private static final int MAX_MISTAKES = 20;
    private static final int MAX_USER_NAME = 1_000;

    private final ValueReader values;
    private final List<Mistake> mistakes = new ArrayList<>();
    private final Map<Object, Integer> declaredOn = new HashMap<>();

    private DeclarationReader(Inputs inputs) {
        this.values = new ValueReader(inputs);
    }

    static Declaration read(String text, Inputs inputs) {
        DeclarationReader reader = new DeclarationReader(inputs);
        Declaration declaration = reader.declaration(YamlReader.read(text));
        if (!reader.mistakes.isEmpty()) {
            reader.mistakes.sort(Comparator.comparingInt(Mistake::line));
            throw new InvalidFileException(reader.mistakes.stream().distinct().toList());
        }
        return declaration;
    }

    private Declaration declaration(YamlNode document) {
        Fields file = new Fields(
                document,
                "the file",
                List.of("topics", "queues", "configs", "users", "acls", "quotas", "schemas", "registry"));
        Optional<Fields> configs = section(file, "configs")
                .map(node -> new Fields(node, "the configs section", List.of("broker", "groups")));
        SchemaReader schemas = new SchemaReader(values);
        return new Declaration(
                section(file, "topics").map(node -> each(named(node, "topics", "name"), this::topic)),
                section(file, "queues").map(node -> each(named(node, "queues", "name"), this::queue)),
                configs.flatMap(fields -> section(fields, "broker"))
                        .flatMap(node -> attempt(node, this::brokerConfigs)),
                configs.flatMap(fields -> section(fields, "groups")).map(this::groups),
                section(file, "users").map(node -> each(named(node, "users", "name"), this::user)),
                section(file, "acls")
                        .map(node -> each(list(node, "acls"), AclReader::read).stream()
                                .flatMap(List::stream)
                                .toList()),
                section(file, "quotas").map(node -> each(list(node, "quotas"), this::quota)),
                section(file, "schemas")
                        .map(node -> each(named(node, "schemas", "subject"), item -> {
                            Declaration.Subject subject = schemas.read(item);
                            requireUnique(item, "Subject " + subject.name());
                            return subject;
                        })),
                section(file, "registry")
                        .map(node -> each(
                                node instanceof Mapping ? List.of(node) : node.items("registry"), this::registryScope))
                        .orElse(List.of()),
                values.warnings());
    }

    private Declaration.RegistryScope registryScope(YamlNode node) {
        Declaration.RegistryScope scope = SchemaReader.scope(node);
        requireUnique(node, "The registry scope '" + scope.name() + "'");
        return scope;
    }

    /** A key without a value counts as absent, so that a truncated file does not prune everything. */
    private static Optional<YamlNode> section(Fields fields, String key) {
        return fields.find(key).filter(node -> !node.isNull());
    }

    private static List<YamlNode> list(YamlNode section, String what) {
        return section instanceof Mapping mapping && mapping.entries().isEmpty() ? List.of() : section.items(what);
    }

    /** Returns the items of a list, or converts a mapping by name into such items. */
    private List<YamlNode> named(YamlNode section, String what, String nameKey) {
        if (!(section instanceof Mapping byName)) {
            return section.items(what);
        }
        return each(byName.entries(), entry -> {
            int line = entry.key().line();
            List<Entry> entries = new ArrayList<>(entry.value()
                    .entries("The value of '" + entry.key().text() + "' in " + what + " (is a '- ' missing?)"));
            if (entries.stream().anyMatch(inner -> inner.key().text().equals(nameKey))) {
                throw entry.key().error("The key is the " + nameKey + ". Remove '" + nameKey + "' below it.");
            }
            entries.add(new Entry(new Scalar(line, nameKey, true), entry.key()));
            return new Mapping(line, entries);
        });
    }

    private <T, R> List<R> each(List<T> items, Function<T, R> read) {
        List<R> results = new ArrayList<>();
        items.forEach(item -> attempt(item, read).ifPresent(results::add));
        return results;
    }

    private <T, R> Optional<R> attempt(T item, Function<T, R> read) {
        if (mistakes.size() >= MAX_MISTAKES) {
            return Optional.empty();
        }
        try {
            return Optional.of(read.apply(item));
        } catch (InvalidFileException invalid) {
            mistakes.addAll(invalid.mistakes());
            return Optional.empty();
        }
    }

    private void requireUnique(YamlNode node, String resource) {
        Integer earlier = declaredOn.putIfAbsent(resource, node.line());
        if (earlier != null) {
            throw node.error(resource + " is already declared on line " + earlier + ".");
        }
    }

    private Topic topic(YamlNode node) {
        Fields fields = new Fields(node, "a topic", List.of("name", "partitions", "replicationFactor", "configs"));
        String name = topicName(fields.require("name"), "The topic name");
        requireUnique(node, "Topic " + name);
        return new Topic(
                node.line(),
                name,
                partitions(fields),
                replicationFactor(fields),
                fields.find("configs")
                        .map(configs -> values.configs(configs, ConfigScope.TOPIC))
                        .orElse(Map.of()));
    }

    private Declaration.Queue queue(YamlNode node) {
        Fields fields =
                new Fields(node, "a queue", List.of("name", "attempts", "backoff", "partitions", "replicationFactor"));
        String name = topicName(fields.require("name"), "The queue name");
        requireUnique(node, "Queue " + name);
        QueueRegistry.Settings settings = new QueueRegistry.Settings(
                name,
                fields.find("attempts").map(count -> count.positive("attempts", Short.MAX_VALUE)),
                fields.find("backoff").map(DeclarationReader::backoffMs));
        return new Declaration.Queue(node.line(), settings, partitions(fields), replicationFactor(fields));
    }

    private static long backoffMs(YamlNode node) {
        return Durations.parse(node.text("backoff"))
                .map(Duration::toMillis)
                .filter(ms -> ms >= 0 && ms <= QueueRegistry.Settings.MAX_BACKOFF_MS)
                .orElseThrow(() -> node.error("backoff must be a duration between 0s and 24h, such as 10s."));
    }

    private static Optional<Integer> partitions(Fields fields) {
        return fields.find("partitions")
                .map(count -> count.positive("partitions", Controller.MAX_PARTITIONS_PER_COMMAND));
    }

    private static Optional<Integer> replicationFactor(Fields fields) {
        return fields.find("replicationFactor").map(count -> count.positive("replicationFactor", Short.MAX_VALUE));
    }

    private static String topicName(YamlNode nameNode, String what) {
        String name = nameNode.name(what);
        TopicNames.validationError(name).ifPresent(why -> {
            throw nameNode.error(why);
        });
        if (Unmanaged.isInternal(name)) {
            throw nameNode.error("Topic " + name + " is internal and cannot be declared. The brokers create it.");
        }
        return name;
    }

    private Configs brokerConfigs(YamlNode node) {
        return new Configs(node.line(), values.configs(node, ConfigScope.BROKER));
    }

    private Map<String, Configs> groups(YamlNode node) {
        Map<String, Configs> groups = new LinkedHashMap<>();
        each(
                        node.entries("groups"),
                        entry -> Map.entry(
                                entry.key().name("The group ID"),
                                new Configs(entry.key().line(), values.configs(entry.value(), ConfigScope.GROUP))))
                .forEach(group -> groups.put(group.getKey(), group.getValue()));
        return groups;
    }

    private User user(YamlNode node) {
        Fields fields = new Fields(node, "a user", List.of("name", "password"));
        String name = fields.require("name").name("The username");
        if (name.isBlank() || name.length() > MAX_USER_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw node.error("A username must have 1 to " + MAX_USER_NAME + " characters and no control characters.");
        }
        requireUnique(node, "User " + name);
        return new User(node.line(), name, fields.find("password").map(this::password));
    }

    private Secret password(YamlNode node) {
        Secret password = values.secret(node, "A password");
        if (password.reveal().chars().anyMatch(Character::isISOControl)) {
            throw node.error("The password has several lines or a control character. It must be one line of text.");
        }
        return password;
    }

    private Declaration.Quota quota(YamlNode node) {
        Declaration.Quota quota = QuotaReader.read(node);
        requireUnique(node, "The quota of " + quota.entity().describe());
        return quota;
    }
}
