package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.RegistryMode;
import io.millrace.feature.schemas.coordinator.RegistrySettings;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses the registry configs in a request. Unsupported configs are rejected, because a client that gets 200 relies on
 * them.
 */
final class RequestedSettings {
    /**
     * The field name of the level in updates. Records and read responses use {@link RegistrySettings#COMPATIBILITY}.
     */
    static final String LEVEL_IN_REQUESTS = "compatibility";

    private static final List<String> SUPPORTED = List.of(
            LEVEL_IN_REQUESTS,
            "normalize",
            RegistrySettings.VALIDATE_NEW_SCHEMAS,
            RegistrySettings.COMPATIBILITY_GROUP,
            "defaultMetadata",
            "overrideMetadata",
            "defaultRuleSet",
            "overrideRuleSet");

    /**
     * Configs of Confluent's registry that clients send by default, with the values that match this registry's
     * behavior.
     */
    private static final Map<String, String> FIXED_DEFAULTS = Map.of(
            "alias", "",
            "aliasForDeks", "",
            "compatibilityPolicy", "STRICT",
            "validateFields", "false",
            "validateRules", "false");

    private RequestedSettings() {}

    /** Returns the changes, keyed by the names used in records. Null removes a config, even an unknown one. */
    static Map<String, @Nullable Object> of(Map<String, @Nullable Object> body) {
        Map<String, @Nullable Object> changes = new LinkedHashMap<>(body);
        if (changes.containsKey(LEVEL_IN_REQUESTS)) {
            changes.put(RegistrySettings.COMPATIBILITY, changes.remove(LEVEL_IN_REQUESTS));
        }
        if (changes.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.INVALID_COMPATIBILITY,
                    "The request body contains no configs. Example: {\"compatibility\": \"FULL\"}.");
        }
        changes.replaceAll((setting, wanted) -> wanted == null ? null : validate(setting, wanted));
        return changes;
    }

    private static @Nullable Object validate(String setting, Object wanted) {
        return switch (setting) {
            case RegistrySettings.COMPATIBILITY -> level(wanted.toString()).name();
            case "normalize" -> {
                if (!(wanted instanceof Boolean)) {
                    throw rejection("The config normalize must be true or false, not " + wanted + ".");
                }
                yield wanted;
            }
            case RegistrySettings.VALIDATE_NEW_SCHEMAS -> {
                if (!wanted.toString().matches("(?i)true|false")) {
                    throw rejection("The config " + setting + " must be true or false, not " + wanted + ".");
                }
                yield Boolean.valueOf(wanted.toString());
            }
            case RegistrySettings.COMPATIBILITY_GROUP -> {
                if (!(wanted instanceof String)) {
                    throw rejection(
                            "The config " + setting + " must be the name of a metadata property, not " + wanted + ".");
                }
                yield wanted;
            }
            case "defaultMetadata", "overrideMetadata" -> SchemaAttachments.metadata(setting, wanted);
            case "defaultRuleSet", "overrideRuleSet" -> SchemaAttachments.ruleSet(setting, wanted);
            default -> requireDefault(setting, wanted);
        };
    }

    private static Object requireDefault(String setting, Object wanted) {
        String usual = FIXED_DEFAULTS.get(setting);
        if (usual == null) {
            throw rejection("Unknown config " + setting + ". Supported configs: " + String.join(", ", SUPPORTED) + ".");
        }
        if (!usual.equalsIgnoreCase(wanted.toString())) {
            throw rejection("This registry does not support setting " + setting + " to " + wanted
                    + ". Remove it from the request.");
        }
        return wanted;
    }

    private static RequestRejectedException rejection(String detail) {
        return new RequestRejectedException(ProblemCode.NOT_PERMITTED, detail + " No changes were made.");
    }

    static RegistryMode mode(String name) {
        return RegistryMode.fromName(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.INVALID_MODE,
                        "Unknown mode '" + name + "'. Valid values: " + Arrays.toString(RegistryMode.values()) + "."));
    }

    private static CompatibilityLevel level(String name) {
        return CompatibilityLevel.fromName(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.INVALID_COMPATIBILITY,
                        "Unknown compatibility level '" + name + "'. Valid values: "
                                + Arrays.toString(CompatibilityLevel.values()) + "."));
    }
}
