package io.millrace.http.deleted;

import io.millrace.common.Clock;
import io.millrace.common.KeptLog;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.logdir.KeptRecordCounts;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes deleted topics, for their list and for the plans that erase them. Thread-safe because it has no mutable state. */
public record DeletedTopicDescriptions(
        BrokerConfig startup, ClusterView cluster, KeptLogReports keptLogs, Clock clock) {
    private static final long LAST_TIME_MS =
            Instant.parse("9999-12-31T23:59:59Z").toEpochMilli();

    public Future<DeletedTopics> of(List<SoftDeletedTopic> deleted) {
        List<TopicId> kept = deleted.stream()
                .filter(SoftDeletedTopic::logsKept)
                .map(one -> one.topic().id())
                .toList();
        Future<Map<Integer, List<KeptLog>>> reports =
                kept.isEmpty() ? Future.succeededFuture(Map.of()) : keptLogs.list();
        return reports.compose(byBroker -> keptLogs.count(kept).map(counts -> {
            Map<Integer, Map<TopicId, List<KeptLog>>> grouped = new TreeMap<>();
            byBroker.forEach((node, logs) -> grouped.put(
                    node,
                    logs.stream()
                            .collect(
                                    Collectors.groupingBy(log -> log.partition().topicId()))));
            ClusterImage image = cluster.image();
            BrokerConfig config = EffectiveConfigs.ofBroker(startup, image);
            return new DeletedTopics(deleted.stream()
                    .map(one -> {
                        Map<Integer, List<KeptLog>> ofTopic = new TreeMap<>();
                        grouped.forEach((node, logs) ->
                                ofTopic.put(node, logs.getOrDefault(one.topic().id(), List.of())));
                        return describe(config, image, one, ofTopic, counts);
                    })
                    .toList());
        }));
    }

    private DeletedTopics.Topic describe(
            BrokerConfig config,
            ClusterImage image,
            SoftDeletedTopic deleted,
            Map<Integer, List<KeptLog>> reports,
            KeptRecordCounts counts) {
        TopicRegistration topic = deleted.topic();
        TopicRestorePlan plan = TopicRestorePlan.of(
                image,
                deleted,
                topic.name(),
                reports,
                unplaced -> unplaced.withLeader(unplaced.preferredLeader(), unplaced.replicas()));
        RecordAmount records = counts.of(plan);
        long untilMs = deleted.restorableUntilMs() == 0
                ? clock.nowMs() + Math.min(SoftDeleteDecisions.retentionMs(config, image, topic), LAST_TIME_MS)
                : deleted.restorableUntilMs();
        return new DeletedTopics.Topic(
                topic.name(),
                image.publicId(topic.id()).toString(),
                topic.partitions().size(),
                records.records(),
                records.estimated(),
                plan.offsets(),
                Instant.ofEpochMilli(Math.min(untilMs, LAST_TIME_MS)).toString(),
                !deleted.logsKept(),
                plan.missing());
    }
}
