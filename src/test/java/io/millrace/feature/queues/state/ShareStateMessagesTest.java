package io.millrace.feature.queues.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.ShareTotals;
import io.millrace.feature.queues.coordinator.StoredRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShareStateMessagesTest {
    private static final ShareKey KEY = new ShareKey("workers", new TopicId(7, 1), 0);
    private static final List<StoredRun> DELAYED = List.of(new StoredRun(3, 4, RecordState.AVAILABLE, 1, 9_000));
    private static final List<StoredRun> AVAILABLE = List.of(new StoredRun(3, 4, RecordState.AVAILABLE, 1));
    private static final ShareCommand WRITE =
            new ShareCommand.Write(KEY, 1, 2, 3, 0, DELAYED, Optional.of(new ShareTotals(2, 1)));
    private static final ShareState STATE = new ShareState(1, 2, 3, 0, DELAYED, new ShareTotals(2, 1), 70, 2);

    /** With one run. */
    private static final int EXTENSION_BYTES = 1 + 3 * Long.BYTES;

    private static <T> T transfer(PeerCodec<T> codec, T message, int omittedBytes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        codec.write(new DataOutputStream(bytes), message);
        return codec.read(
                new DataInputStream(new ByteArrayInputStream(bytes.toByteArray(), 0, bytes.size() - omittedBytes)));
    }

    @Test
    void transfersDelaysAndTotals() throws IOException {
        ShareCommand read = new ShareCommand.ReadDelays(KEY, 70);

        assertThat(transfer(ShareStateMessages.COMMAND.requestCodec(), WRITE, 0))
                .isEqualTo(WRITE);
        assertThat(transfer(ShareStateMessages.COMMAND.requestCodec(), read, 0)).isEqualTo(read);
        assertThat(transfer(ShareStateMessages.COMMAND.responseCodec(), STATE, 0))
                .isEqualTo(STATE);
    }

    @Test
    void readsTheMessagesOfAnEarlierVersion() throws IOException {
        assertThat(transfer(ShareStateMessages.COMMAND.requestCodec(), WRITE, EXTENSION_BYTES))
                .isEqualTo(new ShareCommand.Write(KEY, 1, 2, 3, 0, AVAILABLE));
        assertThat(transfer(ShareStateMessages.COMMAND.responseCodec(), STATE, EXTENSION_BYTES + 2 * Long.BYTES))
                .isEqualTo(new ShareState(1, 2, 3, 0, AVAILABLE));
    }
}
