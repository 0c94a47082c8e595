package io.millrace.feature.resources.plan;

import io.millrace.common.text.OneLine;
import io.millrace.http.RoutePermission;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One step of a plan. Immutable.
 *
 * @param line where the file declares it; 0 for something that is pruned
 * @param detail what changes; never contains a secret
 * @param warnings what the change destroys; a change with warnings must be confirmed
 * @param permission what the caller needs for it
 * @param instance distinguishes the target from an earlier or later one with its name; empty if there is nothing to distinguish
 */
public record Change(
        Target target,
        int line,
        Verb verb,
        String detail,
        List<String> warnings,
        RoutePermission permission,
        Action action,
        String instance) {
    private static final int ID_BYTES = 8;

    /** The type of a change. */
    public enum Verb {
        CREATE,
        UPDATE,
        DELETE
    }

    Change(Target target, int line, Verb verb, String detail, RoutePermission permission, Action action) {
        this(target, line, verb, detail, List.of(), permission, action);
    }

    Change(
            Target target,
            int line,
            Verb verb,
            String detail,
            List<String> warnings,
            RoutePermission permission,
            Action action) {
        this(target, line, verb, detail, warnings, permission, action, "");
    }

    Change about(String identity) {
        return new Change(target, line, verb, detail, warnings, permission, action, identity);
    }

    Change withWarnings(List<String> more) {
        List<String> all = Stream.concat(warnings.stream(), more.stream()).toList();
        return new Change(target, line, verb, detail, all, permission, action, instance);
    }

    public boolean needsConfirmation() {
        return verb == Verb.DELETE || !warnings.isEmpty();
    }

    /** Returns the change as one line, such as {@code create topic orders: 3 partitions}. */
    public String text() {
        return OneLine.of(
                verb.name().toLowerCase(Locale.ROOT) + " " + target + (detail.isEmpty() ? "" : ": " + detail));
    }

    /** Identifies the change across plans. It is a different change once its target has been created again. */
    public String id() {
        return HexFormat.of().formatHex(PasswordChecks.sha256(text() + instance), 0, ID_BYTES);
    }
}
