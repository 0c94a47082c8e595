package io.millrace.feature.queues.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.QueueRegistry.Deletion;
import io.millrace.feature.queues.service.QueueCalls.Group;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deletes one queue: its group, failed jobs and configs, and its topic if that was created for the queue and nothing else uses it.
 * Everything is validated first. The configs go last, so that a repeated request finds the rest. Confined to its use case.
 */
final class QueueDeletion {
    private final QueueService queues;
    private final QueueConfigs configs;
    private final ClusterImage image;
    private final Group group;
    private final String name;
    private final Permissions caller;

    private final List<String> changes = new ArrayList<>();
    private final List<TopicRegistration> deleted = new ArrayList<>();
    private final List<AlterConfig> alterations = new ArrayList<>();

    QueueDeletion(QueueService queues, ClusterImage image, Group group, Permissions caller) {
        this.queues = queues;
        this.configs = queues.configs();
        this.image = image;
        this.group = group;
        this.name = group.name();
        this.caller = caller;
    }

    Deletion run(boolean keepTopic, boolean dryRun, Function<List<Object>, String> identify) {
        rejectIf(caller.denial(Operation.DELETE, ResourceKind.GROUP, name));
        Optional<TopicRegistration> own = image.topic(name).filter(QueueConfigs::isOwnTopic);
        Map<String, String> stored = QueueConfigs.storedIn(image, name);
        if (!group.exists()
                && own.isEmpty()
                && stored.keySet().stream()
                        .noneMatch(key -> key.startsWith("share.") || key.startsWith("errors.deadletterqueue."))) {
            throw new Rejection(QueueService.notFound(name));
        }
        Optional<String> reasonToKeep = own.isEmpty() || keepTopic
                ? Optional.of(keepTopic ? "as requested" : "because it is not described as the queue's own")
                : otherUse(own.get());
        boolean deletesTopic = reasonToKeep.isEmpty();
        Set<String> topics = new TreeSet<>(group.topics());
        own.ifPresent(topic -> topics.add(name));
        requireNoWorkers(deletesTopic && topics.size() == 1);
        topics.forEach(topic -> image.topic(topic).ifPresent(found -> {
            if (deletesTopic && topic.equals(name)) {
                requireOn(name, Operation.DELETE);
                planDeletion(found, "with all its jobs");
            } else {
                planKeeping(
                        found,
                        topic.equals(name) ? reasonToKeep.orElseThrow() : "because it was not created for the queue");
            }
        }));
        planGroup(stored);
        planFailedJobs(stored, topics.isEmpty() ? Set.of(name) : topics);
        String planId = identify.apply(List.of(
                topics.stream()
                        .map(topic -> image.topic(topic).map(TopicRegistration::id))
                        .toList(),
                deleted.stream().map(TopicRegistration::id).toList()));
        BrokerServices preview = queues.services().dryRun();
        delete(preview, deleted);
        alter(preview);
        if (!dryRun) {
            execute(deletesTopic);
        }
        return new Deletion(
                changes, deleted.stream().map(TopicRegistration::name).toList(), planId);
    }

    /** Returns why the topic must stay, if anything else reads it. That includes what the caller may not see. */
    private Optional<String> otherUse(TopicRegistration topic) {
        List<Group> readers = await(queues.calls().readersOf(name));
        List<String> others = Stream.concat(readers.stream().map(Group::name), QueueConfigs.holders(topic).stream())
                .filter(other -> !other.equals(name))
                .distinct()
                .sorted()
                .toList();
        if (others.isEmpty()) {
            return await(queues.calls().dependentOf(topic)).map(kind -> "because a " + kind + " depends on it");
        }
        List<String> visible = others.stream()
                .filter(other -> caller.denial(Operation.DESCRIBE, ResourceKind.GROUP, other)
                        .isEmpty())
                .toList();
        return Optional.of(
                "because other groups read it" + (visible.isEmpty() ? "" : " (" + Amounts.names(visible) + ")"));
    }

