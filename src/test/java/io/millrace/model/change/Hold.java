package io.millrace.model.change;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Sets a retention hold, commits an offset of its group, or removes the hold. Retention usually has something to wait for. */
public final class Hold implements Action {
    private static final String GROUPS = "retention.hold.groups";

    @Override
    public void run(Life life, Random random) {
        if (!life.model().isHeld()) {
            // A new group each time, which has finished nothing.
            life.configure(Map.of(GROUPS, life.topic() + "-hold" + life.nextNumber()));
            if (random.nextInt(4) > 0) {
                new Retain().run(life, random);
            }
        } else if (random.nextInt(6) == 0) {
            life.configure(Map.of(GROUPS, ""));
        } else {
            int partition = life.anyPartition(random);
            long offset = life.offsets().any(partition, random);
            life.log(partition + "@" + offset);
            life.model().partition(partition).releaseBelow(offset);
            life.retry(
                    "an offset is committed",
                    () -> life.admin()
                            .alterConsumerGroupOffsets(
                                    life.model().holdingGroup(),
                                    Map.of(life.partition(partition), new OffsetAndMetadata(offset)))
                            .all()
                            .get());
        }
    }
}
