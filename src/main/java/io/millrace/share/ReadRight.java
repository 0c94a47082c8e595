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
 * Whether somebody may have records of a partition, asked each time before any become his: what is acquired and then kept from a consumer
 * would be a delivery less for its group. Thread-safe in every implementation.
 */
@FunctionalInterface
interface ReadRight {
    /** Of visits, whose right the node has asked that they came to. */
    ReadRight ASKED_BEFORE = place -> Optional.empty();

    /** Why not; empty when he may. A topic that nobody knows is for others to complain about. */
    Optional<Refusal> complaint(SharePlace place);

    /** The right of a caller by the rules of the moment; of a topic that he may not even see he hears that there is none. */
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
