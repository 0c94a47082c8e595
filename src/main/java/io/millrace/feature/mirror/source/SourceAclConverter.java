package io.millrace.feature.mirror.source;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.quota.QuotaChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;

/** Converts a source cluster's ACLs and quotas to the local model. Stateless. */
final class SourceAclConverter {
    private SourceAclConverter() {}

    /** Converts an ACL. Returns empty if its resource type or operation exists only in newer Kafka versions. */
    static Optional<AclEntry> of(AclBinding binding) {
        Optional<ResourceKind> kind =
                ResourceKind.of(binding.pattern().resourceType().code());
        Optional<Operation> operation = Operation.of(binding.entry().operation().code());
        return kind.flatMap(known -> operation.map(wanted -> new AclEntry(
                new ResourcePattern(
                        known, binding.pattern().name(), binding.pattern().patternType() == PatternType.PREFIXED),
                binding.entry().principal(),
                binding.entry().host(),
                wanted,
                binding.entry().permissionType() == AclPermissionType.ALLOW)));
    }

    static QuotaChange quota(ClientQuotaEntity entity, Map<String, Double> limits) {
        List<QuotaChange.EntityComponent> names = new ArrayList<>();
        entity.entries()
                .forEach((subject, name) ->
                        names.add(new QuotaChange.EntityComponent(subject, Optional.ofNullable(name))));
        return new QuotaChange(
                names,
                limits.entrySet().stream()
                        .map(limit -> new QuotaChange.Op(limit.getKey(), Optional.of(limit.getValue())))
                        .toList());
    }
}
