package io.millrace.feature.schedules.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.log.record.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleHeadersTest {
    private static final Instant NOW = Instant.parse("2030-01-31T12:00:00.250Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            trace=1                                                     | 2030-01-31T12:00:00.250Z
            deliver-at=1900000000000                                    | 2030-03-17T17:46:40Z
            deliver-at= 2030-02-01 09:00:00+01:00                       | 2030-02-01T08:00:00Z
            deliver-at=2030-02-01t09:00:00.0001z                        | 2030-02-01T09:00:00.001Z
            deliver-at=2020-01-01T00:00:00Z                             | 2030-01-31T12:00:00.250Z
            deliver-after=750                                           | 2030-01-31T12:00:01Z
            deliver-after=15m                                           | 2030-01-31T12:15:00.250Z
            deliver-after=1w1h30min                                     | 2030-02-07T13:30:00.250Z
            deliver-after=P1DT1H                                        | 2030-02-01T13:00:00.250Z
            schedule-id=a;deliver-every=1h                              | 2030-01-31T13:00:00.250Z
            schedule-id=a;deliver-every=1h;deliver-after=0              | 2030-01-31T12:00:00.250Z
            schedule-id=a;deliver-every=1d;deliver-at=2020-01-01T07:00Z | 2030-02-01T07:00:00Z
            schedule-id=a;deliver-cron=* * * * * *                      | 2030-01-31T12:00:01Z
            schedule-id=a;deliver-cron=@daily                           | 2030-02-01T00:00:00Z
            schedule-id=a;deliver-cron=0  9 * * sat;deliver-zone=Asia/Tokyo | 2030-02-02T00:00:00Z
            schedule-id=a;deliver-cron=0 9 15 * 0                       | 2030-02-03T09:00:00Z
            schedule-id=a;deliver-cron=0 9 * * *;deliver-after=2d       | 2030-02-03T09:00:00Z
            """)
    void computesTheFirstDueTime(String headers, String due) {
        assertThat(Instant.ofEpochMilli(deliver(headers).dueMs())).hasToString(due);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deliver-at=1900000000                              | multiply it by 1000
            deliver-at=1900000000000000                        | microseconds
            deliver-at=99999999999999999999999                 | microseconds
            deliver-at=2030-02-01T09:00:00                     | UTC offset
            deliver-at=~~7                                     | not UTF-8 text
            deliver-at=                                        | is empty
            deliver-after=-5                                   | not a duration
            deliver-after=-PT5S                                | negative
            deliver-after=6M                                   | 6 minutes
            deliver-after=P1M                                  | not a duration
            deliver-after=1;deliver-after=2                    | more than once
            deliver-after=1;deliver-at=1900000000000           | cannot be combined
            Deliver_At=1900000000000                           | Name it deliver-at
            deliver-to=other                                   | not supported
            __schedule.progress=1                              | reserved
            deliver-every=1h                                   | needs a schedule-id
            schedule-id=a;deliver-every=60                     | milliseconds
            schedule-id=a;deliver-cron=* * *                   | 3 fields
            schedule-id=a;deliver-cron=61 * * * *              | not in range
            schedule-id=a;deliver-cron=*/0 * * * *             | not a cron expression
            schedule-id=a;deliver-cron=@reboot                 | not a cron expression
            schedule-id=a;deliver-cron=0 0 30 2 *              | no future time
            schedule-id=a;deliver-cron=@daily;deliver-zone=Mars | not a time zone
            deliver-after=1;deliver-zone=UTC                   | only to deliver-cron
            schedule-cancel=a                                  | not an offset
            schedule-cancel=1;deliver-after=1                  | cannot have other
            """)
    void explainsInvalidHeaders(String headers, String cause) {
        assertThat(parse(headers.replace('~', '\0')))
                .isInstanceOf(Outcome.Refused.class)
                .asString()
                .contains(cause);
    }

    /** In Berlin, 02:30 does not exist on 2030-03-31, and occurs twice on 2030-10-27. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2 * * * | 2030-03-30T02:00:00Z | 2030-03-31T01:30:00Z 2030-04-01T00:30:00Z
            30 2 * * * | 2030-10-26T02:00:00Z | 2030-10-27T00:30:00Z 2030-10-28T01:30:00Z
            30 * * * * | 2030-03-31T00:00:00Z | 2030-03-31T00:30:00Z 2030-03-31T01:30:00Z 2030-03-31T02:30:00Z
            30 * * * * | 2030-10-27T00:00:00Z | 2030-10-27T00:30:00Z 2030-10-27T01:30:00Z 2030-10-27T02:30:00Z
            30 2 * * * | 2030-10-27T01:10:00Z | 2030-10-28T01:30:00Z
            30 2 * * * | 2030-03-31T01:10:00Z | 2030-03-31T01:30:00Z
            """)
    void neitherSkipsNorRepeatsWhenDaylightSavingTimeChanges(String cron, Instant from, String times) {
        Repetition repetition = deliver("schedule-id=a;deliver-zone=Europe/Berlin;deliver-cron=" + cron)
                .repetition()
                .orElseThrow();

        Stream<String> found = LongStream.iterate(
                        from.toEpochMilli(),
                        timeMs -> repetition.nextAfter(timeMs).orElseThrow())
                .skip(1)
                .limit(times.split(" ", -1).length)
                .mapToObj(timeMs -> Instant.ofEpochMilli(timeMs).toString());

        assertThat(found.collect(Collectors.joining(" "))).isEqualTo(times);
    }

    private static Instruction.Deliver deliver(String headers) {
        Outcome<Instruction> parsed = parse(headers);
        assertThat(parsed).isInstanceOf(Outcome.Done.class);
        return (Instruction.Deliver) parsed.orElseThrow();
    }

    private static Outcome<Instruction> parse(String headers) {
        List<RecordHeader> parsed = Stream.of(headers.split(";", -1))
                .map(header -> header.split("=", 2))
                .map(parts -> new RecordHeader(parts[0], StandardCharsets.UTF_8.encode(parts[1])))
                .toList();
        return ScheduleHeaders.parse(parsed, true, NOW.toEpochMilli());
    }
}
