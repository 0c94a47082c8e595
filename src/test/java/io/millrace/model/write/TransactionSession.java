package io.millrace.model.write;

import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel.Status;
import io.millrace.model.state.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;

/** A transactional producer and the records of its open transaction. Owned by the thread of its sequence. */
public final class TransactionSession {
    /** A kind of client. */
    interface Producer {
        void begin();

        /** Adds a partition to the transaction without writing to it, if the protocol has such a request. */
        void addPartition(int partition);

        /** Writes a batch, and adds it to the model. */
        List<Message> write(int partition, Random random) throws Exception;

        void end(boolean commit);

        /** Continues with a new epoch if the coordinator has fenced this producer, and returns whether it had. */
        boolean restartIfFenced();

        /** Returns whether each transaction has its own epoch, by which a restore can find its outcome. */
        boolean hasEpochPerTransaction();
    }

    private final Life life;
    private final String id;
    private final Producer producer;
    private final List<Message> open = new ArrayList<>();
    private final List<Message> endedWhileDeleted = new ArrayList<>();
    private Status outcomeWhileDeleted = Status.ABORTED;

    TransactionSession(Life life, String id, Producer producer) {
        this.life = life;
        this.id = id;
        this.producer = producer;
    }

    /** Begins, continues or ends the transaction. */
    void step(Random random) throws Exception {
        boolean begins = open.isEmpty();
        life.log(id);
        if (begins || random.nextBoolean()) {
            write(life.anyPartition(random), random);
        }
        if (random.nextInt(4) < (begins ? 1 : 3)) {
            end(random.nextBoolean());
        }
    }

    private void write(int partition, Random random) throws Exception {
        if (open.isEmpty()) {
            producer.begin();
        }
        open.addAll(producer.write(partition, random));
    }

    /** Begins the next transaction, and may end it, during a restore, which may fence the producer. */
    public void resume(int partition, Random random) throws Exception {
        try {
            write(partition, random);
            if (random.nextBoolean()) {
                end(random.nextInt(4) > 0);
            }
        } catch (Violation failed) {
            if (!producer.restartIfFenced()) {
                throw failed;
            }
            life.log(id + " is fenced");
        }
    }

    public void addPartition(int partition) {
        producer.addPartition(partition);
    }

    /** Returns the partitions in which the open transaction has records. */
    public List<Integer> partitions() {
        return open.stream().map(Message::partition).distinct().toList();
    }

    public boolean hasEpochPerTransaction() {
        return producer.hasEpochPerTransaction();
    }

    private void end(boolean commit) {
        Map<Integer, Long> ends = new HashMap<>();
        partitions().forEach(partition -> ends.put(partition, life.offsets().end(partition)));
        producer.end(commit);
        complete(open, commit ? Status.COMMITTED : Status.ABORTED);
        open.clear();
        ends.forEach((partition, end) -> life.retry(
                "markers are written", () -> Life.expect(life.offsets().end(partition) > end, partition)));
    }

    /** Ends the transaction without a marker in the topic. */
    public void endWhileDeleted(boolean commit) {
        life.log(id + (commit ? " commits" : " aborts"));
        producer.end(commit);
        life.retry("a transaction ends without its topic", () -> {
            TransactionState state = describe().state();
            Life.expect(
                    Set.of(TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT)
                            .contains(state),
                    state);
        });
        outcomeWhileDeleted = commit ? Status.COMMITTED : Status.ABORTED;
        endedWhileDeleted.addAll(open);
        open.clear();
    }

    /** Waits for the markers of a restore, and completes their records in the model. */
    public void onRestored() {
        if (producer.restartIfFenced()) {
            life.log(id + " is fenced");
            awaitMarkers(open, Status.ABORTED);
            open.clear();
        }
        awaitMarkers(endedWhileDeleted, outcomeWhileDeleted);
        endedWhileDeleted.clear();
    }

    private void awaitMarkers(List<Message> records, Status outcome) {
        records.stream().collect(Collectors.groupingBy(Message::partition)).forEach((partition, messages) -> {
            life.retry("a restore ends the transactions that ended without their topic", () -> {
                var wanted = life.partition(partition);
                for (ProducerState state : life.admin()
                        .describeProducers(List.of(wanted))
                        .partitionResult(wanted)
                        .get()
                        .activeProducers()) {
                    Life.expect(
                            state.currentTransactionStartOffset().orElse(-1)
                                    != messages.get(0).offset(),
                            state);
                }
            });
            complete(messages, outcome);
        });
    }

    private TransactionDescription describe() {
        return life.get(
                "a transaction is described",
                () -> life.admin()
                        .describeTransactions(List.of(id))
                        .description(id)
                        .get());
    }

    private void complete(List<Message> messages, Status status) {
        life.log(status);
        messages.forEach(message -> life.model().partition(message.partition()).complete(message.offset(), status));
    }
}
