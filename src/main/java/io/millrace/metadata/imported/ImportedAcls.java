package io.millrace.metadata.imported;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts ACLs imported from Kafka, which apply here unchanged. Stateless. */
public final class ImportedAcls {
    /** Kafka's record name for an ACL. */
    public static final String KIND = "AccessControlEntryRecord";

    private static final int PREFIXED = 4;
    private static final int ALLOW = 3;

    private ImportedAcls() {}

    /**
     * Returns the imported ACLs by resource pattern, skipping types and operations introduced by a newer Kafka version.
     */
    public static Map<ResourcePattern, List<AclEntry>> of(ImportedKafkaMetadata legacy) {
        return legacy.records(KIND).stream()
                .flatMap(record -> toAcl(record).stream())
                .distinct()
                .collect(Collectors.groupingBy(AclEntry::pattern, LinkedHashMap::new, Collectors.toList()));
    }

    private static Optional<AclEntry> toAcl(KafkaRecord record) {
        Optional<ResourceKind> kind = ResourceKind.of((int) record.number("ResourceType"));
        Optional<Operation> operation = Operation.of((int) record.number("Operation"));
        return kind.flatMap(known -> operation.map(wanted -> new AclEntry(
                new ResourcePattern(known, record.text("ResourceName"), record.number("PatternType") == PREFIXED),
                record.text("Principal"),
                record.text("Host"),
                wanted,
                record.number("PermissionType") == ALLOW)));
    }
}
