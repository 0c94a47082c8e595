package io.millrace.feature.queues.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any producer can write to a DLQ, so its headers can hold anything. */
class DeadLetterHeadersTest {
    private static final String TOPIC_ID = new TopicId(1, 2).toString();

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

    @Test
    void takesNoValueFromAnEarlierRecord() {
        Random random = Seeds.random("consecutive DLQ headers", 0);
        List<String> names = List.of(
                "own",
                DeadLetterHeaders.TOPIC,
                DeadLetterHeaders.PARTITION,
                DeadLetterHeaders.OFFSET,
                DeadLetterHeaders.GROUP,
                DeadLetterHeaders.DELIVERIES,
                DeadLetterHeaders.MESSAGE,
                DeadLetterHeaders.REASON,
                DeadLetterHeaders.ERROR,
                DeadLetterHeaders.MEMBER,
                DeadLetterHeaders.TIMESTAMP,
                DeadLetterHeaders.REDRIVES,
                DeadLetterHeaders.TOPIC_ID);
        List<String> values = List.of("1", "1", "2", "x", TOPIC_ID);
        DeadLetterHeaderParser parser = new DeadLetterHeaderParser(id -> Optional.empty());
        int parsed = 0;

        for (int round = 0; round < 2_000; round++) {
            List<RecordHeader> headers = names.stream()
                    .filter(name -> random.nextInt(5) > 0)
                    .map(name -> header(name, values.get(random.nextInt(values.size()))))
                    .toList();
            Optional<DeadLetterHeaders.Parsed> alone = DeadLetterHeaders.read(headers);

            assertThat(parser.parse(headers)).isEqualTo(alone);
            parsed += alone.isPresent() ? 1 : 0;
        }
        assertThat(parsed).isPositive();
    }

    @Test
    void givesThePresentNameOfTheSourceTopic() {
        DeadLetterHeaderParser parser = new DeadLetterHeaderParser(id -> Optional.of("restored"));

        Optional<DeadLetterHeaders.Parsed> parsed = parser.parse(List.of(
                header(DeadLetterHeaders.TOPIC, "orders"),
                header(DeadLetterHeaders.PARTITION, "2"),
                header(DeadLetterHeaders.OFFSET, "7"),
                header(DeadLetterHeaders.TOPIC_ID, TOPIC_ID)));

        assertThat(parsed.orElseThrow().source()).isEqualTo(new TopicPartition("restored", 2));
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
