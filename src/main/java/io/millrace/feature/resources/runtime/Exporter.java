package io.millrace.feature.resources.runtime;

import static io.millrace.feature.resources.yaml.PlainScalars.quote;

import io.millrace.common.text.OneLine;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.SubjectRegistry.Definition;
import io.millrace.feature.SubjectRegistry.Reference;
import io.millrace.feature.SubjectRegistry.Version;
import io.millrace.feature.resources.file.AclReader;
import io.millrace.feature.resources.file.ConfigScope;
import io.millrace.feature.resources.file.LocalFile;
import io.millrace.feature.resources.file.QuotaReader;
import io.millrace.feature.resources.file.Unmanaged;
import io.millrace.feature.resources.plan.ResourceWorker;
import io.millrace.feature.resources.yaml.PlainScalars;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes what a caller may see of a cluster as a resource file, sorted so that two exports can be compared. Confined to
 * one call of {@link #export} on the {@link ResourceWorker}.
 */
public final class Exporter {

    private static final Pattern UNQUOTED_VALUE = Pattern.compile("true|false|0|-?[1-9][0-9]{0,14}");

    private final ClusterImage image;
    private final Access access;
    private final Map<String, ExportedQueue> queues = new TreeMap<>();
    private final StringBuilder out = new StringBuilder();
    private final Set<String> omissions = new LinkedHashSet<>();

    /**
     * A resource file. Immutable.
     *
     * @param omissions what it lacks, as sentences
     */
    public record Export(String text, List<String> omissions) {}

    private Exporter(ClusterImage image, Access access) {
        this.image = image;
        this.access = access;
    }

    /** The caller must be allowed to describe the cluster and its configs. */
    public static Export export(
            ClusterImage image,
            Access access,
            Optional<SubjectRegistry> registry,
            Optional<QueueRegistry> queues,
            ResourceWorker worker) {
        Exporter exporter = new Exporter(image, access);
        queues.ifPresent(exporter::findQueues);
        exporter.topics();
        exporter.queues();
        exporter.configs();
        exporter.users();
        exporter.acls();
        exporter.quotas();
        registry.ifPresent(found -> exporter.schemas(found, worker));
        List<String> omissions = exporter.omissions.stream().map(OneLine::of).toList();
        String comments = omissions.stream().map(line -> "# " + line + "\n").collect(Collectors.joining());
        return new Export(comments + exporter.out, omissions);
    }

    private void line(int indent, String text) {
        out.append(" ".repeat(indent)).append(text).append('\n');
    }

    private <T> void section(String key, Collection<T> items, Consumer<T> write) {
        line(0, key + (items.isEmpty() ? ": []" : ":"));
        items.forEach(write);
    }

    private boolean allows(Operation operation, ResourceKind kind, String name) {
        boolean allowed = access.allows(operation, kind, name);
        if (!allowed) {
            omissions.add(
                    "Topics, groups and subjects are omitted if you are not authorized to describe them or their configs.");
        }
        return allowed;
    }

    private void findQueues(QueueRegistry registry) {
        image.dynamicConfigs()
                .groups()
                .forEach((name, stored) -> image.topic(name)
                        .flatMap(topic -> ExportedQueue.of(topic, stored, registry))
                        .filter(queue -> allows(Operation.DESCRIBE, ResourceKind.TOPIC, name)
                                && allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name)
                                && allows(Operation.DESCRIBE_CONFIGS, ResourceKind.GROUP, name))
                        .ifPresent(queue -> queues.put(name, queue)));
    }

    private void queues() {
        if (!queues.isEmpty()) {
            section("queues", queues.values(), queue -> item(2, queue.lines()));
        }
    }

    private void topics() {
        List<TopicRegistration> topics = image.topicsAndViews()
                .filter(topic -> !Unmanaged.isInternal(topic.name())
                        && allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name())
                        && allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, topic.name()))
                .filter(topic -> Optional.ofNullable(queues.get(topic.name()))
                        .filter(ExportedQueue::coversTopic)
                        .isEmpty())
                .map(topic -> image.views().shownTo(topic, name -> allows(Operation.READ, ResourceKind.TOPIC, name)))
                .sorted(Comparator.comparing(TopicRegistration::name))
                .toList();
        section("topics", topics, topic -> {
            line(2, "- name: " + quote(topic.name()));
            if (!topic.isView()) {
                line(4, "partitions: " + topic.partitions().size());
                line(
                        4,
                        "replicationFactor: "
                                + topic.partitions().get(0).targetReplicas().size());
            }
            if (!topic.overrides().isEmpty()) {
                overrides(4, "configs", ConfigScope.TOPIC, topic.overrides());
            }
        });
    }

    private void configs() {
        line(0, "configs:");
        DynamicConfigs configs = image.dynamicConfigs();
        overrides(
                2,
                "broker",
                ConfigScope.BROKER,
                configs.brokers().getOrDefault(ClusterImage.CLUSTER_DEFAULT, Map.of()));
        if (configs.brokers().keySet().stream().anyMatch(nodeId -> nodeId >= 0)) {
            omissions.add("Dynamic configs of individual brokers are omitted.");
        }
        Map<String, Map<String, String>> groups = new TreeMap<>(configs.groups());
        groups.keySet().removeIf(id -> !allows(Operation.DESCRIBE_CONFIGS, ResourceKind.GROUP, id));
        queues.forEach((name, queue) -> groups.computeIfPresent(name, (id, stored) -> queue.otherConfigs(stored)));
        groups.values().removeIf(Map::isEmpty);
        line(2, groups.isEmpty() ? "groups: {}" : "groups:");
        groups.forEach((id, overrides) -> overrides(4, quote(id), ConfigScope.GROUP, overrides));
    }

    private void overrides(int indent, String key, ConfigScope scope, Map<String, String> overrides) {
        Map<String, String> shown = new TreeMap<>(overrides);
        shown.keySet().stream()
                .filter(scope::isSecret)
                .forEach(name -> omissions.add("The config " + name + " is omitted, because it may be a secret."));
        shown.keySet().removeIf(name -> scope.isSecret(name) || Unmanaged.isSetByBrokers(name));
        line(indent, key + (shown.isEmpty() ? ": {}" : ":"));
        shown.forEach((name, value) ->
                line(indent + 2, name + ": " + (UNQUOTED_VALUE.matcher(value).matches() ? value : quote(value))));
    }

    private void users() {
        Set<String> users = new TreeSet<>(image.security().users().credentials().keySet());
        if (!users.isEmpty()) {
            omissions.add("Passwords are omitted. To create a user on another cluster, add 'password: {env: NAME}'.");
        }
        section("users", users, user -> line(2, "- name: " + quote(user)));
    }

    /** Writes the ACLs that differ only in their operation as one item. */
    private void acls() {
        Map<List<String>, Set<String>> operations = new TreeMap<>(Comparator.comparing(List::toString));
        for (AclEntry acl : image.security().acls().allWithRoles()) {
            Optional<RoleMember> member = RoleMember.of(acl);
            if (!AclReader.applies(acl.operation(), acl.pattern().kind())) {
                omissions.add("This ACL has no effect and is omitted: " + acl + ".");
                continue;
            }
            List<String> lines =
                    member.isPresent() ? List.of("principal: " + quote(acl.principal()), "role") : aclLines(acl);
            operations
                    .computeIfAbsent(lines, first -> new TreeSet<>())
                    .add(member.map(found -> quote(found.role())).orElse(AclReader.word(acl.operation())));
        }
        section("acls", operations.entrySet(), item -> {
            List<String> lines = new ArrayList<>(item.getKey());
            int last = lines.size() - 1;
            lines.set(last, lines.get(last) + ": [" + String.join(", ", item.getValue()) + "]");
            item(2, lines);
        });
    }

    /** The last line is the key of the operations. */
    private static List<String> aclLines(AclEntry acl) {
        ResourcePattern pattern = acl.pattern();
        boolean isCluster = pattern.kind() == ResourceKind.CLUSTER;
        String name = isCluster ? "true" : quote(pattern.name() + (pattern.prefixed() ? "*" : ""));
        List<String> lines = new ArrayList<>();
        lines.add("principal: " + quote(acl.principal()));
        lines.add(AclReader.key(pattern.kind()) + ": " + name);
        if (pattern.prefixed()
                ? isCluster
                : pattern.name().length() > 1 && pattern.name().endsWith("*")) {
            lines.add("patternType: " + (pattern.prefixed() ? "prefixed" : "literal"));
        }
        if (!acl.host().equals(AclEntry.ANY_HOST)) {
            lines.add("host: " + quote(acl.host()));
        }
        lines.add(acl.allows() ? "allow" : "deny");
        return lines;
    }

    private void item(int indent, List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            line(indent, (index == 0 ? "- " : "  ") + lines.get(index));
        }
    }

    private void quotas() {
        Map<QuotaEntity, Map<QuotaKind, Double>> quotas = new TreeMap<>(Comparator.comparing(QuotaEntity::describe));
        quotas.putAll(image.security().quotas().limits());
        section("quotas", quotas.entrySet(), quota -> {
            List<String> lines = new ArrayList<>();
            new TreeMap<>(quota.getKey().names())
                    .forEach((type, name) ->
                            lines.add(QuotaReader.key(type) + ": " + quote(name.orElse(QuotaReader.DEFAULT))));
            new TreeMap<>(quota.getValue())
                    .forEach((kind, rate) -> lines.add(kind.kafkaName() + ": " + QuotaReader.format(rate)));
            item(2, lines);
        });
    }

    private void schemas(SubjectRegistry registry, ResourceWorker worker) {
        List<String> subjects = Problems.valueOf(worker.await(registry::subjects)).stream()
                .filter(subject -> allows(Operation.DESCRIBE, ResourceKind.TOPIC, registry.topicOf(subject)))
                .toList();
        section("schemas", subjects, subject -> {
            List<Version> versions = worker.await(() -> registry.versions(subject));
            String level =
                    registry.settings(subject).getOrDefault(SubjectRegistry.COMPATIBILITY, SubjectRegistry.INHERIT);
            line(2, "- subject: " + quote(subject));
            if (versions.size() > 1 || !level.equals(SubjectRegistry.INHERIT)) {
                line(4, "compatibility: " + level);
            }
            line(4, "versions:");
            versions.forEach(version -> item(6, versionLines(version)));
            if (out.length() > LocalFile.MAX_BYTES * 2) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE, "The schemas of this cluster are too large for a resource file.");
            }
        });
        settings(registry, Set.copyOf(subjects));
    }

    private void settings(SubjectRegistry registry, Set<String> exportedSubjects) {
        List<List<String>> items = new ArrayList<>();
        for (String scope : registry.scopesWithSettings()) {
            Map<String, String> settings = new TreeMap<>(registry.settings(scope));
            if (exportedSubjects.contains(scope)) {
                settings.remove(SubjectRegistry.COMPATIBILITY);
            }
            String topic = registry.topicOf(scope);
            if (settings.isEmpty()
                    || !(topic.isEmpty() || allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, topic))) {
                continue;
            }
            if (settings.remove(SubjectRegistry.MODE, "IMPORT")) {
                omissions.add("The registry mode IMPORT is omitted, because schema IDs are not exported.");
            }
            List<String> lines = new ArrayList<>(scope.isEmpty() ? List.of() : List.of("subject: " + quote(scope)));
            settings.forEach((key, value) -> lines.add(key + ": " + quote(value)));
            if (!settings.isEmpty()) {
                items.add(lines);
            }
        }
        if (!items.isEmpty()) {
            section("registry", items, lines -> item(2, lines));
        }
    }

    private static List<String> versionLines(Version version) {
        Definition schema = version.definition();
        List<String> lines = new ArrayList<>(List.of("version: " + version.number(), "type: " + schema.type()));
        if (!schema.references().isEmpty()) {
            lines.add("references:");
        }
        for (Reference reference : schema.references()) {
            lines.add("  - {name: %s, subject: %s, version: %s}"
                    .formatted(quote(reference.name()), quote(reference.subject()), reference.version()));
        }
        schema.metadata().ifPresent(json -> lines.add("metadata: " + quote(json)));
        schema.ruleSet().ifPresent(json -> lines.add("ruleSet: " + quote(json)));
        if (PlainScalars.fitsBlock(schema.text())) {
            lines.add("schema: |");
            schema.text().lines().forEach(text -> lines.add("  " + text));
        } else {
            lines.add("schema: " + quote(schema.text()));
        }
        return lines;
    }
}
