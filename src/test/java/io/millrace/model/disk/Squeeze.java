package io.millrace.model.disk;

import static io.millrace.model.state.Violation.require;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.model.cluster.SmallDiskBroker;
import io.millrace.model.disk.StoredTopic.Reason;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.SmallDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Stores a random mix of retained, held and restorable topics on a small disk. Another program then takes space, once or several times. The broker must free
 * what is missing and no more, must purge restorable topics before a hold gives way, and must keep everything else.
 */
public final class Squeeze implements Action.Interruptible {
    private static final long MB = 1 << 20;

    /** Allows for the broker's small files, and for index files and partly used pages. */
    private static final long SLACK_BYTES = MB / 2;

    @Override
    public void run(Life life, Random random) throws Exception {
        SmallDiskBroker broker = life.brokers().smallDisk();
        synchronized (broker) {
            SmallDisk disk = broker.start();
            try (Admin admin = Clients.admin(broker.node().bootstrap())) {
                Scenario scenario = new Scenario(
                        life,
                        disk,
                        admin,
                        new Http(life, life.brokers().http(broker.node())),
                        (2 + random.nextInt(4)) * MB,
                        new ArrayList<>());
                try {
                    scenario.store(broker.node().bootstrap(), random);
                    for (int left = random.nextInt(3); left >= 0; left--) {
                        scenario.squeeze(
                                MB / 8 + random.nextLong(random.nextBoolean() ? MB : scenario.minFreeBytes() * 3 / 2));
                    }
                } finally {
                    scenario.clear();
                }
            }
        }
    }

    private record Scenario(
            Life life, SmallDisk disk, Admin admin, Http http, long minFreeBytes, List<StoredTopic> topics) {
        void store(String bootstrap, Random random) throws Exception {
            var change = new AlterConfigOp(
                    new ConfigEntry("disk.min.free.bytes", Long.toString(minFreeBytes)), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all()
                    .get();
            try (KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(bootstrap, Map.of("linger.ms", 0))) {
                for (int left = random.nextInt(4); left >= 0; left--) {
                    Reason reason = left == 0 ? Reason.HELD : Action.oneOf(random, List.of(Reason.values()));
                    StoredTopic topic = new StoredTopic(
                            life.topic() + "-" + life.nextNumber(),
                            reason,
                            2 + random.nextInt(40),
                            2 + random.nextInt(3));
                    topics.add(topic);
                    topic.store(life, admin, producer);
                }
            }
            life.log("disk.min.free.bytes=" + minFreeBytes + " " + topics);
            require(givenUp(Reason.HELD) == 0, "a hold keeps its records while there is space", freeBytes());
        }

        void squeeze(long missingBytes) throws Exception {
            long limitBytes = 2 * minFreeBytes;
            long heldBefore = givenUp(Reason.HELD);
            disk.leave(limitBytes - missingBytes);
            life.retry(
                    "a shortage ends while anything can give way",
                    () -> Life.expect(
                            freeBytes() >= limitBytes
                                    || (restorable().isEmpty() && givenUp(Reason.HELD) == total(Reason.HELD)),
                            freeBytes() + " bytes are free"));
            // A broker that acts on an old measurement goes on. No check depends on how far it gets.
            Await.passing(Duration.ofMillis(1_200));

            long lostBytes = givenUp(Reason.HELD) - heldBefore;
            String outcome = "%s bytes were missing, holds gave up %s, and %s stay restorable"
                    .formatted(missingBytes, lostBytes, restorable());
            life.log(outcome);
            long segmentBytes = of(Reason.HELD).stream()
                    .mapToLong(StoredTopic::segmentBytes)
                    .sum();
            require(
                    lostBytes <= missingBytes + segmentBytes + SLACK_BYTES,
                    "no more is freed than is missing",
                    outcome);
            require(lostBytes == 0 || restorable().isEmpty(), "restorable topics give way before holds", outcome);
            require(givenUp(Reason.RETAINED) == 0, "retained records never give way", outcome);
        }

        void clear() throws Exception {
            disk.leave(Long.MAX_VALUE);
            for (StoredTopic topic : topics) {
                http.delete("/admin/topics/" + topic.name() + "?purge=true");
                http.delete("/admin/deleted-topics/" + topic.name());
            }
            life.retry(
                    "a purge frees the space",
                    () -> Life.expect(disk.root().toFile().getTotalSpace() - freeBytes() < 8 * MB, freeBytes()));
        }

        private long freeBytes() {
            return disk.root().toFile().getUsableSpace();
        }

        private List<String> restorable() {
            return Http.objects(http.get("/admin/deleted-topics").getJsonArray("topics")).stream()
                    .map(topic -> topic.getString("name"))
                    .toList();
        }

        private List<StoredTopic> of(Reason reason) {
            return topics.stream().filter(topic -> topic.reason() == reason).toList();
        }

        private long total(Reason reason) {
            return of(reason).stream().mapToLong(StoredTopic::bytes).sum();
        }

        private long givenUp(Reason reason) throws Exception {
            long bytes = 0;
            for (StoredTopic topic : of(reason)) {
                bytes += topic.bytesGivenUp(admin);
            }
            return bytes;
        }
    }
}
