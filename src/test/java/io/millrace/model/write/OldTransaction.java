package io.millrace.model.write;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import java.util.Random;

/** Like {@link Transaction}, with a client from before Kafka 4. */
public final class OldTransaction implements Action {
    @Override
    public void run(Life life, Random random) throws Exception {
        String id = life.topic() + "-txn-old" + random.nextInt(4) / 3;
        life.state(id, () -> new TransactionSession(life, id, new OldProducer(life, id, Writer.idempotent(life))))
                .step(random);
    }
}
