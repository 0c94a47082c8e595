package io.millrace.http.deleted;

import io.millrace.common.KeptLog;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.transaction.restore.RestoredTransactions;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.RestoreTopic;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.runtime.RequestScope;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.logdir.KeptLogReports;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Restores a deleted topic: checks its records, commits the restore, ends its open transactions and verifies the result. Immutable. */
record TopicRestorer(
        ClusterView cluster,
        TopicService topics,
        TopicService dryRunTopics,
        KeptLogReports keptLogs,
        RestoredTransactions transactions,
        RemoteRecordsCheck remote) {
    private static final int MAX_NAMED = 3;

    /** The state of a topic's records before its restore. */
    private record Checked(Map<Integer, List<KeptLog>> logs, TopicRestorePlan plan, List<String> missingRemotely) {}

    Future<RestoredTopic> restore(
            SoftDeletedTopic deleted, Optional<String> newName, boolean allowMissing, boolean dryRun) {
        TopicRegistration topic = deleted.topic();
        return check(deleted, newName).compose(RequestScope.carry(checked -> {
            List<String> remotely = checked.missingRemotely();
            if (dryRun) {
                return Future.succeededFuture(
                        restored(checked.plan(), true, remotely, describeTransactions(checked.plan())));
            }
            if (!allowMissing) {
                requireComplete(concat(checked.plan().missing(), remotely));
            }
            return topics.restore(new RestoreTopic(
                            topic.name(), Optional.of(topic.id()), newName, checked.logs(), allowMissing))
                    .map(Problems::valueOf)
                    .compose(done -> deleted.logsKept()
                            ? transactions.end(done).compose(ended -> verify(done, remotely, ended))
                            : Future.succeededFuture(restored(done, false, remotely, List.of())));
        }));
    }

    private Future<Checked> check(SoftDeletedTopic deleted, Optional<String> newName) {
        TopicRegistration topic = deleted.topic();
        Future<Map<Integer, List<KeptLog>>> reports =
                deleted.logsKept() ? keptLogs.check(topic.id()) : Future.succeededFuture(Map.of());
        return reports.compose(logs -> dryRunTopics
                .restore(new RestoreTopic(topic.name(), Optional.of(topic.id()), newName, logs, true))
                .map(Problems::valueOf)
                .compose(plan -> missingRemotely(plan.topic()).map(remotely -> new Checked(logs, plan, remotely))));
    }

    private static List<String> describeTransactions(TopicRestorePlan plan) {
        return plan.withOpenTransactions().stream()
                .map(
                        log -> plan.topic().name() + "-" + log.partition().partition()
                                + ": the transaction from offset " + log.openTransactionOffset()
                                + " was open at the deletion. It will be aborted, unless it is ongoing or known to have committed.")
                .toList();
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

    private static void requireComplete(List<String> missing) {
        if (!missing.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "The topic was not restored, because some of its records may be missing. "
                            + String.join("; ", missing.subList(0, Math.min(MAX_NAMED, missing.size())))
                            + (missing.size() > MAX_NAMED ? "; and " + (missing.size() - MAX_NAMED) + " more" : "")
                            + ". To restore the records that were found, pass --allow-missing (allow_missing=true).");
        }
    }

    /** Compares the logs that the leaders have opened with the plan. */
    private Future<RestoredTopic> verify(TopicRestorePlan plan, List<String> missingRemotely, List<String> warnings) {
        return keptLogs.opened(plan.topic().id()).map(opened -> {
            Map<Integer, KeptLog> led = new HashMap<>();
            opened.forEach((node, logs) -> logs.stream()
                    .filter(log -> plan.topic()
                            .partition(log.partition().partition())
                            .filter(partition -> partition.leader() == node)
                            .isPresent())
                    .forEach(log -> led.put(log.partition().partition(), log)));
            List<String> missing = new ArrayList<>(missingRemotely);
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
            List<String> all = new ArrayList<>(warnings);
            if (!unconfirmed.isEmpty()) {
                all.add("The leaders of " + Amounts.count(unconfirmed.size(), "partition") + ", such as "
                        + unconfirmed.get(0)
                        + ", have not yet confirmed their logs. Check them with 'millrace topic describe'.");
            }
            return restored(plan, false, missing, all);
        });
    }

    private static RestoredTopic restored(
            TopicRestorePlan plan, boolean dryRun, List<String> missing, List<String> warnings) {
        TopicRegistration topic = plan.topic();
        return new RestoredTopic(
                topic.name(),
                topic.id().toString(),
                topic.partitions().size(),
                plan.records(),
                plan.offsets(),
                dryRun,
                concat(plan.missing(), missing),
                concat(warnings, plan.warnings()));
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
