package io.millrace.share;

import io.millrace.common.Refusal;
import io.millrace.coordinator.share.AcquiredRun;
import io.millrace.record.RecordSlice;
import java.util.List;
import java.util.Optional;

/**
 * The result of a share fetch for one partition. The receiver must close {@code records}.
 *
 * @param refusal the partition's error, if it has one that waiting would not resolve
 * @param records whole batches, which may include records that were not acquired
 */
public record SharedRecords(
        SharePlace place, Optional<Refusal> refusal, RecordSlice records, List<AcquiredRun> acquired) {
    static SharedRecords refused(SharePlace place, Refusal refusal) {
        return new SharedRecords(place, Optional.of(refusal), RecordSlice.EMPTY, List.of());
    }

    long count() {
        return acquired.stream().mapToLong(run -> run.last() - run.first() + 1).sum();
    }
}