    /** A worker would create the group again, and run all finished jobs. One over HTTP cannot if the topic is gone. */
    private void requireNoWorkers(boolean deletesAllTopics) {
        if (group.consumers() > 0) {
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
                    "Queue '" + name + "' has " + Amounts.count(group.consumers(), "consumer")
                            + ". Stop its workers first.");
        }
        String session = Amounts.duration(
                configs.effective(QueueConfigs.storedIn(image, name)).sessionTimeoutMs());
        if (group.polled() && !deletesAllTopics) {
            throw new Rejection(
                    Reason.ILLEGAL_STATE,
                    "A worker has used queue '" + name + "' recently. Stop its workers, and retry after " + session
                            + ".");
        }
        if (group.polled()) {
            changes.add("A worker has used the queue in the last " + session
                    + ". If it is still running, it gets an error.");
        }
    }

    private void planDeletion(TopicRegistration topic, String contents) {
        deleted.add(topic);
        changes.add("Delete topic " + topic.name() + " " + contents + ".");
    }

    /** A hold for a deleted group would keep every record. */
    private void planKeeping(TopicRegistration topic, String reason) {
        boolean visible = caller.canSeeTopic(topic.name());
        List<ConfigOperation> operations = new ArrayList<>();
        List<String> holders = QueueConfigs.holders(topic);
        if (holders.contains(name)) {
            operations.add(
                    holders.size() == 1
                            ? removal(HoldSettings.GROUPS_KEY)
                            : new ConfigOperation(
                                    ConfigOperation.Kind.SUBTRACT, HoldSettings.GROUPS_KEY, Optional.of(name)));
        }
        if (topic.name().equals(name) && QueueConfigs.isOwnTopic(topic)) {
            operations.add(removal(QueueConfigs.DESCRIPTION_KEY));
        }
        if (!operations.isEmpty()) {
            requireOn(topic.name(), Operation.ALTER_CONFIGS);
            alterations.add(new AlterConfig(new AlterConfig.TopicTarget(topic.name()), operations, false));
        }
        if (visible) {
            changes.add("Keep topic " + topic.name() + " and its records, " + reason + "."
                    + (holders.contains(name) ? " Its retention no longer waits for the queue." : ""));
        }
    }

    private void planGroup(Map<String, String> stored) {
        if (!stored.isEmpty()) {
            rejectIf(caller.denial(Operation.ALTER_CONFIGS, ResourceKind.GROUP, name));
            alterations.add(new AlterConfig(
                    new AlterConfig.GroupTarget(name),
                    stored.keySet().stream().map(QueueDeletion::removal).toList(),
                    false));
        }
        changes.add("Delete share group " + name + " with its configs, and its record of which jobs are finished.");
    }

    /** The broker has created the automatic DLQ, so the permission to delete the jobs themselves is enough. */
    private void planFailedJobs(Map<String, String> stored, Set<String> topics) {
        String automatic = configs.automaticDlq(name);
        boolean shared = image.dynamicConfigs().groups().entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(name) && other.getValue().containsValue(automatic));
        image.topic(automatic)
                .filter(dlq ->
                        !shared && queues.services().configs().effective(dlq).isDeadLetterTopic())
                .ifPresent(dlq -> {
                    List<String> sources = new DlqSources(queues.services().config()).namesOf(image, automatic);
                    if (!Stream.concat(topics.stream(), sources.stream())
                            .allMatch(topic -> caller.denial(Operation.DELETE, ResourceKind.TOPIC, topic)
                                    .isEmpty())) {
                        requireOn(automatic, Operation.DELETE);
                    }
                    planDeletion(dlq, "with the failed jobs");
                });
        image.topic(configs.effective(stored).deadLetters().topic())
                .filter(dlq -> !deleted.contains(dlq) && caller.canSeeTopic(dlq.name()))
                .ifPresent(dlq ->
                        changes.add("Keep the failed jobs in topic " + dlq.name() + ", which other groups may use."));
    }

    private void requireOn(String topic, Operation operation) {
        rejectIf(caller.denial(operation, ResourceKind.TOPIC, topic));
    }

    private static ConfigOperation removal(String key) {
        return new ConfigOperation(ConfigOperation.Kind.DELETE, key, Optional.empty());
    }

    /** The queue's topic goes first, so that no worker can create the group again and no job can fail into a new DLQ. */
    private void execute(boolean deletesTopic) {
        int first = deletesTopic ? 1 : 0;
        delete(queues.mutating(), deleted.subList(0, first));
        if (group.exists()) {
            await(queues.calls().deleteGroup(name, deletesTopic));
            RequestScope.onOtherChange();
        }
        delete(queues.mutating(), deleted.subList(first, deleted.size()));
        alter(queues.mutating());
    }

    private static void delete(BrokerServices services, List<TopicRegistration> topics) {
        for (TopicRegistration topic : topics) {
            require(await(services.topics().delete(List.of(new TopicSelector.ById(topic.id()))))
                    .getFirst());
        }
    }

    private void alter(BrokerServices services) {
        for (AlterConfig alteration : alterations) {
            require(await(services.configs().alter(List.of(alteration), false)).getFirst());
        }
    }
}
