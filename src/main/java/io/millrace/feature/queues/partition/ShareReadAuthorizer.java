package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.Optional;

/**
 * Authorizes reads of a partition. It is checked before every acquisition, because records that are acquired and then
 * withheld would lose a delivery attempt. Implementations must be thread-safe.
 */
@FunctionalInterface
interface ShareReadAuthorizer {
    /** For sessionless requests, which the receiving broker has already authorized. */
    ShareReadAuthorizer ALREADY_AUTHORIZED = place -> Optional.empty();

    /** Returns the authorization error, or empty if the read is allowed. Unknown topics are reported elsewhere. */
    Optional<OperationError> authorize(PartitionId place);

    /**
     * Returns an authorizer that checks the caller against the current ACLs. Without DESCRIBE permission, the topic is
     * reported as unknown.
     */
    static ShareReadAuthorizer of(Caller caller, AclAuthorizer control, ClusterView cluster) {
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
                                    ? new OperationError(
                                            Reason.TOPIC_NOT_ALLOWED,
                                            caller.principal() + " is not authorized to READ topic " + topic + ".")
                                    : ShareErrors.unknownTopic(place));
                });
    }
}
