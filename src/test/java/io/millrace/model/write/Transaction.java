package io.millrace.model.write;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Continues or ends the transaction of one of two producers. It can stay open through any number of other steps. */
public final class Transaction implements Action.Interruptible {
    static final int TIMEOUT_MS = 900_000;

    @Override
    public void run(Life life, Random random) throws Exception {
        String id = life.topic() + "-txn" + random.nextInt(4) / 3;
        life.state(id, () -> {
                    Writer writer =
                            new Writer(life, Map.of("transactional.id", id, "transaction.timeout.ms", TIMEOUT_MS));
                    writer.producer().initTransactions();
                    return new TransactionSession(life, id, new StockProducer(writer));
                })
                .step(random);
    }

    private record StockProducer(Writer writer) implements TransactionSession.Producer {
        @Override
        public void begin() {
            writer.producer().beginTransaction();
        }

        @Override
        public List<Message> write(int partition, Random random) throws Exception {
            return writer.write(writer.batch(partition, random), PartitionModel.Status.OPEN);
        }

        @Override
        public void end(boolean commit) {
            if (commit) {
                writer.producer().commitTransaction();
            } else {
                writer.producer().abortTransaction();
            }
        }

        @Override
        public boolean restartIfFenced() {
            return false;
        }
    }
}
