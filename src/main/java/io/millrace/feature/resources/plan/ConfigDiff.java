package io.millrace.feature.resources.plan;

import io.millrace.feature.resources.file.ConfigScope;
import io.millrace.feature.resources.file.Unmanaged;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.protection.DeletionProtection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The difference between the overrides that a resource has and those that a file declares. Immutable.
 *
 * @param after the overrides once the operations are applied
 * @param detail the operations as text, without secrets
 */
record ConfigDiff(Map<String, String> after, List<ConfigOperation> operations, String detail) {
    private static final String UNSET = "(default)";

    /** Pruning keeps what an export omits, so that applying an export changes nothing. It also keeps deletion protection. */
    static ConfigDiff of(ConfigScope scope, Map<String, String> current, Map<String, String> declared, boolean prune) {
        Map<String, String> after = new HashMap<>(current);
        List<ConfigOperation> operations = new ArrayList<>();
        List<String> details = new ArrayList<>();
        declared.forEach((key, value) -> {
            String before = current.get(key);
            if (before == null || !scope.isSame(key, before, value)) {
                after.put(key, value);
                operations.add(ConfigOperation.set(key, value));
                details.add(key + " " + (before == null ? UNSET : shown(scope, key, before)) + " -> "
                        + shown(scope, key, value));
            }
        });
        if (prune) {
            new TreeMap<>(current).forEach((key, before) -> {
                if (!declared.containsKey(key)
                        && !scope.isSecret(key)
                        && !Unmanaged.isSetByBrokers(key)
                        && !key.equals(DeletionProtection.KEY)) {
                    after.remove(key);
                    operations.add(new ConfigOperation(ConfigOperation.Kind.DELETE, key, Optional.empty()));
                    details.add(key + " " + shown(scope, key, before) + " -> " + UNSET);
                }
            });
        }
        return new ConfigDiff(after, operations, String.join(", ", details));
    }

    static String shown(ConfigScope scope, String key, String value) {
        return scope.isSecret(key) ? "[hidden]" : value.isEmpty() ? "\"\"" : value;
    }

    boolean isEmpty() {
        return operations.isEmpty();
    }

    boolean removesAny() {
        return operations.stream().anyMatch(operation -> operation.kind() == ConfigOperation.Kind.DELETE);
    }
}
