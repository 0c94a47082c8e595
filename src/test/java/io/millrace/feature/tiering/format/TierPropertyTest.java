package io.millrace.feature.tiering.format;

import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/** Random lives of a tiered partition: every committed record is somewhere, and the newest list in the store names nothing that is gone. */
@Tag("slow")
class TierPropertyTest {
    private static final int LIVES = 200;
    private static final int STEPS = 600;

    @SeededTest(rounds = 1, longRounds = 5)
    void keepsEveryRecordSomewhere(int repetition) {
        Random random = Seeds.random("TierPropertyTest", repetition);
        for (int life = 0; life < LIVES; life++) {
            TierWorld world = new TierWorld(new Random(random.nextLong()));
            for (int step = 0; step < STEPS; step++) {
                world.step();
            }
        }
    }
}
