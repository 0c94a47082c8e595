package io.millrace.http.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.common.config.ConfigValue;
import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The configs of a topic, a group or a broker, without sensitive values. Immutable. */
record ConfigList(List<Entry> configs) {
    record Entry(
            String name,
            @Nullable String value,
            @JsonProperty("default") @Nullable String defaultValue,
            String source,
            String type,
            String allowed,
            boolean dynamic,
            boolean sensitive,

            @Doc("The value from each config source") List<Synonym> synonyms,

            String documentation) {}

    record Synonym(String name, @Nullable String value, String source) {}

    static ConfigList of(List<ConfigValue> values) {
        return new ConfigList(values.stream().map(ConfigList::entry).toList());
    }

    private static Entry entry(ConfigValue value) {
        var key = value.key();
        List<Synonym> synonyms = value.layers().stream()
                .map(layer -> new Synonym(
                        layer.name(),
                        key.sensitive() ? null : layer.value(),
                        layer.source().name()))
                .toList();
        return new Entry(
                key.name(),
                key.sensitive() ? null : value.value().orElse(null),
                key.defaultValue().orElse(null),
                value.source().name(),
                key.type().name().toLowerCase(Locale.ROOT),
                key.validValues(),
                key.isDynamic(),
                key.sensitive(),
                synonyms,
                key.documentation());
    }
}
