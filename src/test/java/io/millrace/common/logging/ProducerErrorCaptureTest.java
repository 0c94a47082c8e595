package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class ProducerErrorCaptureTest {
    private final Logger speaker = LoggerFactory.getLogger(ProducerErrorCapture.LOGGER_NAME);

    @Test
    void hearsTheLastRefusalWhereWarningsAreNotLogged() {
        assertThat(speaker.isWarnEnabled()).isFalse();
        try (ProducerErrorCapture refusals = ProducerErrorCapture.listen()) {
            assertThat(refusals.last()).isEmpty();

            refuse("NOT_ENOUGH_REPLICAS");
            refuse("KAFKA_STORAGE_ERROR. Error Message: No space is left");

            assertThat(refusals.last()).contains("KAFKA_STORAGE_ERROR");
        }
        assertThat(speaker.isWarnEnabled()).isFalse();
    }

    private void refuse(String error) {
        assertThat(speaker.isWarnEnabled()).isTrue(); // The library asks before it makes the sentence.
        speaker.warn(
                "[Producer clientId=producer-1] Got error produce response with correlation id 5 on topic-partition t-0,"
                        + " retrying (2147483646 attempts left). Error: " + error);
    }
}
