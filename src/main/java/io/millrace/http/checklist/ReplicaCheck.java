package io.millrace.http.checklist;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.security.access.ResourcePattern;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds the topics and the defaults with which an acknowledged record can be lost. Confined to its request. */
final class ReplicaCheck {
    static final String NAME = "replicas";

    private static final int REPLICAS = DefaultReplication.REPLICATED;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String ONE_COPY = "the leader alone can acknowledge a write, which is lost with its disk.";
    private static final String NO_FSYNC =
            "records are acknowledged before their fsync, and a power failure loses them.";
    private static final String STALE_LEADER = "a replica that lacks acknowledged records can become leader.";

    private final ClusterImage image;
    private final BrokerConfig config;
    private final List<TopicRegistration> topics;
    /** The brokers that can be given replicas. */
    private final long brokerCount;

    private final boolean seesAllTopics;
    private final Section section;

    /** @param config this broker's effective config */
    ReplicaCheck(ClusterImage image, BrokerConfig config, Predicate<String> visibleTopic) {
        this.image = image;
        this.config = config;
        this.topics = image.topicsByName().values().stream()
                .filter(topic -> !topic.isView() && visibleTopic.test(topic.name()))
                .toList();
        this.seesAllTopics = visibleTopic.test(ResourcePattern.WILDCARD);
        this.brokerCount = image.brokers().values().stream()
                .filter(broker -> !broker.controllerOnly() && !Cordons.isCordoned(image, broker.nodeId()))
                .count();
        this.section = new Section(
                NAME,
                Amounts.count(brokerCount, "broker")
                        + (brokerCount < image.brokers().size() ? " for replicas, " : ", ")
                        + Amounts.count(topics.size(), "topic")
                        + (brokerCount == 1 ? ". A single broker has no replicas, and depends on its backup." : "."));
    }

    boolean isSingleBroker() {
        return brokerCount == 1;
    }

    /** Returns the users' topics that are neither tiered nor compacted. */
    List<String> localTopics() {
        return EffectiveConfigs.localOnlyTopics(config, topics);
    }

    Section run(List<BrokerFacts> brokers) {
        if (!seesAllTopics) { // It must not reveal whether hidden topics exist.
            section.add(
                    "topics_not_checked",
                    "You may not describe all topics, and only those that you may describe were checked.",
                    "Check as an administrator, or have one run 'millrace acl grant USER describe topic \"*\"'.");
        }
        if (image.brokers().size() == 2) {
            section.add(
                    "two_brokers",
                    "The metadata quorum needs both brokers, so the cluster stops when either fails.",
                    "Add a third broker with 'millrace cluster init --add HOST', then run 'millrace cluster grow'.");
        }
        checkReplicas(brokers, (int) Math.min(REPLICAS, brokerCount));
        if (brokerCount >= REPLICAS) { // With two replicas, the user chooses between durability and availability.
            checkMinIsr(brokers);
        }
        addDefault(brokers, "default_without_fsync", "log.flush.before.ack", "false", "true", NO_FSYNC);
        addOverrides("topics_without_fsync", "flush.before.ack", "true", NO_FSYNC, own -> !own.flushBeforeAck());
        addDefault(brokers, "default_unclean_election", UNCLEAN, "true", "false", STALE_LEADER);
        addOverrides(
                "topics_unclean_election", UNCLEAN, "false", STALE_LEADER, TopicConfig::uncleanLeaderElectionEnable);
        return section;
    }

    private void checkReplicas(List<BrokerFacts> brokers, int wanted) {
        String tooFew = "fewer than " + wanted + " replicas, so one failure stops writes or loses records.";
        String grow = "'millrace cluster grow" + (wanted == REPLICAS ? "'" : " --replicas " + wanted + "'");
        section.add(
                brokers,
                broker -> IntStream.range(1, wanted)
                        .anyMatch(few -> broker.is(DefaultReplication.KEY, Integer.toString(few))),
                "default_few_replicas",
                "new topics get " + tooFew,
                "Run " + grow + ". If millrace.properties has " + DefaultReplication.KEY + ", set it to " + wanted
                        + " and " + Section.RESTART);
        addTopics(
                "topics_few_replicas",
                topic -> replicas(topic) < wanted,
                "there are " + tooFew,
                first -> "Run 'millrace topic replicate " + first + " --replicas " + wanted + "', or " + grow
                        + " for all topics.");
    }

    private void checkMinIsr(List<BrokerFacts> brokers) {
        addDefault(brokers, "default_min_isr", MIN_ISR, "1", "2", ONE_COPY);
        addOverrides("topics_min_isr", MIN_ISR, "2", ONE_COPY, own -> own.minInsyncReplicas() < 2);
        addTopics(
                "topics_need_all_replicas",
                topic -> replicas(topic) >= REPLICAS && configOf(topic).minInsyncReplicas() >= replicas(topic),
                MIN_ISR + " requires every replica, so acks=all writes fail whenever a broker restarts.",
                first -> alter(first, MIN_ISR, "2"));
    }

    private void addDefault(
            List<BrokerFacts> brokers, String name, String key, String bad, String good, String effect) {
        section.add(
                brokers,
                broker -> broker.is(key, bad),
                name,
                key + " is " + bad + ", so " + effect,
                "Run 'millrace config set --all-brokers " + key + "=" + good + "'.");
    }

    /** Topics that follow an unsafe default are covered by the finding for that default. */
    private void addOverrides(String name, String key, String good, String effect, Predicate<TopicConfig> isUnsafe) {
        addTopics(
                name,
                topic -> topic.overrides().containsKey(key) && isUnsafe.test(configOf(topic)),
                key + " is set so that " + effect,
                first -> alter(first, key, good));
    }

    static String alter(String topic, String key, String value) {
        return "For each topic, run 'millrace topic alter " + topic + " -c " + key + "=" + value + "'.";
    }

    private void addTopics(
            String name, Predicate<TopicRegistration> matches, String reason, UnaryOperator<String> fix) {
        section.addTopics(names(matches), name, reason, fix);
    }

    private List<String> names(Predicate<TopicRegistration> matches) {
        return topics.stream()
                .filter(matches)
                .map(TopicRegistration::name)
                .sorted()
                .toList();
    }

    private TopicConfig configOf(TopicRegistration topic) {
        return EffectiveConfigs.ofTopic(config, topic);
    }

    private static int replicas(TopicRegistration topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.targetReplicas().size())
                .min()
                .orElse(REPLICAS);
    }
}
