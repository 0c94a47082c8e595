package io.millrace.kafka.api.streams;

import static io.millrace.security.access.Operation.CREATE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Creates a Streams application's internal topics with the caller's permissions. Stateless and thread-safe. */
final class ApplicationTopics {
    private static final int MAX_LISTED_TOPICS = 3;

    private final TopicService topics;

    ApplicationTopics(TopicService topics) {
        this.topics = topics;
    }

    /** Creates the topics, or returns the error as a fragment to append to a message that names them. */
    Future<Optional<String>> create(RequestContext context, List<InternalTopic> missing) {
        List<String> forbidden = context.access().allowsOnCluster(CREATE)
                ? List.of()
                : missing.stream()
                        .map(InternalTopic::name)
                        .filter(name -> !context.isAuthorized(CREATE, TOPIC, name))
                        .toList();
        if (!forbidden.isEmpty()) {
            return Future.succeededFuture(Optional.of("Unauthorized to CREATE on topics " + String.join(", ", forbidden)
                    + ". Grant " + context.principal()
                    + " CREATE on topics prefixed with the application.id, or create the topics manually."));
        }
        int partitions = missing.stream().mapToInt(InternalTopic::partitions).sum();
        if (!context.tryRecordMutations(partitions, true)) {
            return Future.succeededFuture(Optional.of("Creation failed: " + context.principal()
                    + " has exceeded its partition creation quota. The topics will be created later."));
        }
        return topics.create(missing.stream().map(ApplicationTopics::command).toList(), false)
                .map(outcomes -> creationError(missing, outcomes));
    }

    private static CreateTopic command(InternalTopic topic) {
        return new CreateTopic(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor() > 0 ? topic.replicationFactor() : CreateTopic.DEFAULT,
                Map.of(),
                topic.configs().entrySet().stream()
                        .map(config -> ConfigOperation.set(config.getKey(), config.getValue()))
                        .toList());
    }

    /** Another member may have created them first. */
    private static Optional<String> creationError(
            List<InternalTopic> missing, List<Outcome<TopicRegistration>> outcomes) {
        List<String> failed = new ArrayList<>();
        for (int index = 0; index < missing.size(); index++) {
            if (outcomes.get(index) instanceof Outcome.Refused<TopicRegistration> refused
                    && refused.error().reason() != Reason.TOPIC_ALREADY_EXISTS) {
                failed.add(missing.get(index).name() + " (" + refused.error().message() + ")");
            }
        }
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of("Creation failed: "
                        + failed.stream().limit(MAX_LISTED_TOPICS).collect(Collectors.joining(", "))
                        + (failed.size() > MAX_LISTED_TOPICS
                                ? " and " + (failed.size() - MAX_LISTED_TOPICS) + " more"
                                : "")
                        + ".");
    }
}
