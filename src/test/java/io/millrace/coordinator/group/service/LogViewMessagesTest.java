package io.millrace.coordinator.group.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.monitor.LogView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogViewMessagesTest {
    private static <T> T backAndForth(PeerCodec<T> codec, T message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        codec.write(new DataOutputStream(bytes), message);
        return codec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    }

    @Test
    void carriesQuestionsAndAnswers() throws IOException {
        var places = List.of(
                new LogViewMessages.PartitionOffset(new TopicPartition("orders", 3), 17),
                new LogViewMessages.PartitionOffset(new TopicPartition("payments", 0), LogViewMessages.NO_OFFSET));
        List<Optional<LogView>> views = List.of(
                Optional.empty(),
                Optional.of(new LogView(1, 2, 3, Optional.empty())),
                Optional.of(new LogView(
                        1, 2, 3, Optional.of(new LogView.FirstUnconsumed(4, Optional.of(5L), Optional.empty())))),
                Optional.of(new LogView(
                        1, 2, 3, Optional.of(new LogView.FirstUnconsumed(4, Optional.empty(), Optional.of(-6L))))));

        assertThat(backAndForth(LogViewMessages.KIND.requestCodec(), places)).isEqualTo(places);
        assertThat(backAndForth(LogViewMessages.KIND.responseCodec(), views)).isEqualTo(views);
    }

    @Test
    void refusesACountThatCannotBe() {
        byte[] bytes = {-1, -1, -1, -1};

        assertThatThrownBy(() ->
                        LogViewMessages.KIND.requestCodec().read(new DataInputStream(new ByteArrayInputStream(bytes))))
                .isInstanceOf(IOException.class);
    }
}
