package io.millrace.feature.mirror.cli;

import static io.millrace.feature.mirror.cli.TwoClusters.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.RequiresFeature;
import java.nio.file.Path;
import java.util.Collections;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror of a schedule topic delivers only after its promotion. */
@Tag("slow")
@RequiresFeature("schedules")
class MirroredSchedulesTest {

    @Test
    void deliversThePendingRecordsOnlyAfterAFailoverOrAFailback(@TempDir Path dir) throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            Reminders east = Reminders.create(both.east.http(), both.east.bootstrap());
            Reminders west = new Reminders(both.west.http(), both.west.bootstrap());
            east.schedule("delivered", "deliver_after", "1ms");
            east.schedule("hourly", "deliver_every", "1h");
            east.schedule("canceled", "deliver_after", "1h");
            east.awaitDelivered("delivered");
            assertThat(east.cancel("canceled").status()).isLessThan(300);
            run(both.west, "mirror create main -y --topics * --from " + both.east.bootstrap())
                    .succeeds();
            run(both.west, "mirror verify main --wait 60s").succeeds();
            west.awaitPending("hourly");
            assertThat(west.cancel("hourly").body()).contains("read-only mirror");
            assertThat(TwoClusters.config(both.westAdmin, ConfigResource.Type.TOPIC, "later", "segment.bytes"))
                    .isEqualTo("1073741824");
            assertThat(TwoClusters.config(both.westAdmin, ConfigResource.Type.TOPIC, "later", "schedule.max.delay.ms"))
                    .isEqualTo("7200000");
            east.schedule("tick", "deliver_every", "1s");
            west.awaitPending("hourly", "tick");
            run(both.west, "mirror pause main").succeeds();
            Await.untilAsserted(
                    "a record is overdue",
                    () -> assertThat(west.http().get("/admin/schedules").body()).contains("read-only mirror"));
            int ticks = Collections.frequency(west.delivered(), "tick");
            run(both.west, "mirror failover reminders -y").fails("promoted together");

            run(both.west, "mirror failover --all -y").succeeds();

            Await.until("it repeats", () -> Collections.frequency(west.delivered(), "tick") > ticks + 1);
            assertThat(west.cancel("tick").status()).isLessThan(300);
            west.schedule("after failover", "deliver_after", "1h");
            assertThat(east.cancel("hourly").status()).isLessThan(300);
            run(both.east, "mirror reverse back -y --from " + both.west.bootstrap())
                    .succeeds();
            run(both.east, "mirror promote --all --quiet-period 0s").succeeds();
            east.awaitPending("hourly", "after failover");
            east.schedule("after failback", "deliver_after", "1ms");
            assertThat(east.awaitDelivered("after failback"))
                    .filteredOn(id -> !id.equals("tick"))
                    .containsExactly("delivered", "after failback");
        }
    }

    @Test
    void copiesTheLogAgainIfTheSourceHasCleanedWhatTheLinkMissed(@TempDir Path dir) throws Exception {
        try (TwoClusters both = new TwoClusters(dir, "log.cleaner.backoff.ms", "100")) {
            Reminders east = Reminders.create(both.east.http(), both.east.bootstrap());
            Reminders west = new Reminders(both.west.http(), both.west.bootstrap());
            east.schedule("kept", "deliver_after", "1h");
            east.schedule("canceled", "deliver_after", "1h");
            run(both.west, "mirror create main -y --topics * --from " + both.east.bootstrap())
                    .succeeds();
            run(both.west, "mirror verify main --wait 60s").succeeds();
            west.awaitPending("kept", "canceled");
            run(both.west, "mirror pause main").succeeds();
            assertThat(east.cancel("canceled").status()).isLessThan(300);
            east.awaitCleaned("kept");

            run(both.west, "mirror resume main").succeeds();

            run(both.west, "mirror verify main --wait 60s").succeeds();
            run(both.west, "mirror failover --all -y").succeeds();
            west.awaitPending("kept", "filler");
        }
    }
}
