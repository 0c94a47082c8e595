package io.millrace.feature.schedules.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordHeader;
import io.millrace.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InstructionParserTest {
    @Test
    void givesEachRecordItsOwnInstruction() {
        Random random = Seeds.random("consecutive instructions", 0);
        List<List<RecordHeader>> choices = List.of(
                List.of(),
                List.of(header("deliver-after", "1s")),
                List.of(header("deliver-after", "2s")),
                List.of(header("schedule-id", "1s")),
                List.of(header("deliver-after", "1s"), header("schedule-id", "a")));
        InstructionParser parser = new InstructionParser();

        for (int round = 0; round < 1_000; round++) {
            List<RecordHeader> headers = choices.get(random.nextInt(choices.size()));
            boolean hasValue = random.nextBoolean();
            long appendTimeMs = random.nextInt(2);

            assertThat(parser.parse(headers, hasValue, appendTimeMs))
                    .isEqualTo(ScheduleHeaders.parse(headers, hasValue, appendTimeMs));
        }
    }

    private static RecordHeader header(String name, String value) {
        return new RecordHeader(name, StandardCharsets.UTF_8.encode(value));
    }
}
