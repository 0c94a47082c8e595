package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.WatchedLoad;
import io.millrace.fault.history.Verdict;
import io.millrace.metadata.ChangeKind;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.StoreServer;
import io.millrace.testkit.TableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Upgrades from the previous release under load, uses the features, kills the brokers and returns to that release, and then upgrades again
 * and finalizes: {@code scripts/upgrade-test f1a480125 NODES rollback}. A cluster changes its version one broker at a time. Owned by one thread.
 */
final class RollbackSuite {
    private static final String TOPIC = "watched";
    private static final int PARTITIONS = 5;
    private static final boolean HAS_NEW_FORMATS = ChangeKind.HIGHEST > ChangeKind.LAST_AUTOMATIC;

    private final Sample sample;
    private final FatJarCluster nodes;
    private final FatJarNode source;
    private final int count;
    private final Path older;
    private final Path newer;

    private RollbackSuite(Sample sample, FatJarCluster nodes, FatJarNode source, int count, Path older, Path newer) {
        this.sample = sample;
        this.nodes = nodes;
        this.source = source;
        this.count = count;
        this.older = older;
        this.newer = newer;
    }

    /** Arguments: the jar of the previous release, this one, an empty directory for the data, and the number of brokers. */
    public static void main(String[] arguments) throws Exception {
        Path older = Path.of(arguments[0]).toAbsolutePath();
        Sample sample = new Sample(Path.of(arguments[2]));
        int count = Integer.parseInt(arguments[3]);
        try (StoreServer store = sample.store();
                FatJarNode source = sample.source();
                FatJarCluster nodes = new FatJarCluster(sample.home(), count, settings(sample, store, source))) {
            store.start();
            source.setJar(older);
            source.start();
            try {
                new RollbackSuite(
                                sample,
                                nodes,
                                source,
                                count,
                                older,
                                Path.of(arguments[1]).toAbsolutePath())
                        .run();
            } catch (AssertionError | Exception failed) {
                System.err.println(nodes.story());
                throw failed;
            }
        }
    }

    private static Map<String, String> settings(Sample sample, StoreServer store, FatJarNode source)
            throws IOException {
        Map<String, String> settings = sample.settings(store, source);
        settings.put("remote.log.manager.task.interval.ms", "200");
        settings.put("remote.backup.interval.ms", "1000");
        return settings;
    }

    private void run() throws Exception {
        FatJarNode first = nodes.node(1);
        ids().forEach(id -> nodes.node(id).setJar(older));
        nodes.start(ids().toArray());
        nodes.createTopics(new NewTopic(TOPIC, PARTITIONS, (short) Math.min(count, 3)));
        try (WatchedLoad load = new WatchedLoad(nodes.bootstrap(), TOPIC, PARTITIONS)) {
            ApplicationSample beforeUpgrade = new ApplicationSample(first, "before");
            String tokenBefore = beforeUpgrade.write();

            step("Upgrading");
            replaceAll(newer, false);
            assertThat(command(0, "status").contains("return to version " + ChangeKind.ROLLBACK_VERSION))
                    .isEqualTo(HAS_NEW_FORMATS);
            writeContent();
            new ReleaseCandidateSample(first).write();
            new ReleaseSample(first).write();
            ApplicationSample upgraded = new ApplicationSample(first, "upgraded");
            String tokenUpgraded = upgraded.write();

            step("Killing the brokers and returning to " + ChangeKind.ROLLBACK_VERSION);
            replaceAll(older, true);
            assertThat(command(0, "status")).doesNotContain("finalize");
            assertThat(command(HAS_NEW_FORMATS ? 1 : 0, "finalize", "--yes"))
                    .contains(HAS_NEW_FORMATS ? "Upgrade the brokers first" : "nothing to finalize");
            checkContent();
            new ReleaseCandidateSample(first).check();
            new ReleaseSample(first).check();
            upgraded.check(tokenUpgraded);
            ApplicationSample rolledBack = new ApplicationSample(first, "back");
            String tokenBack = rolledBack.write();

            step("Upgrading again and finalizing");
            replaceAll(newer, true);
            finalizeUpgrade();
            beforeUpgrade.check(tokenBefore);
            rolledBack.check(tokenBack);

            Verdict verdict = load.stopAndJudge();
            System.out.println(verdict.acknowledged() + " records acknowledged; found: " + verdict.examples());
            assertThat(verdict.acknowledged()).isPositive();
            assertThat(verdict.examples()).isEmpty();
        }
    }

