package io.millrace.feature.schemas.coordinator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds inherited metadata and rules to a schema: those of the previous version, so that a producer unaware of them does
 * not remove them, and the configured defaults and overrides. Stateless.
 */
public final class DataContract {
    /** The configs that supply or override the metadata and rules of schemas. */
    public static final Set<String> SETTINGS =
            Set.of("defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet");

    /** The property in which Confluent's registry records the version. */
    private static final String VERSION = "confluent:version";

    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");

    private DataContract() {}

    /**
     * Returns the schema with its effective metadata and rules.
     *
     * @param previous the previous version, or null if there is none
     * @param version the version that it is about to get
     */
    public static SchemaContent withInherited(
            SchemaContent sent, @Nullable SchemaContent previous, Map<String, @Nullable Object> settings, int version) {
        Map<String, @Nullable Object> metadata =
                sent.metadata() != null || previous == null ? sent.metadata() : previous.metadata();
        metadata = mergeMetadata(
                mergeMetadata(object(settings.get("defaultMetadata")), metadata),
                object(settings.get("overrideMetadata")));
        Map<String, @Nullable Object> rules =
                sent.ruleSet() != null || previous == null ? sent.ruleSet() : previous.ruleSet();
        rules = mergeRules(
                mergeRules(object(settings.get("defaultRuleSet")), rules), object(settings.get("overrideRuleSet")));
        return new SchemaContent(sent.type(), sent.text(), sent.references(), ofVersion(metadata, version), rules);
    }

    /** Merges two sets of metadata. The second takes precedence. */
    private static @Nullable Map<String, @Nullable Object> mergeMetadata(
            @Nullable Map<String, @Nullable Object> some, @Nullable Map<String, @Nullable Object> more) {
        if (some == null || more == null) {
            return some == null ? more : some;
        }
        Map<String, @Nullable Object> both = new LinkedHashMap<>(some);
        both.putAll(more);
        for (String part : List.of("tags", "properties")) {
            Map<String, @Nullable Object> fields = object(some.get(part));
            if (fields != null) {
                Map<String, @Nullable Object> all = new LinkedHashMap<>(fields);
                Map<String, @Nullable Object> others = object(more.get(part));
                all.putAll(others == null ? Map.of() : others);
                both.put(part, all);
            }
        }
        if (some.get("sensitive") instanceof List<?> names) {
            Set<String> all = new TreeSet<>();
            names.forEach(name -> all.add(String.valueOf(name)));
            list(more, "sensitive").forEach(name -> all.add(String.valueOf(name)));
            both.put("sensitive", List.copyOf(all));
        }
        return both;
    }

    /** Merges two rule sets. For rules with the same name, the second takes precedence. */
    private static @Nullable Map<String, @Nullable Object> mergeRules(
            @Nullable Map<String, @Nullable Object> some, @Nullable Map<String, @Nullable Object> more) {
        if (some == null || more == null) {
            return some == null ? more : some;
        }
        Map<String, @Nullable Object> both = new LinkedHashMap<>(some);
        more.forEach((name, value) -> {
            if (value != null) {
                both.put(name, value);
            }
        });
        for (String part : RULE_LISTS) {
            List<?> later = list(more, part);
            List<@Nullable Object> all = new ArrayList<>();
            for (Object rule : list(some, part)) {
                if (later.stream().noneMatch(other -> name(other).equals(name(rule)))) {
                    all.add(rule);
                }
            }
            all.addAll(later);
            if (!all.isEmpty()) {
                both.put(part, all);
            }
        }
        return both;
    }

    private static String name(@Nullable Object rule) {
        Map<String, @Nullable Object> fields = object(rule);
        return fields == null ? "" : String.valueOf(fields.get("name"));
    }

    private static List<?> list(Map<String, @Nullable Object> fields, String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }

    private static @Nullable Map<String, @Nullable Object> ofVersion(
            @Nullable Map<String, @Nullable Object> mergeMetadata, int version) {
        Map<String, @Nullable Object> properties =
                mergeMetadata == null ? null : object(mergeMetadata.get("properties"));
        if (mergeMetadata == null || properties == null || !properties.containsKey(VERSION)) {
            return mergeMetadata;
        }
        Map<String, @Nullable Object> renewed = new LinkedHashMap<>(properties);
        renewed.put(VERSION, Integer.toString(version));
        Map<String, @Nullable Object> changed = new LinkedHashMap<>(mergeMetadata);
        changed.put("properties", renewed);
        return changed;
    }

    @SuppressWarnings("unchecked") // JsonTree creates only maps of this type.
    private static @Nullable Map<String, @Nullable Object> object(@Nullable Object value) {
        return value instanceof Map<?, ?> ? (Map<String, @Nullable Object>) value : null;
    }
}
