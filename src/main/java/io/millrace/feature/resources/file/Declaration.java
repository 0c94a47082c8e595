package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.SubjectRegistry.Definition;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The validated content of a resource file. A section that the file does not have is empty, and is never pruned. Each
 * {@code line} is where the file declares the resource. Immutable by convention.
 */
public record Declaration(
        Optional<List<Topic>> topics,
        Optional<List<Queue>> queues,
        Optional<Configs> broker,
        Optional<Map<String, Configs>> groups,
        Optional<List<User>> users,
        Optional<List<Acl>> acls,
        Optional<List<Quota>> quotas,
        Optional<List<Subject>> schemas,
        List<RegistryScope> registry,
        List<String> warnings) {
    /** The settings of a subject or a context, or of the schema registry if the name is empty. They are never pruned. */
    public record RegistryScope(int line, String name, Map<String, String> settings) {}

    /** Config overrides, with quantities converted to plain numbers. */
    public record Configs(int line, Map<String, String> values) {
        /** Omits the values, which may include passwords. */
        @Override
        public String toString() {
            return "Configs" + values.keySet();
        }
    }

    /** A topic. A count that is not declared is the broker's default for a new topic, and is not compared later. */
    public record Topic(
            int line,
            String name,
            Optional<Integer> partitions,
            Optional<Integer> replicationFactor,
            Map<String, String> configs) {}

    /** A queue, whose topic and share group have its name. The counts are those of a {@link Topic}. */
    public record Queue(
            int line,
            QueueRegistry.Settings settings,
            Optional<Integer> partitions,
            Optional<Integer> replicationFactor) {
        public String name() {
            return settings.name();
        }
    }

    /** A user. Without a password, the user is neither created nor pruned. */
    public record User(int line, String name, Optional<Secret> password) {}

    /** An ACL or a role membership. */
    public record Acl(int line, AclEntry entry) {}

    /** The quotas of one entity. */
    public record Quota(int line, QuotaEntity entity, Map<QuotaKind, Double> limits) {}

    /** A subject of the schema registry, with the schemas that it must have, oldest first. */
    public record Subject(int line, String name, Optional<String> compatibility, List<Schema> versions) {}

    /**
     * One schema of a subject.
     *
     * @param label the version number by which references in the file name it; the registry may assign another
     */
    public record Schema(int line, String subject, Optional<Integer> label, Definition definition) {}
}
