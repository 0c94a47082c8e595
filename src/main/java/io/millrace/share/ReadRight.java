package io.millrace.share;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.security.access.Access;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.Optional;

/**
 * Authorizes reads of a partition. It is checked before every acquisition, because records that are acquired and then
 * withheld would lose a delivery attempt. Implementations must be thread-safe.
 */
@FunctionalInterface
interface ReadRight {
    /** For sessionless requests, which the receiving broker has already authorized. */
    ReadRight ASKED_BEFORE = place -> Optional.empty();

    /** Returns the authorization error, or empty if the read is allowed. Unknown topics are reported elsewhere. */
    Optional<Refusal> complaint(SharePlace place);

    /**
     * Returns an authorizer that checks the caller against the current ACLs. Without DESCRIBE permission, the topic is
     * reported as unknown.
     */
    static ReadRight of(Caller caller, AccessControl control, ClusterView cluster) {
        return place -> cluster.image()
                .topic(place.topicId())
                .map(TopicRegistration::name)
                .flatMap(topic -> {
                    Access access = control.of(caller);
                    if (access.allows(Operation.READ, ResourceKind.TOPIC, topic)) {
                        return Optional.empty();
                    }
                    return Optional.of(
                            access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic)
                                    ? new Refusal(
                                            Reason.TOPIC_NOT_ALLOWED,
                                            caller.principal() + " is not authorized to READ topic " + topic + ".")
                                    : place.unknown());
                });
    }
}
