package io.millrace.cli.records.produce;

import io.millrace.cli.records.InputPlace;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.Clock;
import io.millrace.common.config.TimestampRetention;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Stops {@code produce} before a record whose own timestamp is past the retention of its topic. Confined to its command. */
final class RetentionCheck {
    private static final Duration DEFAULT_RETENTION = Duration.ofDays(7);

    private final Console console;
    private final Clock clock;
    private final Optional<TimestampRetention> known;
    private final TimestampRetention retention;
    private final boolean isConfirmed;
    private boolean hasWarned;

    /**
     * @param known empty if the user may not describe the topic's configs. A record past the default retention then causes a warning
     * @param isConfirmed whether the user wants the records anyway
     */
    RetentionCheck(
            Console console, Clock clock, String topic, Optional<TimestampRetention> known, boolean isConfirmed) {
        this.console = console;
        this.clock = clock;
        this.known = known;
        this.retention = known.orElse(new TimestampRetention(topic, DEFAULT_RETENTION.toMillis()));
        this.isConfirmed = isConfirmed;
    }

    void check(ProducerRecord<?, ?> record, InputPlace place) {
        Long timestampMs = record.timestamp();
        if (timestampMs == null || hasWarned || !retention.hasExpired(timestampMs, clock.nowMs())) {
            return;
        }
        if (known.isPresent() && !isConfirmed) {
            throw CommandFailure.failed(place + ": " + retention.describe(timestampMs)
                    + " Raise the retention with 'millrace topic alter " + retention.topic()
                    + " -c retention.ms=-1', omit the timestamps, or add --yes to produce such records anyway.");
        }
        hasWarned = true;
        console.printErr(
                "millrace: Warning: " + place + ": "
                        + (known.isPresent()
                                ? retention.describe(timestampMs)
                                : "The timestamp is older than the default retention, and the configs of "
                                        + retention.topic()
                                        + " cannot be read. If its retention.ms is shorter, the record can be deleted within minutes."));
    }
}
