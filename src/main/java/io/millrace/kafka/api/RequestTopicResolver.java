package io.millrace.kafka.api;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the topics in a request, subject to the caller's permissions. Each name or ID is resolved once, for both
 * authorization and processing. For a topic that the caller may not describe, its name yields an authorization error
 * whether or not it exists, and its ID is reported as unknown. Immutable.
 */
public record RequestTopicResolver(ClusterImage image, RequestContext context) {
    private static final Outcome<TopicRegistration> UNAUTHORIZED = Outcome.refused(
            Reason.TOPIC_NOT_ALLOWED, "The client is not authorized to perform this operation on the topic.");
    private static final Outcome<TopicRegistration> UNKNOWN =
            Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.");
    private static final Outcome<TopicRegistration> UNKNOWN_ID =
            Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "The topic ID does not exist.");

    /** Resolves a topic by name and authorizes the operation. */
    public Outcome<TopicRegistration> resolveByName(Operation operation, String authorizeName) {
        if (!context.isAuthorized(operation, TOPIC, authorizeName)) {
            return UNAUTHORIZED;
        }
        return image.topic(authorizeName).map(Outcome::done).orElse(UNKNOWN);
    }

    /** Resolves a topic by ID and authorizes the operation. */
    public Outcome<TopicRegistration> resolveById(Operation operation, Uuid id) {
        Optional<TopicRegistration> topic = image.topic(TopicIds.storageId(image, id));
        if (topic.isEmpty()
                || !context.isAuthorized(DESCRIBE, TOPIC, topic.get().name())) {
            return UNKNOWN_ID;
        }
        return context.isAuthorized(operation, TOPIC, topic.get().name()) ? Outcome.done(topic.get()) : UNAUTHORIZED;
    }

    /** Returns whether an ID belongs to a topic that the caller may not describe. */
    public boolean isHidden(Uuid id) {
        return image.topic(TopicIds.storageId(image, id))
                .filter(topic -> !context.isAuthorized(DESCRIBE, TOPIC, topic.name()))
                .isPresent();
    }

    /** Returns the authorization error for a topic that the caller knows about. */
    public static Outcome<TopicRegistration> unauthorized() {
        return UNAUTHORIZED;
    }

    /**
     * Resolves the topic of one request entry.
     *
     * @param byId whether this request version uses IDs instead of names
     */
    public Outcome<TopicRegistration> find(Operation operation, boolean byId, @Nullable String authorizeName, Uuid id) {
        return byId ? resolveById(operation, id) : resolveByName(operation, authorizeName == null ? "" : authorizeName);
    }

    /** Returns the topic ID for a response; zero if the topic does not exist or is hidden from the caller. */
    public Uuid idOf(String authorizeName) {
        return resolveByName(DESCRIBE, authorizeName) instanceof Outcome.Done<TopicRegistration> known
                ? TopicIds.publicId(image, known.value().id())
                : Uuid.ZERO_UUID;
    }

    /** Authorizes an operation on a topic name, whether or not the topic exists. */
    public Outcome<String> authorizeName(Operation operation, String authorizeName) {
        return context.isAuthorized(operation, TOPIC, authorizeName)
                ? Outcome.done(authorizeName)
                : UNAUTHORIZED.map(TopicRegistration::name);
    }
}
