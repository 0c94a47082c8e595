package io.millrace.feature.queues.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.queues.service.QueueCalls.Group;
import io.millrace.feature.queues.service.QueueService.Create;
import io.millrace.feature.queues.service.QueueService.Creation;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates one queue, or changes its settings. Everything is validated first. The group configs are stored before the topic exists, so
 * no worker finds the queue without them. Confined to its use case.
 */
final class QueueCreation {
    private final QueueService queues;
    private final QueueConfigs configs;
    private final String name;
    private final Create request;
    private final Permissions caller;

    private final List<String> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private List<AlterConfig> alterations = List.of();
    private List<CreateTopic> topics = List.of();

    QueueCreation(QueueService queues, Create request, Permissions caller) {
        this.queues = queues;
        this.configs = queues.configs();
        this.name = request.settings().name();
        this.request = request;
        this.caller = caller;
    }

    Creation run(ClusterImage image, Group group, boolean dryRun) {
        boolean createsGroup = group.topics().isEmpty();
        Optional<TopicRegistration> topic = image.topic(name);
        boolean exists = !createsGroup || topic.filter(QueueConfigs::isOwnTopic).isPresent();
        if (createsGroup || group.topics().contains(name)) {
            requireVisibleTopic();
            topic.ifPresentOrElse(found -> checkTopic(found, createsGroup), this::planTopic);
        } else {
            requireNoCounts("Queue '" + name + "' exists, and consumes a topic with another name.");
        }
        planConfigs(image, exists);
        if (createsGroup && !group.exists()) {
            changes.add("Create share group " + name + ".");
        } else if (createsGroup) {
            changes.add("Subscribe share group " + name + " to the topic.");
        }
        submit(queues.services(), true);
        if (!dryRun) {
            submit(queues.mutating(), false);
            if (createsGroup) {
                await(queues.calls().createGroup(name));
                RequestScope.onOtherChange();
            }
        }
        return new Creation(changes, notes, exists && !alterations.isEmpty());
    }

    /** The usual response for a hidden topic, that it does not exist, would explain nothing here. */
    private void requireVisibleTopic() {
        if (!caller.canSeeTopic(name)) {
            throw new Rejection(
                    Reason.TOPIC_NOT_ALLOWED, caller.denialMessage(Operation.DESCRIBE, ResourceKind.TOPIC, name));
        }
        if (InternalTopics.contains(name)) {
            throw new Rejection(
                    Reason.INVALID_REQUEST, "Topic " + name + " is internal. Use another name for the queue.");
        }
    }

    private void planTopic() {
        rejectIf(caller.creationDenial(name));
        topics = List.of(new CreateTopic(
                name,
                Objects.requireNonNullElse(request.partitions(), CreateTopic.DEFAULT),
                Objects.requireNonNullElse(request.replicationFactor(), CreateTopic.DEFAULT),
                Map.of(),
                changed(Map.of(), QueueConfigs.ofTopic(name))));
        changes.add("Create topic " + name + ", which keeps jobs until they are finished.");
    }

    private void checkTopic(TopicRegistration topic, boolean createsGroup) {
        int partitions = topic.partitions().size();
        int replicas = topic.partitions().get(0).targetReplicas().size();
        if (Objects.requireNonNullElse(request.partitions(), partitions) != partitions
                || Objects.requireNonNullElse(request.replicationFactor(), replicas) != replicas) {
            requireNoCounts("Topic " + name + " exists, with " + Amounts.count(partitions, "partition")
                    + " and replication factor " + replicas + ".");
        }
        if (createsGroup) {
            notes.add("Topic " + name + " exists and is not changed. Each of its records is a job.");
        }
        if (topic.isView()
                || caller.denial(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name)
                        .isPresent()) {
            return;
        }
        List<String> holders = QueueConfigs.holders(topic);
        if (!holders.contains(name)) {
            notes.add("Retention can delete unfinished jobs. To keep them: millrace topic alter " + name + " -c "
                    + HoldSettings.GROUPS_KEY + "="
                    + String.join(
                            ",",
                            Stream.concat(holders.stream(), Stream.of(name)).toList()));
        }
        if (queues.services().configs().effective(topic).text("cleanup.policy").contains("compact")) {
            notes.add("The topic is compacted, so a job can be replaced by a later one with its key.");
        }
    }

    private void requireNoCounts(String reason) {
        if (request.partitions() != null || request.replicationFactor() != null) {
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
                    reason + " Omit the partitions and the replication factor, and change them with 'millrace topic'.");
        }
    }

    private void planConfigs(ClusterImage image, boolean queueExists) {
        Map<String, String> current = QueueConfigs.storedIn(image, name);
        configs.errorOf(request.settings()).ifPresent(error -> {
            throw new Rejection(Reason.INVALID_REQUEST, error);
        });
        Map<String, String> wanted = configs.ofGroup(request.settings(), current);
        List<ConfigOperation> operations = changed(current, wanted);
        if (!operations.isEmpty()) {
            alterations = List.of(new AlterConfig(new AlterConfig.GroupTarget(name), operations, false));
            changes.add("Set the configs of group " + name + ": "
                    + operations.stream()
                            .map(set -> set.key() + "=" + set.value().orElseThrow())
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        if (queueExists) {
            return;
        }
        List<String> kept = current.keySet().stream()
                .filter(key -> Objects.equals(current.get(key), wanted.get(key)))
                .sorted()
                .toList();
        if (!kept.isEmpty()) {
            notes.add("Group " + name + " keeps the configs that it already has: " + String.join(", ", kept) + ".");
        }
        String dlq = configs.effective(wanted).deadLetters().topic();
        if (topics.isEmpty() && image.topic(dlq).isPresent() && caller.canSeeTopic(dlq)) {
            notes.add("Topic " + dlq + " exists. Any failed jobs of an earlier queue " + name
                    + " in it are listed again.");
        }
    }

    private static List<ConfigOperation> changed(Map<String, String> current, Map<String, String> wanted) {
        return wanted.entrySet().stream()
                .filter(config -> !config.getValue().equals(current.get(config.getKey())))
                .map(config -> ConfigOperation.set(config.getKey(), config.getValue()))
                .toList();
    }

    private void submit(BrokerServices services, boolean validateOnly) {
        for (AlterConfig alteration : alterations) {
            require(await(services.configs().alter(List.of(alteration), validateOnly))
                    .getFirst());
        }
        for (CreateTopic topic : topics) {
            require(await(services.topics().create(List.of(topic), validateOnly))
                    .getFirst());
        }
    }
}
