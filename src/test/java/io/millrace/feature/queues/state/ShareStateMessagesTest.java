package io.millrace.feature.queues.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredLock;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShareStateMessagesTest {
    private static final ShareKey KEY = new ShareKey("workers", new TopicId(7, 1), 0);
    private static final List<StoredRun> DELAYED = List.of(new StoredRun(3, 4, RecordState.AVAILABLE, 1, 9_000));
    private static final ShareCommand WRITE =
            new ShareCommand.Write(KEY, 1, 2, 3, 0, DELAYED, Optional.of(new ShareTotals(2, 1)));
    private static final ShareState STATE = new ShareState(1, 2, 3, 0, DELAYED, new ShareTotals(2, 1), 70, 2);

    @Test
    void transfersDelaysAndTotals() throws IOException {
        var kind = ShareStateMessages.COMMAND;

        assertThat(kind.decodeRequest(kind.encodeRequest(WRITE))).isEqualTo(WRITE);
        assertThat(kind.decodeResponse(kind.encodeResponse(Outcome.done(STATE))))
                .isEqualTo(Outcome.done(STATE));
    }

    @Test
    void transfersLocks() throws IOException {
        var kind = ShareStateMessages.COMMAND;
        StoredLock lock = new StoredLock("http-receiver-1/2", 9_000, 30_000, true);
        List<StoredRun> runs =
                List.of(DELAYED.getFirst(), new StoredRun(5, 5, RecordState.AVAILABLE, 2, 0, Optional.of(lock)));
        ShareCommand write = new ShareCommand.Write(KEY, 1, 2, 3, 0, runs);
        Outcome<ShareState> state = Outcome.done(new ShareState(1, 2, 3, 0, runs));

        assertThat(kind.decodeRequest(kind.encodeRequest(write))).isEqualTo(write);
        assertThat(kind.decodeResponse(kind.encodeResponse(state))).isEqualTo(state);
    }
}
