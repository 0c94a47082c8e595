package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetadataLogWatchdogTest {
    private static final int PATIENCE = 10;

    private final MetadataLogWatchdog watch = new MetadataLogWatchdog(PATIENCE);

    private boolean look(int times, boolean turns, boolean messages) {
        boolean found = false;
        for (int look = 0; look < times; look++) {
            if (turns) {
                watch.recordProgress();
            }
            if (messages) {
                watch.recordPeerMessage();
            }
            found = watch.checkStalled();
        }
        return found;
    }

    @Test
    void findsTheNodeThatStandsStillWhileOthersGoOn() {
        look(5, true, true);

        assertThat(look(PATIENCE - 1, false, true)).isFalse();
        assertThat(look(1, false, true)).isTrue();
    }

    @Test
    void forgivesADiskThatAnswersAtLast() {
        look(PATIENCE - 1, false, true);
        look(1, true, true);

        assertThat(look(PATIENCE - 1, false, true)).isFalse();
    }

    @Test
    void staysWhereNobodyIsHeardOf() {
        look(5, true, true);

        assertThat(look(3 * PATIENCE, false, false)).isFalse();
    }
}
