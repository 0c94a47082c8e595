package io.millrace.http.proxy;

import io.millrace.common.config.source.Quantity;
import io.millrace.metadata.controller.ConfigOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses config changes from JSON: a value sets a key and null deletes it. Durations and sizes may have units.
 * Stateless.
 */
public final class ConfigChanges {
    private ConfigChanges() {}

    public static List<ConfigOperation> of(Map<String, @Nullable String> settings) {
        return settings.entrySet().stream()
                .map(setting -> new ConfigOperation(
                        setting.getValue() != null ? ConfigOperation.Kind.SET : ConfigOperation.Kind.DELETE,
                        setting.getKey(),
                        Optional.ofNullable(setting.getValue())
                                .map(value -> Quantity.normalize(setting.getKey(), value))))
                .toList();
    }

    /** Returns the warnings about values that are easily misread, followed by {@code others}. */
    public static List<String> warnings(Map<String, @Nullable String> settings, List<String> others) {
        Stream<String> misread = settings.entrySet().stream()
                .flatMap(
                        setting -> Optional.ofNullable(setting.getValue())
                                .flatMap(value -> Quantity.warning(setting.getKey(), value))
                                .stream());
        return Stream.concat(misread, others.stream()).toList();
    }
}
