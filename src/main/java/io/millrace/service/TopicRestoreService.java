package io.millrace.service;

import static io.millrace.service.Steps.ifDone;

import io.millrace.common.KeptLog;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.logdir.KeptRecordCounts;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Restores a deleted topic: checks its records, commits the restore and verifies the result. Immutable. */
public record TopicRestoreService(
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
    public record Result(TopicRestorePlan plan, RecordAmount records, List<String> missing, List<String> warnings) {}

    public Future<Outcome<Result>> restore(Permissions caller, Restore restore) {
        Optional<OperationError> denial =
                caller.denial(Operation.ALTER, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
        if (denial.isPresent()) {
            return Steps.rejected(denial.get());
        }
        return SoftDeleteDecisions.find(cluster.image(), restore.topic(), restore.id())
                .fold(
                        found -> check(found.get(0), restore.newName())
                                .compose(RequestScope.carry(ifDone(checked -> restore(found.get(0), restore, checked))))
                                .compose(ifDone(result ->
                                        withProducers(restore.topic(), result).map(Outcome::done))),
                        Steps::rejected);
    }

    private Future<Outcome<Result>> restore(SoftDeletedTopic deleted, Restore restore, Checked checked) {
        if (restore.dryRun()) {
            return Future.succeededFuture(Outcome.done(result(checked.plan(), checked, checked.missing(), List.of())));
        }
        List<String> missing = concat(checked.plan().missing(), checked.missing());
        if (!missing.isEmpty() && !restore.allowMissing()) {
            return Steps.rejected(incompleteError(missing));
        }
        TopicRegistration topic = deleted.topic();
        RestoreTopic command = new RestoreTopic(
                topic.name(), publicId(topic), restore.newName(), checked.logs(), restore.allowMissing());
        // A transaction that is still ongoing must not commit without the records that the restore aborts.
        return drain.abortOngoing(List.of(topic.name()), checked.undrained(), ABORT_TIMEOUT_MS)
                .compose(RequestScope.carry(aborted -> topics.restore(command)))
                .compose(ifDone(done -> deleted.logsKept()
                        ? verify(done, checked).map(Outcome::done)
                        : Future.succeededFuture(Outcome.done(result(done, checked, checked.missing(), List.of())))));
    }

    /** Under another name, no producer is affected. */
    private Future<Result> withProducers(String deletedName, Result result) {
        return result.plan().topic().name().equals(deletedName)
                ? producers
                        .warning(deletedName)
                        .map(warning -> new Result(
                                result.plan(),
                                result.records(),
                                result.missing(),
                                concat(result.warnings(), warning.stream().toList())))
                : Future.succeededFuture(result);
    }

    private Optional<TopicId> publicId(TopicRegistration topic) {
        return Optional.of(cluster.image().publicId(topic.id()));
    }

    private Future<Outcome<Checked>> check(SoftDeletedTopic deleted, Optional<String> newName) {
        TopicRegistration topic = deleted.topic();
        Future<Map<Integer, List<KeptLog>>> reports =
                deleted.logsKept() ? keptLogs.check(topic.id()) : Future.succeededFuture(Map.of());
        return reports.compose(logs -> dryRunTopics
                .restore(new RestoreTopic(topic.name(), publicId(topic), newName, logs, true))
                .compose(ifDone(plan -> UndrainedTransactions.find(cluster.image(), keptLogs, topic, plan)
                        .compose(open -> missingRemotely(plan.topic())
                                .compose(remotely -> keptLogs.count(
                                                deleted.logsKept() ? List.of(topic.id()) : List.of())
                                        .map(counts -> Outcome.done(new Checked(
                                                logs,
                                                plan,
                                                counts,
                                                open.producers(),
                                                concat(open.missing(), remotely)))))))));
    }

    /** Records that cannot be checked count as missing. */
    private Future<List<String>> missingRemotely(TopicRegistration topic) {
        ClusterImage image = cluster.image();
        if (topic.partitions().stream()
                .allMatch(partition ->
                        image.remoteLogRange(topic.id(), partition.partition()).isEmpty())) {
            return Future.succeededFuture(List.of());
        }
        return remote.missingRecords(topic)
                .otherwise(failure -> List.of(
                        "Failed to check the remote objects: " + EmbeddedMessage.asClause(failure.getMessage())));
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
    private Future<Result> verify(TopicRestorePlan plan, Checked checked) {
        return keptLogs.opened(plan.topic().id()).map(opened -> {
            Map<Integer, KeptLog> led = new HashMap<>();
            opened.forEach((node, logs) -> logs.stream()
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
        });
    }

    private static Result result(TopicRestorePlan plan, Checked checked, List<String> missing, List<String> warnings) {
        return new Result(
                plan, checked.counts().of(plan), concat(plan.missing(), missing), concat(warnings, plan.warnings()));
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
