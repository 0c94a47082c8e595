package io.millrace.feature.schedules;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdLoads;
import java.util.Map;

/** The crowds of the schedules feature. */
public final class SchedulesCrowdLoads implements CrowdLoads {
    @Override
    public Map<String, Crowd> crowds(boolean longForm) {
        return longForm
                ? Map.of(
                        "schedules",
                        new PendingRecordsCrowd("due", 10_000_000, false, 2_000),
                        "schedule-ids",
                        new PendingRecordsCrowd("due-with-ids", 10_000_000, true, 2_000),
                        "schedule-repeats",
                        new RepeatingRecordsCrowd(1_000_000),
                        "schedule-partitions",
                        new SchedulePartitionsCrowd(2_000),
                        "schedule-transaction",
                        new OpenTransactionCrowd(1_000_000))
                : Map.of("schedule-ids", new PendingRecordsCrowd("due-with-ids", 30_000, true, 50));
    }
}
