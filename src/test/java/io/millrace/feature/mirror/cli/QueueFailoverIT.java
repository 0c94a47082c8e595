package io.millrace.feature.mirror.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue and a schedule survive a failover from a source that was killed, on a mirror that was killed too. */
@Tag("slow")
@RequiresFeature({"queues", "schedules"})
class QueueFailoverIT {
    private static final long HOUR_MS = 3_600_000;

    private static void run(String line) throws Exception {
        try (ChildProcess command = InProcessCommand.run(line.split(" ", -1))) {
            assertThat(command.awaitExit(ClientSession.PATIENCE))
                    .as(command.story())
                    .isEqualTo(ExitCode.OK);
        }
    }

    @Test
    void continuesWithTheUnfinishedJobsAndThePendingRecords(@TempDir Path dir) throws Exception {
        try (FatJarNode east = new FatJarNode(Files.createDirectory(dir.resolve("east")), Map.of());
                FatJarNode west = new FatJarNode(Files.createDirectory(dir.resolve("west")), Map.of())) {
            east.launch();
            west.start();
            east.awaitReady(ClientSession.PATIENCE);
            Jobs source = new Jobs(new HttpProbe(east.http()), "mailer");
            Jobs mirror = new Jobs(new HttpProbe(west.http()), "mailer");
            String http = " --http " + mirror.http().uri().getAuthority();
            source.http().createTopic("orders", 1);
            source.http().produceNumbers("orders", 0, 20);
            run("mirror create main --topics * -y --from " + east.bootstrap() + http);
            // 0 stays locked, 1 is delayed, 2 is retried, 3 has failed, and 4 has failed and was redriven.
            List<JsonObject> jobs = source.receive(20);
            source.accept(jobs, offset -> offset > 4);
            source.delay(jobs, offset -> offset == 1, HOUR_MS);
            source.finish("reject", jobs, offset -> offset == 3 || offset == 4, new JsonObject());
            List<JsonObject> failed =
                    Await.until("both have failed", Await.PATIENCE, source::failed, all -> all.size() == 2);
            List<String> fourth = failed.stream()
                    .filter(job -> job.getLong("offset") == 4)
                    .map(job -> job.getString("id"))
                    .toList();
            source.post("redrive", JsonObject.of("ids", fourth));
            source.accept(source.receive(1), offset -> offset == 4);
            source.delay(jobs, offset -> offset == 2, 0);
            Reminders before = Reminders.create(source.http(), east.bootstrap());
            before.schedule("delivered", "deliver_after", "1ms");
            before.schedule("pending", "deliver_after", "1h");
            before.awaitDelivered("delivered");
            try (Admin admin = Clients.admin(east.bootstrap())) {
                TwoClusters.configure(admin, ConfigResource.Type.GROUP, "mailer", "share.delivery.count.limit", "7");
            }
            run("mirror verify main --wait 60s" + http);
            east.process().kill();
            west.process().kill();
            west.start();

            run("mirror failover --all -y" + http);

            assertThat(mirror.counts().getMap())
                    .containsEntry("done", 16)
                    .containsEntry("failed", 1)
                    .containsEntry("delayed", 1)
                    .containsEntry("waiting", 2);
            List<JsonObject> unfinished = mirror.receive(2);
            assertThat(Jobs.offsets(unfinished)).containsExactly(0L, 2L);
            assertThat(unfinished)
                    .filteredOn(job -> job.getLong("offset") == 2)
                    .extracting(job -> job.getInteger("delivery_count"))
                    .containsExactly(2);
            assertThat(Jobs.offsets(mirror.failed())).containsExactly(3L);
            mirror.post("redrive", JsonObject.of("all", true));
            assertThat(Jobs.offsets(mirror.receive(1))).containsExactly(3L);
            try (Admin admin = Clients.admin(west.bootstrap())) {
                assertThat(TwoClusters.config(admin, ConfigResource.Type.GROUP, "mailer", "share.delivery.count.limit"))
                        .isEqualTo("7");
            }
            Reminders after = new Reminders(mirror.http(), west.bootstrap());
            after.schedule("new", "deliver_after", "1ms");
            assertThat(after.awaitDelivered("new")).containsExactly("delivered", "new");
            after.awaitPending("pending");
        }
    }
}
