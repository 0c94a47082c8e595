package io.millrace.model.write;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import java.util.Random;

/** Runs one transaction of a {@link Pipeline}, or restores the topic that was deleted during its last one. */
public final class ReadProcessWrite implements Action {
    @Override
    public void run(Life life, Random random) throws Exception {
        life.state("pipeline", () -> new Pipeline(life)).step(random);
    }
}
