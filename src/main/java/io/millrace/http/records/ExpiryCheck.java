package io.millrace.http.records;

import io.millrace.common.Clock;
import io.millrace.common.config.TimestampRetention;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.spec.Param;
import java.util.List;
import java.util.Optional;

/** Rejects records whose own timestamps are past the retention of their topic, which would delete them at once. Immutable. */
public final class ExpiryCheck {
    public static final Param ALLOW_EXPIRED = Param.flag(
            "allow_expired", "Whether to store records whose timestamps are older than the retention of the topic");

    private final TimestampRetention retention;
    private final Clock clock;
    private final boolean allowsExpired;

    ExpiryCheck(TimestampRetention retention, Clock clock, boolean allowsExpired) {
        this.retention = retention;
        this.clock = clock;
        this.allowsExpired = allowsExpired;
    }

    public Optional<Problem> problemWith(IncomingRecord record) {
        long timestampMs = record.timestampMs();
        if (timestampMs == IncomingRecord.NOW || allowsExpired || !retention.hasExpired(timestampMs, clock.nowMs())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.BAD_RECORD,
                retention.describe(timestampMs) + " Raise the topic's retention.ms, omit the timestamp, or add "
                        + ALLOW_EXPIRED.name() + "=true to store it anyway."));
    }

    /** Rejects the whole request, and names its first expired record. */
    public void require(List<IncomingRecord> records) {
        for (int index = 0; index < records.size(); index++) {
            Optional<Problem> problem = problemWith(records.get(index));
            if (problem.isPresent()) {
                throw RecordSyntax.inRecord(index, problem.get());
            }
        }
    }
}
