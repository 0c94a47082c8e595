package io.millrace.security.audit;

import io.millrace.common.config.key.ConfigKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes config changes. Values are shown only for keys that are known and not sensitive. Stateless. */
public final class ConfigChangeFormatter {
    /** A filter can quote the value of a field that is masked now or later. */
    private static final String VIEW_FILTER = "view.filter";

    private ConfigChangeFormatter() {}

    /**
     * Describes one change, such as {@code retention.ms=1000}.
     *
     * @param definition empty for an unknown key
     * @param value null if the config is deleted
     */
    public static String format(Optional<ConfigKey> definition, String key, @Nullable String value) {
        if (value == null) {
            return key + " unset";
        }
        return definition
                        .filter(known -> !known.sensitive() && !key.equals(VIEW_FILTER))
                        .isPresent()
                ? key + "=" + value
                : key + " set";
    }
}
