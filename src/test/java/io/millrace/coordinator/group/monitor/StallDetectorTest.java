package io.millrace.coordinator.group.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private final StallDetector detector = new StallDetector(1_000);

    private static GroupLag neverCommitted(long records) {
        PartitionView position = new PartitionView(TopicId.ZERO, Looks.PARTITION, Optional.empty(), Optional.of("m-1"));
        GroupView view = Looks.look("app", 0, records, true, 0, 0).view();
        LogView log = new LogView(0, records, records, Optional.empty());
        return new GroupLag(view, List.of(PartitionLag.of(position, Optional.of(log), 0)), 0);
    }

    @Test
    void aGroupThatNeverCommitsIsStalledIfItsPartitionsHoldRecords() {
        assertThat(detector.evaluate(neverCommitted(10), 0).level()).isEqualTo(Level.GOOD);

        assertThat(detector.evaluate(neverCommitted(10), 1_000).level()).isEqualTo(Level.BAD);
    }

    @Test
    void aGroupOnEmptyPartitionsIsNotStalled() {
        detector.evaluate(neverCommitted(0), 0);

        assertThat(detector.evaluate(neverCommitted(0), 1_000).level()).isEqualTo(Level.GOOD);
    }
}
