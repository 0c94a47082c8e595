package io.millrace.fault.churn;

import io.millrace.fault.Pace;
import io.millrace.fault.churn.ChurnTotals.Event;
import io.millrace.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeReplicaLogDirsResult.ReplicaLogDirInfo;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/** The admin requests of a {@link ChurnLoad}, each entered in the history. Thread-safe, with one thread for each kind of request. */
final class ChurnOperations {
    private static final Duration PATIENCE = Duration.ofMillis(Pace.CLIENT_PATIENCE_MS);
    private static final int KEPT_RECORDS_MAX = 30;

    private final Admin admin;
    private final ChurnTarget target;
    private final ChurnHistory history;
    private final ChurnTotals totals;

    ChurnOperations(Admin admin, ChurnTarget target, ChurnHistory history, ChurnTotals totals) {
        this.admin = admin;
        this.target = target;
        this.history = history;
        this.totals = totals;
    }

    /** Retries until the outcome is known. */
    Incarnation create(ChurnTopic topic) {
        Attempt creation = Attempt.begunAt(target.time());
        Uuid id = Await.until(
                topic.topic() + " is created",
                PATIENCE,
                () -> tryCreate(topic),
                created -> history.find(created).isEmpty());
        creation.acknowledge(target.time());
        Incarnation created = new Incarnation(topic, id, creation);
        history.add(created);
        return created;
    }

    /** A topic that exists was created by an earlier request whose response was lost. */
    private Uuid tryCreate(ChurnTopic topic) throws ExecutionException, InterruptedException {
        Object outcome =
                Await.completed(admin.createTopics(List.of(topic.definition(target.replicas(), target.round())))
                        .topicId(topic.topic()));
        if (outcome instanceof Uuid id) {
            return id;
        }
        if (!(outcome instanceof TopicExistsException)) {
            throw new ExecutionException((Throwable) outcome);
        }
        return Objects.requireNonNull(admin.describeTopics(List.of(topic.topic()))
                        .allTopicNames()
                        .get()
                        .get(topic.topic()))
                .topicId();
    }

    /** Retries until the outcome is known. Deletes by ID, so that a delayed request cannot hit the next incarnation. */
    void delete(Incarnation incarnation) {
        incarnation.deletion().begin(target.time());
        Await.until(
                incarnation.topic().topic() + " is deleted",
                PATIENCE,
                () -> Optional.ofNullable(
                        Await.completed(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(incarnation.id())))
                                .all())),
                error -> error.isEmpty() || error.get() instanceof UnknownTopicIdException);
        incarnation.deletion().acknowledge(target.time());
    }

    /** Deletes all records of some of the partitions, and all but the last few of the others. */
    void deleteRecords(List<PartitionLedger> ledgers, RandomGenerator random) throws InterruptedException {
        Map<TopicPartition, RecordsToDelete> request = new HashMap<>();
        Map<TopicPartition, Attempt> attempts = new HashMap<>();
        for (PartitionLedger ledger : ledgers) {
            long offset = ledger.knownEndOffset() - (random.nextInt(4) == 0 ? 0 : random.nextInt(KEPT_RECORDS_MAX));
            if (offset > 0 && request.putIfAbsent(ledger.partition(), RecordsToDelete.beforeOffset(offset)) == null) {
                Attempt attempt = Attempt.begunAt(target.time());
                attempts.put(ledger.partition(), attempt);
                ledger.addDeletion(offset, attempt);
            }
        }
        for (var response : admin.deleteRecords(request).lowWatermarks().entrySet()) {
            if (Await.completed(response.getValue()) instanceof Throwable) {
                totals.count(Event.FAILED_OPERATIONS);
            } else {
                Objects.requireNonNull(attempts.get(response.getKey())).acknowledge(target.time());
                totals.count(Event.RECORD_DELETIONS);
            }
        }
    }

    /** Moves a broker's replica to another of its log directories, and waits for the move to end. */
    void move(TopicPartition partition, int broker) throws ExecutionException, InterruptedException {
        TopicPartitionReplica replica = new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
        String from = describe(replica).getCurrentReplicaLogDir();
        String to = target.brokers().get(broker - 1).stream()
                .map(Path::toString)
                .filter(logDir -> !logDir.equals(from))
                .findFirst()
                .orElseThrow();
        admin.alterReplicaLogDirs(Map.of(replica, to)).all().get();
        ReplicaLogDirInfo ended = Await.until(
                "the move of " + replica + " ends",
                PATIENCE,
                () -> describe(replica),
                now -> now.getFutureReplicaLogDir() == null);
        totals.count(to.equals(ended.getCurrentReplicaLogDir()) ? Event.DIRECTORY_MOVES : Event.FAILED_OPERATIONS);
    }

    private ReplicaLogDirInfo describe(TopicPartitionReplica replica) throws ExecutionException, InterruptedException {
        return Objects.requireNonNull(
                admin.describeReplicaLogDirs(List.of(replica)).all().get().get(replica));
    }
}
