package io.millrace.feature.queues.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any producer can write to a DLQ, so its headers can hold anything. */
class DeadLetterHeadersTest {
    @Test
    void readsTheLongestOffsetAndTextThatIsNotAscii() {
        DeadLetterHeaders.Parsed parsed = withOffset("999999999999999999").orElseThrow();

        assertThat(parsed.offset()).isEqualTo(999_999_999_999_999_999L);
        assertThat(parsed.error()).isEqualTo("Tromsø");
        assertThat(parsed.member()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "+1", " 1", "1.0", "٣", "9999999999999999999"})
    void ignoresARecordWhoseOffsetIsNotANumber(String offset) {
        assertThat(withOffset(offset)).isEmpty();
    }

    private static Optional<DeadLetterHeaders.Parsed> withOffset(String offset) {
        return DeadLetterHeaders.read(List.of(
                header("__dlq.errors.topic", "orders"),
                header("__dlq.errors.partition", "0"),
                header("__dlq.errors.offset", offset),
                header("dlq.error", "Tromsø"),
                new RecordHeader("dlq.member", null)));
    }

    private static RecordHeader header(String key, String value) {
        return new RecordHeader(key, StandardCharsets.UTF_8.encode(value));
    }
}