    private void replaceAll(Path jar, boolean kill) throws Exception {
        for (int id : ids().toArray()) {
            FatJarNode node = nodes.node(id);
            if (kill) {
                node.kill();
            } else {
                assertThat(node.terminate(Await.PATIENCE)).isZero();
            }
            node.setJar(jar);
            nodes.start(id);
            nodes.awaitInSync(TOPIC);
            if (id < count && HAS_NEW_FORMATS) {
                assertThat(command(1, "finalize", "--yes")).contains("older version");
            }
        }
    }

    private void finalizeUpgrade() throws Exception {
        String output = command(0, "finalize", "--yes");
        assertThat(command(0, "status")).doesNotContain("finalize");
        if (!HAS_NEW_FORMATS) {
            assertThat(output).contains("nothing to finalize");
            return;
        }
        assertThat(output).contains("no way back", "Finalized");
        for (int id : ids().toArray()) {
            checkOlderJarRefuses(id);
        }
    }

    private void writeContent() throws Exception {
        try (ClientSession session = new ClientSession(nodes.node(1))) {
            SampleWriter writer = new SampleWriter(nodes.node(1), session);
            writer.mirror(source);
            writer.tieredTopic();
            writer.compactedTopicWithTable();
            writer.schemaAndAppendTable();
            writer.producers();
            writer.streamsGroup(sample.home());
            writer.view();
            writer.schedules();
            writer.smallWrites();
        }
    }

    private void checkContent() throws Exception {
        FatJarNode node = nodes.node(1);
        try (ClientSession session = new ClientSession(node);
                TableReader tables = TableReader.start(node.http())) {
            SampleChecks.checkTieredTopic(session, Sample.TIERED_RECORDS);
            SampleChecks.checkBackedUpContent(node, session);
            SampleChecks.checkIdempotentProducer(leaderOf("clicks", session), session);
            SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ false);
            SampleChecks.checkMirror(source, session);
            SampleChecks.checkTables(tables, session);
            ReleaseSample.checkTable(tables);
            SampleChecks.checkView(session);
            SampleChecks.checkSchedules(node, Instant.EPOCH);
            SampleChecks.checkSmallWrites(node);
        }
    }

    private FatJarNode leaderOf(String topic, ClientSession session) throws Exception {
        int port = session.admin()
                .describeTopics(List.of(topic))
                .topicNameValues()
                .get(topic)
                .get()
                .partitions()
                .get(0)
                .leader()
                .port();
        return ids().mapToObj(nodes::node)
                .filter(node -> node.port() == port)
                .findFirst()
                .orElseThrow();
    }

    private void checkOlderJarRefuses(int id) throws Exception {
        FatJarNode node = nodes.node(id);
        node.kill();
        Map<Path, String> before = files(node.logDir());

        node.setJar(older);
        node.launch();

        assertThat(node.process().awaitExit(Await.PATIENCE)).isEqualTo(1);
        assertThat(node.process().stdout() + node.process().stderr()).contains("newer version");
        assertThat(files(node.logDir())).isEqualTo(before);
        node.setJar(newer);
        nodes.start(id);
        nodes.awaitInSync(TOPIC);
    }

    private static Map<Path, String> files(Path directory) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                files.put(path, Files.getLastModifiedTime(path) + " " + Files.size(path));
            }
        }
        return files;
    }

    /** Runs a {@code cluster} command of this version, and returns its output. */
    private String command(int exitCode, String... arguments) throws Exception {
        String[] line = Stream.of(new String[] {"cluster"}, arguments, new String[] {"-b", nodes.bootstrap()})
                .flatMap(Arrays::stream)
                .toArray(String[]::new);
        try (ChildProcess command = InProcessCommand.run(line)) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command::story).isEqualTo(exitCode);
            return command.stdout() + command.stderr();
        }
    }

    private IntStream ids() {
        return IntStream.rangeClosed(1, count);
    }

    private static void step(String what) {
        System.out.println(what + " ...");
    }
}
