package io.millrace.http.cluster;

import io.millrace.common.Outcome;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;

/**
 * A client-specified position in every partition of a topic: {@code earliest}, {@code latest}, an offset or a
 * timestamp.
 */
public sealed interface OffsetSelector {
    record Earliest() implements OffsetSelector {}

    record Latest() implements OffsetSelector {}

    record AtOffset(long offset) implements OffsetSelector {}

    record AtTime(long timestampMs) implements OffsetSelector {}

    static OffsetSelector parse(String name, String text) {
        if (text.equals("earliest")) {
            return new Earliest();
        }
        if (text.equals("latest")) {
            return new Latest();
        }
        int colon = text.indexOf(':');
        try {
            long number = Long.parseLong(text.substring(colon + 1));
            if (number >= 0 && text.startsWith("offset:")) {
                return new AtOffset(number);
            }
            if (number >= 0 && text.startsWith("timestamp:")) {
                return new AtTime(number);
            }
        } catch (NumberFormatException notANumber) {
            // Reported below.
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_PARAMETER,
                name + "=" + text
                        + " must be earliest, latest, offset:N or timestamp:MS (milliseconds since the Unix epoch).");
    }

    /** Returns whether a reader that starts here skips a record. Timestamps can be out of order, so an offset does not decide that. */
    default boolean isAfter(long timestampMs) {
        return this instanceof AtTime at && timestampMs < at.timestampMs();
    }

    /** Returns the first offset at or after this position, or the end offset if there is none. */
    default Future<Outcome<Long>> resolve(RoutedOffsets offsets, PartitionRef partition, FetchIsolation isolation) {
        OffsetQuery latest = new OffsetQuery.Latest(isolation);
        return switch (this) {
            case AtOffset at -> Future.succeededFuture(Outcome.done(at.offset()));
            case AtTime at ->
                offsets.find(partition, new OffsetQuery.AtTimestamp(at.timestampMs(), isolation))
                        .compose(found -> found instanceof Outcome.Done<Long> done && done.value() < 0
                                ? offsets.find(partition, latest)
                                : Future.succeededFuture(found));
            case Earliest _ -> offsets.find(partition, new OffsetQuery.Earliest());
            case Latest _ -> offsets.find(partition, latest);
        };
    }
}
