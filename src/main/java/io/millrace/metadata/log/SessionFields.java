package io.millrace.metadata.log;

import io.millrace.security.login.RevokedSessions;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Encodes revoked browser sessions as config-style key-value pairs. Stateless. */
final class SessionFields {
    private SessionFields() {}

    static Map<String, String> toConfigs(RevokedSessions fromConfigs) {
        Map<String, String> settings = new HashMap<>();
        fromConfigs.untilMs().forEach((user, lastMs) -> settings.put(user, Long.toString(lastMs)));
        return settings;
    }

    static RevokedSessions fromConfigs(Map<String, String> toConfigs) throws IOException {
        Map<String, Long> untilMs = new HashMap<>();
        for (Map.Entry<String, String> setting : toConfigs.entrySet()) {
            try {
                untilMs.put(setting.getKey(), Long.valueOf(setting.getValue()));
            } catch (NumberFormatException damaged) {
                throw new IOException("the session end time is not a number: " + setting.getValue(), damaged);
            }
        }
        return new RevokedSessions(untilMs);
    }
}
