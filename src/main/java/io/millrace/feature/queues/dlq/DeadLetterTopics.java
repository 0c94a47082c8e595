package io.millrace.feature.queues.dlq;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.topic.DlqSources;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves and validates the DLQ topics of groups. Thread-safe because it has no state of its own. */
public final class DeadLetterTopics {
    static final String ENABLE = "errors.deadletterqueue.group.enable";

    private final ClusterView cluster;
    private final TopicService topics;
    private final ConfigService configs;
    private final SourceRecorder sources;

    public DeadLetterTopics(ClusterView cluster, TopicService topics, ConfigService configs, SourceRecorder sources) {
        this.sources = sources;
        this.cluster = cluster;
        this.topics = topics;
        this.configs = configs;
    }

    /**
     * Returns the DLQ topic for failed records, creating it if that is allowed. An automatic DLQ lists their source by then, so
     * they are never readable without permission on it. An error message says what to change.
     */
    Future<Outcome<TopicRegistration>> prepare(DeadLetterMetadata failure, DeadLetterConfig config) {
        String source = DlqSources.entry(failure.source().topic(), Optional.of(failure.sourceId()));
        return find(failure.groupId(), source, config)
                .compose(found -> found instanceof Outcome.Done<TopicRegistration> dlq
                        ? sources.admit(dlq.value(), List.of(source))
                        : Future.succeededFuture(found));
    }

    public SourceRecorder sources() {
        return sources;
    }

    private Future<Outcome<TopicRegistration>> find(String groupId, String source, DeadLetterConfig config) {
        String name = config.topic();
        if (!config.isEnabled()) {
            return refused("Group " + groupId + " has no DLQ topic. Set errors.deadletterqueue.topic.name.");
        }
        if (!name.startsWith(config.namePrefix())) {
            return refused("The name of DLQ topic " + name + " of group " + groupId + " must start with "
                    + config.namePrefix() + " (errors.deadletterqueue.topic.name.prefix).");
        }
        Optional<TopicRegistration> known = cluster.image().topic(name);
        if (known.isPresent()) {
            return Future.succeededFuture(admit(known.get()));
        }
        boolean automatic = AutomaticDlq.isUsedBy(groupId, config);
        if (!automatic && !config.createsTopics()) {
            return refused("DLQ topic " + name + " of group " + groupId
                    + " does not exist. Create it with: millrace topic create " + name + " -c " + ENABLE + "=true");
        }
        CreateTopic creation = automatic
                ? new CreateTopic(
                        name,
                        1,
                        CreateTopic.DEFAULT,
                        Map.of(),
                        Stream.concat(
                                        AutomaticDlq.TOPIC_CONFIGS.stream(),
                                        Stream.of(ConfigOperation.set(DlqSources.KEY, source)))
                                .toList())
                : new CreateTopic(
                        name,
                        CreateTopic.DEFAULT,
                        CreateTopic.DEFAULT,
                        Map.of(),
                        List.of(ConfigOperation.set(ENABLE, "true")));
        return topics.create(List.of(creation), false).map(outcomes -> onCreated(name, outcomes.get(0)));
    }

    private Outcome<TopicRegistration> admit(TopicRegistration topic) {
        if (topic.isView()) {
            return Outcome.refused(Reason.TOPIC_NOT_ALLOWED, topic.viewMessage("write DLQ records to"));
        }
        return isDlqEnabled(topic)
                ? Outcome.done(topic)
                : Outcome.refused(
                        Reason.TOPIC_NOT_ALLOWED,
                        "Topic " + topic.name() + " is not enabled as a DLQ. Enable it with: millrace topic alter "
                                + topic.name() + " -c " + ENABLE + "=true");
    }

    /** Returns the group's DLQ config. */
    public DeadLetterConfig configOf(String groupId) {
        Map<String, String> own = cluster.image().dynamicConfigs().groups().getOrDefault(groupId, Map.of());
        return GroupOverrides.of(configs.effective(), own).deadLetters();
    }

    /** Returns whether the topic is enabled as a DLQ. */
    public boolean isDlqEnabled(TopicRegistration topic) {
        return configs.effective(topic).isDeadLetterTopic();
    }

    /** Handles the creation result. Another request may have created the topic first. */
    private Outcome<TopicRegistration> onCreated(String name, Outcome<TopicRegistration> outcome) {
        boolean faster = outcome instanceof Outcome.Refused<TopicRegistration> refused
                && refused.error().reason() == Reason.TOPIC_ALREADY_EXISTS;
        Optional<TopicRegistration> known = cluster.image().topic(name);
        return faster && known.isPresent() ? admit(known.get()) : outcome;
    }

    /** Returns the topic's maximum batch size. */
    int maxBytes(TopicRegistration topic) {
        return configs.effective(topic).maxMessageBytes();
    }

    private static Future<Outcome<TopicRegistration>> refused(String sentence) {
        return Future.succeededFuture(new Outcome.Refused<>(new OperationError(Reason.TOPIC_NOT_ALLOWED, sentence)));
    }
}
