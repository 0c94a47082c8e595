package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.KeptLog;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.logdir.KeptRecordCounts;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Restores a deleted topic: checks its records, commits the restore and verifies the result. Immutable. */
public record TopicRestoreService(
        Vertx vertx,
        ClusterView cluster,
        TopicService topics,
        TopicService dryRunTopics,
        KeptLogReports keptLogs,
        DeletionDrain drain,
        RestoredProducers producers,
        RemoteRecordsCheck remote) {
    private static final int MAX_NAMED = 3;
    private static final long ABORT_TIMEOUT_MS = 5_000;

    /** The state of a topic's records before its restore. */
    private record Checked(
            Map<Integer, List<KeptLog>> logs,
            TopicRestorePlan plan,
            KeptRecordCounts counts,
            List<Long> undrained,
            List<String> missing) {}

    /** Without an ID, it selects the most recently deleted topic with the name. */
    public record Restore(
            String topic, Optional<TopicId> id, Optional<String> newName, boolean allowMissing, boolean dryRun) {}

    /** What a restore has recovered or would recover, and the records that it did not find. */
    public record Result(TopicRestorePlan plan, RecordAmount records, List<String> missing, List<String> warnings) {
        private Result withWarning(Optional<String> warning) {
            return new Result(
                    plan, records, missing, concat(warnings, warning.stream().toList()));
        }
    }

    public Future<Outcome<Result>> restore(Permissions caller, Restore restore) {
        return UseCases.attempt(vertx, () -> {
            rejectIf(caller.denial(Operation.ALTER, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME));
            SoftDeletedTopic deleted = require(SoftDeleteDecisions.find(cluster.image(), restore.topic(), restore.id()))
                    .getFirst();
            Checked checked = check(deleted, restore.newName());
            Result result = restore.dryRun()
                    ? result(checked.plan(), checked, checked.missing(), List.of())
                    : commit(deleted, restore, checked);
            // Under another name, no producer is affected.
            return result.plan().topic().name().equals(restore.topic())
                    ? result.withWarning(await(producers.warning(restore.topic())))
                    : result;
        });
    }

    private Result commit(SoftDeletedTopic deleted, Restore restore, Checked checked) {
        List<String> missing = concat(checked.plan().missing(), checked.missing());
        if (!missing.isEmpty() && !restore.allowMissing()) {
            throw new Rejection(incompleteError(missing));
        }
        TopicRegistration topic = deleted.topic();
        RestoreTopic command = new RestoreTopic(
                topic.name(), publicId(topic), restore.newName(), checked.logs(), restore.allowMissing());
        // A transaction that is still ongoing must not commit without the records that the restore aborts.
        drain.abortOngoing(List.of(topic.name()), checked.undrained(), ABORT_TIMEOUT_MS);
        TopicRestorePlan done = require(topics.restore(command));
        return deleted.logsKept() ? verify(done, checked) : result(done, checked, checked.missing(), List.of());
    }

    private Optional<TopicId> publicId(TopicRegistration topic) {
        return Optional.of(cluster.image().publicId(topic.id()));
    }

    private Checked check(SoftDeletedTopic deleted, Optional<String> newName) {
        TopicRegistration topic = deleted.topic();
        Map<Integer, List<KeptLog>> logs = deleted.logsKept() ? await(keptLogs.check(topic.id())) : Map.of();
        TopicRestorePlan plan =
                require(dryRunTopics.restore(new RestoreTopic(topic.name(), publicId(topic), newName, logs, true)));
        UndrainedTransactions open = UndrainedTransactions.find(cluster.image(), keptLogs, topic, plan);
        List<String> missing = concat(open.missing(), missingRemotely(plan.topic()));
        KeptRecordCounts counts = await(keptLogs.count(deleted.logsKept() ? List.of(topic.id()) : List.of()));
        return new Checked(logs, plan, counts, open.producers(), missing);
    }

    /** Records that cannot be checked count as missing. */
    private List<String> missingRemotely(TopicRegistration topic) {
        ClusterImage image = cluster.image();
        if (topic.partitions().stream()
                .allMatch(partition ->
                        image.remoteLogRange(topic.id(), partition.partition()).isEmpty())) {
            return List.of();
        }
        return await(remote.missingRecords(topic)
                .otherwise(failure -> List.of(
                        "Failed to check the remote objects: " + EmbeddedMessage.asClause(failure.getMessage()))));
    }

    private static OperationError incompleteError(List<String> missing) {
        return new OperationError(
                OperationError.Reason.ILLEGAL_STATE,
                "The topic was not restored, because some of its records may be missing. "
                        + String.join("; ", missing.subList(0, Math.min(MAX_NAMED, missing.size())))
                        + (missing.size() > MAX_NAMED ? "; and " + (missing.size() - MAX_NAMED) + " more" : "")
                        + ". To restore the records that were found, pass --allow-missing (allow_missing=true).");
    }

    /** Compares the logs that the leaders have opened with the plan. */
    private Result verify(TopicRestorePlan plan, Checked checked) {
        Map<Integer, KeptLog> led = new HashMap<>();
        await(keptLogs.opened(plan.topic().id()))
                .forEach((node, logs) -> logs.stream()
                        .filter(log -> plan.topic()
                                .partition(log.partition().partition())
                                .filter(partition -> partition.leader() == node)
                                .isPresent())
                        .forEach(log -> led.put(log.partition().partition(), log)));
        List<String> missing = new ArrayList<>(checked.missing());
        List<String> unconfirmed = new ArrayList<>();
        for (TopicRestorePlan.Offsets planned : plan.offsets()) {
            String partition = plan.topic().name() + "-" + planned.partition();
            KeptLog log = led.get(planned.partition());
            if (log == null) {
                unconfirmed.add(partition);
            } else if (!log.intact() || log.endOffset() < planned.endOffset()) {
                missing.add(partition
                        + ": its leader found records missing when it opened the log, which ends at offset "
                        + log.endOffset());
            }
        }
        List<String> all = new ArrayList<>();
        if (!unconfirmed.isEmpty()) {
            all.add("The leaders of " + Amounts.count(unconfirmed.size(), "partition") + ", such as "
                    + unconfirmed.get(0)
                    + ", have not yet confirmed their logs. Check them with 'millrace topic describe'.");
        }
        return result(plan, checked, missing, all);
    }

    private static Result result(TopicRestorePlan plan, Checked checked, List<String> missing, List<String> warnings) {
        return new Result(
                plan, checked.counts().of(plan), concat(plan.missing(), missing), concat(warnings, plan.warnings()));
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
