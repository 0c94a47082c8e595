package io.millrace.http.alert;

import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.http.CallerPermissions;
import io.millrace.http.json.Doc;
import io.millrace.metadata.ClusterImage;
import io.millrace.security.access.ResourceKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** A mute that has not expired. Its alert may have ended, and is not sent if it is raised again. Immutable. */
public record MuteInForce(
        @Doc("Name of the alert") String name,

        @Doc("Group, topic, table, link or broker of the alert. Empty for a cluster-wide alert")
        String subject,

        @Doc("Null if the alert is muted permanently") @Nullable
        Long mutedUntilMs) {

    /** Returns "permanently", or "until" and the time. */
    public String duration() {
        return mutedUntilMs == null
                ? "permanently"
                : "until " + Instant.ofEpochMilli(mutedUntilMs).truncatedTo(ChronoUnit.SECONDS);
    }

    /** A mute does not record what its subject is, so one that could be a group or a topic needs both permissions. */
    boolean isVisibleTo(CallerPermissions caller, ClusterImage image) {
        if (subject.isEmpty() || name.startsWith("mirror_")) {
            return true;
        }
        if (GroupAlert.Kind.ofLabel(name).isPresent()) {
            return caller.canSee(ResourceKind.GROUP, subject);
        }
        if (image.topic(subject).isPresent() && !name.equals("failed_jobs")) {
            return caller.canSeeTopic(subject);
        }
        return image.brokers().keySet().stream().map(String::valueOf).anyMatch(subject::equals)
                || (caller.canSeeTopic(subject) && caller.canSee(ResourceKind.GROUP, subject));
    }
}
