package io.millrace.http.alert;

import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * A condition that an {@link AlertSource} reports. Immutable.
 *
 * @param kind the value of the alert's {@code alert} field
 * @param subject additional fields that tell this alert from others of its kind; each must be in {@code AlertList.Subject}
 * @param isFailure whether it is critical and raised only once it has lasted; otherwise it is a warning, raised at once
 */
public record LocalAlert(String kind, String message, Map<String, ?> subject, boolean isFailure) {

    /** Creates a warning about the object that the field {@code subjectField} names. */
    public static LocalAlert warning(String kind, String message, String subjectField, String subject) {
        return new LocalAlert(kind, message, Map.of(subjectField, subject), false);
    }

    /** Creates a critical alert about this broker. */
    public static LocalAlert failure(String kind, String message) {
        return new LocalAlert(kind, message, Map.of(), true);
    }

    JsonObject toJson() {
        JsonObject alert = Alerts.of(kind, isFailure ? Alerts.CRITICAL : Alerts.WARNING, message);
        subject.forEach(alert::put);
        return alert;
    }
}
