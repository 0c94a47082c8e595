package io.millrace.model.write;

import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;

/** A transactional producer and the records of its open transaction. Owned by the thread of its sequence. */
public final class TransactionSession {
    /** A kind of client. */
    interface Producer {
        void begin();

        /** Writes a batch, and adds it to the model. */
        List<Message> write(int partition, Random random) throws Exception;

        void end(boolean commit);

        /** Continues with a new epoch if the coordinator has fenced this producer, and returns whether it had. */
        boolean restartIfFenced();
    }

    private final Life life;
    private final String id;
    private final Producer producer;
    private final List<Message> open = new ArrayList<>();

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

    /** Returns the partitions in which the open transaction has records. */
    public List<Integer> partitions() {
        return open.stream().map(Message::partition).distinct().toList();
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

    /** The deletion of the topic must have aborted the open transaction. */
    public void onDeleted() {
        if (open.isEmpty()) {
            return;
        }
        life.retry("a deletion aborts the open transactions", () -> {
            TransactionState state = describe().state();
            Life.expect(state == TransactionState.COMPLETE_ABORT, state);
        });
        if (!producer.restartIfFenced()) {
            producer.end(false);
        }
        complete(open, Status.ABORTED);
        open.clear();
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
