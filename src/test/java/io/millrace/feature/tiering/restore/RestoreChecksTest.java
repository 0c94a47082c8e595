package io.millrace.feature.tiering.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandRunner;
import io.millrace.cli.restore.Restoration;
import io.millrace.cli.restore.RestoreCommand;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.common.Extensions;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.feature.tiering.cli.BrokerRestore;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.StoreServer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore reports success only if the bucket has all that it should have. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class RestoreChecksTest {
    private final MemoryStore store = new MemoryStore();
    private final FaultyStore proxy = new FaultyStore(store.port()).unreliable();
    private final Map<String, String> settings = new HashMap<>(StoreServer.settings(proxy.url()));
    private final Map<String, Buffer> intact = new TreeMap<>();
    private final Path home;
    private CapturedConsole console = new CapturedConsole("");
    private int directories;

    RestoreChecksTest(@TempDir Path home) throws Exception {
        this.home = home;
        settings.put("remote.log.manager.task.interval.ms", "50");
        settings.put("remote.backup.interval.ms", "50");
        settings.put("offsets.topic.num.partitions", "1");
        try (HttpNode node = start()) {
            fill(node);
            try (Admin admin = Clients.admin(node.bootstrap())) {
                admin.createTopics(List.of(
                                new NewTopic("reminders", 1, (short) 1).configs(Map.of("schedule.target", "orders"))))
                        .all()
                        .get();
            }
            node.http().createTopic("last", 1);
            Await.until(
                    "the backups have everything",
                    () -> hasObjectWith(".metadata", "last") && hasObjectWith(".bundle", "newest") && indexIsLast());
        }
        store.keys().forEach(key -> intact.put(key, store.remove(key)));
    }

    @BeforeEach
    void repair() {
        store.keys().forEach(store::remove);
        intact.forEach(store::put);
    }

    @AfterAll
    void close() {
        proxy.close();
        store.close();
    }

    @Test
    void saysWhatItHasVerified() {
        assertThat(restore(newDirectory())).as(console.err()).isZero();
        assertThat(output()).contains("Verified", "1 partition on the disk", "1 partition in tiered storage");
    }

    @Test
    void warnsAboutScheduledRecordsInThePlanAndInTheResult() {
        String warning = "Any pending or repeating records of reminders are lost.";

        assertThat(restore(newDirectory())).as(console.err()).isZero();

        assertThat(console.err()).as("the plan").contains(warning);
        assertThat(console.out()).as("the result").contains(warning);
    }

    @ParameterizedTest
    @CsvSource({
        "/t/, orders-0",
        ".manifest, orders-0",
        ".seg, orders-0",
        ".bundle, stock-0",
        ".index, stock-0",
    })
    void failsWhenObjectsAreMissingUnlessThatIsAllowed(String objects, String partition) {
        store.keys().stream().filter(key -> key.contains(objects)).forEach(store::remove);
        Path directory = newDirectory();

        assertThat(restore(directory)).isEqualTo(1);
        assertThat(output()).contains("Missing from the bucket", partition + ", ", "--allow-missing");
        assertThat(directory).doesNotExist();

        assertThat(restore(directory, "--allow-missing")).as(console.err()).isZero();
        assertThat(output()).contains("incomplete").doesNotContain("Verified");
    }

    @Test
    void failsWhenASegmentIsTruncated() {
        store.change(first(".seg"), object -> object.slice(0, 100));

        assertThat(restore(newDirectory())).isEqualTo(1);
        assertThat(output()).contains("orders-0, offsets 0 to 0", "has 100 bytes");
    }

    @Test
    void leavesNoUsableDirectoryWhenABundleIsCorrupt() {
        store.change(first(".bundle"), object -> object.copy().setByte(70, (byte) ~object.getByte(70)));
        Path directory = newDirectory();

        assertThat(restore(directory)).isEqualTo(1);
        assertThat(output()).contains(first(".bundle"), "checksum");
        assertThatThrownBy(() -> HttpNode.start(directory, "log.dirs", directory.toString()))
                .hasMessageContaining("did not complete");
    }

    @Test
    void checksADeletedTopicAndShowsTheRequestCost() throws Exception {
        store.keys().forEach(store::remove);
        try (HttpNode node = start()) {
            fill(node);
            HttpProbe http = node.http();
            JsonObject requests = http.get("/admin/topics/orders/store").json().getJsonObject("cluster_requests");
            http.delete("/admin/topics/orders");
            String path = "/admin/deleted-topics/orders/restore";
            Await.until(
                    "it can be restored",
                    () -> http.post(path + "?dry_run=true", "{}").status() == 200);
            String lost = first(".seg");
            store.remove(lost);

            HttpProbe.Answer rejected = http.post(path, "{}");
            HttpProbe.Answer allowed = http.post(path + "?allow_missing=true", "{}");

            assertThat(rejected.status()).isEqualTo(409);
            assertThat(rejected.body()).contains(lost);
            assertThat(allowed.json().getJsonArray("missing")).hasSize(1);
            assertThat(requests.getDouble("cost_per_month")).isPositive();
        }
    }

    @Test
    @RequiresFeature("views")
    void rewindsTheCommittedOffsetsOfAViewToTheRestoredEndOfItsTopic() throws Exception {
        store.keys().forEach(store::remove);
        TopicPartition view = new TopicPartition("lost-view", 0);
        try (HttpNode node = start();
                Admin admin = Clients.admin(node.bootstrap())) {
            node.http().createTopic("lost", 1);
            admin.createTopics(List.of(new NewTopic(view.topic(), 1, (short) 1).configs(Map.of("view.of", "lost"))))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("readers", Map.of(view, new OffsetAndMetadata(5)))
                    .all()
                    .get();
            node.http().createTopic("last", 1);
            Await.until(
                    "the backups have everything",
                    () -> hasObjectWith(".metadata", "last")
                            && hasObjectWith(".bundle", view.topic())
                            && indexIsLast());
        }
        Path directory = newDirectory();

        assertThat(restore(directory)).as(console.err()).isZero();

        try (HttpNode node = HttpNode.start(directory, "log.dirs", directory.toString());
                Admin admin = Clients.admin(node.bootstrap())) {
            assertThat(admin.listConsumerGroupOffsets("readers")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsEntry(view, new OffsetAndMetadata(0));
        }
    }

    @Test
    void uploadsAndBackupsContinueUnderARetentionPolicy() throws Exception {
        store.keys().forEach(store::remove);
        store.retain(key -> true);
        try (HttpNode node = start()) {
            fill(node);
            Await.until(
                    "the backups have everything",
                    () -> hasObjectWith(".metadata", "stock") && hasObjectWith(".bundle", "newest"));
            assertThat(node.http().get("/admin/topics/orders/store").body()).doesNotContain("RetentionPolicyNotMet");

            store.retain(key -> false);
            try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
                producer.send(new ProducerRecord<>("stock", "key", "released")).get();
            }

            Await.until(
                    "the next backup deletes the obsolete indexes",
                    () -> hasObjectWith(".bundle", "released") && indexIsLast());
        } finally {
            store.retain(key -> false);
        }
        store.keys().stream().filter(key -> key.contains("/p/")).forEach(store::remove); // Retained heartbeats.
        assertThat(restore(newDirectory())).as(console.err()).isZero();
    }

    private HttpNode start() throws IOException {
        return HttpNode.start(
                Files.createDirectory(newDirectory()),
                settings.entrySet().stream()
                        .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
                        .toArray(String[]::new));
    }

    private static void fill(HttpNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 1, (short) 1)
                                    .configs(Map.of("remote.storage.enable", "true", "segment.bytes", "1048576")),
                            new NewTopic("stock", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
            for (int record = 0; record < 3; record++) {
                producer.send(new ProducerRecord<>("orders", "x".repeat(600_000)))
                        .get();
            }
            producer.send(new ProducerRecord<>("stock", "key", "newest")).get();
        }
        Await.until(
                "the closed segments are uploaded",
                () -> node.http().get("/admin/topics/orders/store").json().getLong("store_objects") == 2);
    }

    private boolean hasObjectWith(String suffix, String text) {
        List<String> contents = new ArrayList<>();
        store.keys().stream()
                .filter(key -> key.endsWith(suffix))
                .forEach(key -> store.change(key, object -> {
                    contents.add(object.toString("ISO-8859-1"));
                    return object;
                }));
        return contents.stream().anyMatch(content -> content.contains(text));
    }

    /** Whether the only index was written after the last bundle. */
    private boolean indexIsLast() {
        List<String> names = store.keys().stream()
                .filter(key -> ObjectNames.NodeObject.of(key).isPresent())
                .map(key -> key.substring(key.lastIndexOf('/')))
                .sorted()
                .toList();
        return names.stream()
                .filter(name -> name.endsWith(".index"))
                .toList()
                .equals(names.subList(names.size() - 1, names.size()));
    }

    private String first(String suffix) {
        return store.keys().stream()
                .filter(key -> key.endsWith(suffix))
                .findFirst()
                .orElseThrow();
    }

    private Path newDirectory() {
        return home.resolve("data-" + directories++);
    }

    private String output() {
        return console.out() + console.err();
    }

    private int restore(Path directory, String... options) {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", directory.toString());
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            config = config.with(setting.getKey(), setting.getValue());
        }
        BrokerConfig ofNode = config;
        String clusterId = first(".metadata").substring(0, first(".metadata").indexOf('/'));
        console = new CapturedConsole("");
        Extensions extensions = new Extensions();
        extensions.provide(
                Restoration.FromBucket.class,
                (context, loaded, allowLowSpace, cluster) -> BrokerRestore.plan(
                        loaded, FreeSpace.Reserve.NONE, Map.of(), clusterId, List.of(), context.clock()));
        return new CommandRunner(
                        new CommandContext(console.console(), SystemClock.INSTANCE, request -> ofNode, Extensions::new),
                        request -> {
                            throw new AssertionError("no node is to be started");
                        },
                        commands -> commands.addAfter(
                                "start",
                                "restore",
                                () -> RestoreCommand.withSubcommands(new CommandContext(
                                        console.console(), SystemClock.INSTANCE, request -> ofNode, () -> extensions))))
                .run(Stream.concat(Stream.of("restore", "--yes"), Stream.of(options))
                        .toArray(String[]::new));
    }
}
