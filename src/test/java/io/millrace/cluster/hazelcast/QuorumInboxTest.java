package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumInboxTest {
    private static final int MOST = 100;
    private static final int PATIENCE = 10;

    private final MetadataLogWatchdog watch = new MetadataLogWatchdog(PATIENCE);
    private final Deque<Runnable> journalThread = new ArrayDeque<>();
    private final QuorumInbox inbox = new QuorumInbox(MOST, watch, journalThread::add);
    private final List<Integer> answered = new ArrayList<>();
    private int sent;

    private void arrive(int messages) {
        for (int count = 0; count < messages; count++) {
            int number = sent++;
            inbox.add(() -> answered.add(number));
        }
    }

    @Test
    void aBacklogThatIsWorkedOffSlowlyIsNoHangingDisk() {
        for (int look = 0; look < 5 * PATIENCE; look++) {
            arrive(5);
            journalThread.remove().run(); // No tick has its turn in all this time.

            assertThat(watch.checkStalled()).as("look %d", look).isFalse();
        }
    }

    @Test
    void aBacklogThatStandsStillIsOneEvenWhenNothingMoreFitsIn() {
        arrive(MOST);
        boolean found = false;
        for (int look = 0; look <= PATIENCE; look++) {
            arrive(1);
            found = watch.checkStalled();
        }

        assertThat(found).isTrue();
    }

    @Test
    void dropsWhatIsBeyondItsBoundAndTakesMoreWhenThereIsRoom() {
        arrive(MOST + 1);
        journalThread.remove().run();
        arrive(2);
        journalThread.forEach(Runnable::run);

        assertThat(answered).hasSize(MOST + 1).isSorted().endsWith(MOST - 1, MOST + 1);
    }
}
