package io.millrace.cli.records.consume;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.Test;

class RecordPollsTest {
    @Test
    void explainsHowToReadRecordsThatExhaustTheHeap() {
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.schedulePollTask(() -> {
                throw new OutOfMemoryError("Java heap space");
            });

            assertThatThrownBy(() -> RecordPolls.poll(consumer))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("max.poll.records=1");
        }
    }
}
