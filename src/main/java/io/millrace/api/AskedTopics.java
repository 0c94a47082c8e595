package io.millrace.api;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal.Reason;
import io.millrace.security.access.Operation;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The topics that a request names, as its caller may see them. Each name or id is read here once, for rights and work alike. Whoever may not
 * see a topic is refused under its name whether or not it exists, and its id is one that nobody has. Immutable.
 */
public record AskedTopics(ClusterImage image, RequestContext context) {
    private static final Outcome<TopicRegistration> REFUSED = Outcome.refused(
            Reason.TOPIC_NOT_ALLOWED, "The client is not authorized to perform this operation on the topic.");
    private static final Outcome<TopicRegistration> UNKNOWN =
            Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.");
    private static final Outcome<TopicRegistration> UNKNOWN_ID =
            Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "The topic ID does not exist.");

    /** The topic of a name, with which something is to be done. */
    public Outcome<TopicRegistration> named(Operation operation, String name) {
        if (!context.may(operation, TOPIC, name)) {
            return REFUSED;
        }
        return image.topic(name).map(Outcome::done).orElse(UNKNOWN);
    }

    /** The topic of an id, with which something is to be done. */
    public Outcome<TopicRegistration> of(Operation operation, Uuid id) {
        Optional<TopicRegistration> topic = image.topic(TopicIds.of(id));
        if (topic.isEmpty() || !context.may(DESCRIBE, TOPIC, topic.get().name())) {
            return UNKNOWN_ID;
        }
        return context.may(operation, TOPIC, topic.get().name()) ? Outcome.done(topic.get()) : REFUSED;
    }

    /** Whether an id is that of a topic which the caller may not see. */
    public boolean hides(Uuid id) {
        return image.topic(TopicIds.of(id))
                .filter(topic -> !context.may(DESCRIBE, TOPIC, topic.name()))
                .isPresent();
    }

    /** What a caller hears who may not do something with a topic, and knows it. */
    public static Outcome<TopicRegistration> refused() {
        return REFUSED;
    }

    /**
     * The topic of a part of a request.
     *
     * @param byId whether this version of the request has ids instead of names
     */
    public Outcome<TopicRegistration> find(Operation operation, boolean byId, @Nullable String name, Uuid id) {
        return byId ? of(operation, id) : named(operation, name == null ? "" : name);
    }

    /** The id of a topic to be told; zero where there is none for the caller. */
    public Uuid idOf(String name) {
        return named(DESCRIBE, name) instanceof Outcome.Done<TopicRegistration> known
                ? TopicIds.wire(known.value().id())
                : Uuid.ZERO_UUID;
    }

    /** A name, where something may be done with the topic of that name if there is one. */
    public Outcome<String> name(Operation operation, String name) {
        return context.may(operation, TOPIC, name) ? Outcome.done(name) : REFUSED.map(TopicRegistration::name);
    }
}
