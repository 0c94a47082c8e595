package io.millrace.http.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.config.ConfigValue;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.ConfigChanges;
import io.millrace.metadata.controller.AlterConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a config change. Immutable.
 *
 * @param effects present in a dry run
 */
record ConfigPlan(
        boolean dryRun,
        List<Change> changes,
        @JsonUnwrapped RetentionEffects.@Nullable DataLosses effects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {
    record Request(@Doc("New values. Null removes a config") Map<String, @Nullable String> configs) {
        AlterConfig toCommand(AlterConfig.Target target) {
            return new AlterConfig(target, ConfigChanges.of(configs), false);
        }
    }

    record Change(
            String name,
            @Nullable String before,
            @Nullable String value,

            @Doc("The effective value after the change, which is inherited if value is null") @Nullable
            String after) {}

    /** The values before and after the change are the target's effective ones, as far as this broker knows them. */
    static ConfigPlan of(
            AlterConfig command, List<ConfigValue> before, List<ConfigValue> after, List<String> warnings) {
        Map<String, String> now = visibleValues(before);
        Map<String, String> then = visibleValues(after);
        List<Change> changes = command.operations().stream()
                .map(change -> new Change(
                        change.key(), now.get(change.key()), change.value().orElse(null), then.get(change.key())))
                .toList();
        return new ConfigPlan(false, changes, null, warnings);
    }

    private static Map<String, String> visibleValues(List<ConfigValue> values) {
        Map<String, String> known = new HashMap<>();
        values.stream()
                .filter(value -> !value.key().sensitive())
                .forEach(value ->
                        value.value().ifPresent(text -> known.put(value.key().name(), text)));
        return known;
    }

    ConfigPlan asDryRun(RetentionEffects.DataLosses losses) {
        return new ConfigPlan(true, changes, losses, warnings);
    }
}
