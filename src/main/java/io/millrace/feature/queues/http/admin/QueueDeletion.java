package io.millrace.feature.queues.http.admin;

import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.HttpContext;
import io.millrace.feature.QueueRegistry.Deletion;
import io.millrace.feature.queues.http.admin.QueueGroups.Group;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DlqSources;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deletes one queue: its group, failed jobs and configs, and its topic if that was created for the queue and nothing else uses it.
 * Everything is validated first. The configs go last, so that a repeated request finds the rest. Confined to its request.
 */
final class QueueDeletion {
    private final HttpContext http;
    private final QueueConfigs configs;
    private final QueueGroups groups;
    private final ClusterImage image;
    private final Group group;
    private final String name;
    private final CallerPermissions caller;

    private final List<String> changes = new ArrayList<>();
    private final List<TopicRegistration> deleted = new ArrayList<>();
    private final List<AlterConfig> alterations = new ArrayList<>();

    QueueDeletion(
            HttpContext http,
            QueueConfigs configs,
            QueueGroups groups,
            ClusterImage image,
            Group group,
            CallerPermissions caller) {
        this.http = http;
        this.configs = configs;
        this.groups = groups;
        this.image = image;
        this.group = group;
        this.name = group.name();
        this.caller = caller;
    }

    /** @param identify returns the plan ID for the identities of the affected topics, or rejects them */
    Future<Deletion> run(boolean keepTopic, boolean dryRun, Function<List<Object>, String> identify) {
        caller.require(RoutePermission.onGroup(Operation.DELETE, name));
        Optional<TopicRegistration> own = image.topic(name).filter(QueueConfigs::isOwnTopic);
        Map<String, String> stored = QueueConfigs.storedIn(image, name);
        if (!group.exists()
                && own.isEmpty()
                && stored.keySet().stream()
                        .noneMatch(key -> key.startsWith("share.") || key.startsWith("errors.deadletterqueue."))) {
            throw QueueService.notFound(name);
        }
        Future<Optional<String>> reasonToKeep = own.isEmpty() || keepTopic
                ? Future.succeededFuture(
                        Optional.of(keepTopic ? "as requested" : "because it is not described as the queue's own"))
                : otherUse(own.get());
        return reasonToKeep.compose(reason -> {
            boolean deletesTopic = reason.isEmpty();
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
                            topic.equals(name) ? reason.orElseThrow() : "because it was not created for the queue");
                }
            }));
            planGroup(stored);
            planFailedJobs(stored, topics.isEmpty() ? Set.of(name) : topics);
            Deletion plan = new Deletion(
                    changes,
                    deleted.stream().map(TopicRegistration::name).toList(),
                    identify.apply(List.of(
                            topics.stream()
                                    .map(topic -> image.topic(topic).map(TopicRegistration::id))
                                    .toList(),
                            deleted.stream().map(TopicRegistration::id).toList())));
            return validate()
                    .compose(valid -> dryRun ? Future.succeededFuture() : execute(deletesTopic))
                    .map(plan);
        });
    }

    /** Returns why the topic must stay, if anything else reads it. That includes what the caller may not see. */
    private Future<Optional<String>> otherUse(TopicRegistration topic) {
        return groups.readersOf(name).compose(readers -> {
            if (!readers.unresponsive().isEmpty()) {
                throw new RequestRejectedException(
                        ProblemCode.NOT_READY,
                        "Brokers " + readers.unresponsive()
                                + " did not respond, so it is unknown whether other groups read topic " + name
                                + ". Retry, or keep the topic.");
            }
            List<String> others = Stream.concat(
                            readers.results().stream().map(Group::name), QueueConfigs.holders(topic).stream())
                    .filter(other -> !other.equals(name))
                    .distinct()
                    .sorted()
                    .toList();
            if (!others.isEmpty()) {
                List<String> visible = others.stream()
                        .filter(other -> caller.canSee(ResourceKind.GROUP, other))
                        .toList();
                return Future.succeededFuture(Optional.of("because other groups read it"
                        + (visible.isEmpty() ? "" : " (" + Amounts.names(visible) + ")")));
            }
            return http.dependents()
                    .of(List.of(topic), CallerPermissions.INTERNAL)
                    .map(dependents -> dependents.stream()
                            .map(TopicDependent::kind)
                            .filter(kind -> kind != TopicDependent.Kind.SCHEMA)
                            .findFirst()
                            .map(kind -> "because a " + kind.name().toLowerCase(Locale.ROOT) + " depends on it"));
        });
    }

    /** A worker would create the group again, and run all finished jobs. One over HTTP cannot if the topic is gone. */
    private void requireNoWorkers(boolean deletesAllTopics) {
        if (group.consumers() > 0) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Queue '" + name + "' has " + Amounts.count(group.consumers(), "consumer")
                            + ". Stop its workers first.");
        }
        String session = Amounts.duration(
                configs.effective(QueueConfigs.storedIn(image, name)).sessionTimeoutMs());
        if (group.polled() && !deletesAllTopics) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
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
            caller.require(RoutePermission.onGroup(Operation.ALTER_CONFIGS, name));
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
                        !shared && http.services().configs().effective(dlq).isDeadLetterTopic())
                .ifPresent(dlq -> {
                    List<String> sources = new DlqSources(http.services().config()).namesOf(image, automatic);
                    if (!Stream.concat(topics.stream(), sources.stream())
                            .allMatch(topic -> caller.has(RoutePermission.onTopic(Operation.DELETE, topic)))) {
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
        caller.require(RoutePermission.onTopic(operation, topic));
    }

    private static ConfigOperation removal(String key) {
        return new ConfigOperation(ConfigOperation.Kind.DELETE, key, Optional.empty());
    }

    private Future<?> validate() {
        BrokerServices preview = http.services().dryRun();
        return delete(preview, deleted).compose(valid -> alter(preview));
    }

    /** The queue's topic goes first, so that no worker can create the group again and no job can fail into a new DLQ. */
    private Future<?> execute(boolean deletesTopic) {
        BrokerServices services = http.mutatingServices();
        int first = deletesTopic ? 1 : 0;
        return delete(services, deleted.subList(0, first))
                .compose(done -> group.exists() ? groups.delete(name, deletesTopic) : Future.succeededFuture())
                .compose(done -> delete(services, deleted.subList(first, deleted.size())))
                .compose(done -> alter(services));
    }

    private static Future<?> delete(BrokerServices services, List<TopicRegistration> topics) {
        return AsyncLoop.forEach(
                topics,
                topic -> services.topics()
                        .delete(List.of(new TopicSelector.ById(topic.id())))
                        .map(outcomes -> Problems.valueOf(outcomes.get(0))));
    }

    private Future<?> alter(BrokerServices services) {
        return AsyncLoop.forEach(
                alterations,
                alteration -> services.configs()
                        .alter(List.of(alteration), false)
                        .map(outcomes -> Problems.valueOf(outcomes.get(0))));
    }
}
