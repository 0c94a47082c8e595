package io.millrace.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.log.LogFixture;
import io.millrace.log.directory.MetaProperties;
import io.millrace.testkit.ForwardingPath;
import io.millrace.testkit.ForwardingProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupDirectoryTest {
    private static final String SEGMENT = "/00000000000000000000.log";
    private static final Map<String, String> OLD = Map.of(
            "meta.properties",
            "same",
            "grown-0" + SEGMENT,
            "abc",
            "compacted-0" + SEGMENT,
            "long content",
            "deleted-0" + SEGMENT,
            "gone",
            "millrace.tables/a/file",
            "gone too");
    private static final Map<String, String> NEW = Map.of(
            "meta.properties",
            "same",
            "grown-0" + SEGMENT,
            "abcdef",
            "compacted-0" + SEGMENT,
            "short",
            "created-0" + SEGMENT,
            "new",
            "millrace.tables/b/file",
            "new too");

    private final Path home;
    private final Path root;

    BackupDirectoryTest(@TempDir Path home) {
        this.home = home;
        this.root = home.resolve("backup");
    }

    @Test
    void aKillAtAnyPointLeavesThePreviousBackupOrTheNewOne() throws IOException {
        update(root, Map.of(), OLD);
        Kills kills = new Kills();

        update(kills.own(root), OLD, NEW);

        List<Map<String, String>> results = new ArrayList<>();
        for (Path left : kills.copies) {
            assertThat(defects(left)).as("%s", left).isEmpty();
            results.add(start(left));
        }
        assertThat(results).containsOnly(OLD, NEW).isSortedAccordingTo(Comparator.comparing(NEW::equals));
        assertThat(start(root)).isEqualTo(NEW);
        assertThat(root.resolve("deleted-0")).doesNotExist();
    }

    @Test
    void aBrokerDoesNotStartFromAFirstBackupThatIsIncomplete() throws IOException {
        try (BackupDirectory backup = BackupDirectory.openToWrite(root)) {
            backup.beginUpdate();
            Files.writeString(backup.stage("meta.properties"), "same");
        }

        assertThatThrownBy(() -> start(root)).hasMessageContaining("No backup in " + root + " has completed");
    }

    @Test
    void namesEachFileThatDiffersFromTheManifest() throws IOException {
        update(root, Map.of(), OLD);
        Files.writeString(root.resolve("grown-0" + SEGMENT), "abd");
        Files.writeString(root.resolve("compacted-0" + SEGMENT), "long content!");
        Files.move(root.resolve("deleted-0"), root.resolve("other-0"));

        assertThat(defects(root))
                .containsExactlyInAnyOrder(
                        "grown-0" + SEGMENT + " does not match its checksum",
                        "compacted-0" + SEGMENT + " has 13 bytes instead of 12",
                        "deleted-0" + SEGMENT + " is missing",
                        "other-0" + SEGMENT + " is not part of the backup");
        assertThatThrownBy(() -> start(root)).hasMessageContainingAll("is corrupt", "grown-0");
    }

    @Test
    void rejectsAManifestThatIsTruncatedOrChangedAtAnyByte() throws IOException {
        update(root, Map.of(), OLD);
        Path file = root.resolve("millrace.backup/manifest");
        byte[] whole = Files.readAllBytes(file);

        for (int index = 0; index < whole.length; index++) {
            byte[] flipped = whole.clone();
            flipped[index] ^= 1;
            for (byte[] content : List.of(flipped, Arrays.copyOf(whole, index))) {
                Files.write(file, content);

                assertThatThrownBy(() -> Manifest.read(file)).hasMessageContaining(file + " is corrupt");
            }
        }
    }

    @Test
    void keepsFilesThatNoManifestLists() throws IOException {
        update(root, Map.of(), OLD);
        Path note = Files.writeString(root.resolve("deleted-0/note.txt"), "mine");

        update(root, OLD, NEW);

        assertThat(note).hasContent("mine");
    }

    @Test
    void aBrokerUsesTheOriginalsBucketOnlyAfterTheOperatorHasDeletedItsFile() throws IOException {
        Path file = backUpTieredBroker();

        assertRejected(withBucket("records"), "delete " + file);
        Files.delete(file);
        assertThatThrownBy(() -> prepare(config(root))).hasMessageContaining("no bucket is configured");
        prepare(withBucket("records"));

        assertThat(BackupDirectory.isBackup(root)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void aBrokerThatHasRunWithAnotherBucketOrNoneCannotChangeToTheOriginals(String enabled) throws IOException {
        backUpTieredBroker();
        assertRejected(config(root), "no bucket is configured");

        prepare(withBucket("copy").with("remote.log.storage.system.enable", enabled));
        Files.createFile(root.resolve("millrace.activity"));

        assertThatThrownBy(() -> prepare(withBucket("records"))).hasMessageContaining("start from a new copy");
    }

    private Path backUpTieredBroker() throws IOException {
        ByteBuffer bucket =
                OriginalBucket.encode(withBucket("records").remoteStore().orElseThrow());
        update(
                root,
                Map.of(),
                Map.of(
                        "meta.properties",
                        "same",
                        OriginalBucket.FILE_NAME,
                        UTF_8.decode(bucket).toString()));
        return root.resolve(OriginalBucket.FILE_NAME);
    }

    private BrokerConfig withBucket(String bucket) {
        return config(root).with("remote.store.bucket", bucket).with("remote.log.storage.system.enable", "true");
    }

    @Test
    void aStartWithAnotherNodeIdOrAPortInUseLeavesTheBackup() throws IOException {
        update(
                root,
                Map.of(),
                Map.of(
                        "meta.properties",
                        UTF_8.decode(new MetaProperties("AAAAAAAAAAAAAAAAAAAABA", 7, "AAAAAAAAAAAAAAAAAAABBA").encode())
                                .toString()));
        BrokerConfig config = config(root).with("node.id", "7");

        assertRejected(config(root), "Set node.id=7");
        try (ServerSocket original = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRejected(
                    config.with("listeners", "PLAINTEXT://127.0.0.1:" + original.getLocalPort()), "Cannot listen");
            assertRejected(config.with("http.port", original.getLocalPort() + ""), "Cannot listen");
        }
    }

    @Test
    void aNewBrokerDoesNotStartInTheParentOfABackup() throws IOException {
        update(root, Map.of(), OLD);

        assertRejected(config(home), root + " is a backup");
    }

    private void assertRejected(BrokerConfig config, String message) throws IOException {
        assertThatThrownBy(() -> prepare(config)).hasMessageContaining(message);
        assertThat(defects(root)).isEmpty();
    }

    @Test
    void aDiskThatIgnoresCaseRejectsTopicsThatDifferOnlyInCase() throws IOException {
        List<String> names = List.of("orders-0" + SEGMENT, "orders-0/partition.metadata", "Orders-0" + SEGMENT);

        try (BackupDirectory backup = BackupDirectory.openToWrite(root)) {
            // What such a disk shows under the other name.
            if (Files.notExists(root.resolve("MILLRACE.BACKUP"))) {
                backup.requireDistinct(names);
                Files.createSymbolicLink(root.resolve("MILLRACE.BACKUP"), root.resolve(BackupDirectory.STATE));
            }
            backup.requireDistinct(names.subList(0, 2));
            assertThatThrownBy(() -> backup.requireDistinct(names)).hasMessageContaining("both orders-0 and Orders-0");
        }
    }

    @Test
    void onlyOneProcessUsesABackup() throws IOException {
        update(root, Map.of(), OLD);

        try (BackupDirectory first = BackupDirectory.openToWrite(root)) {
            assertThatThrownBy(() -> BackupDirectory.openToWrite(first.root())).hasMessageContaining("Another process");
            assertThatThrownBy(() -> start(root)).hasMessageContaining("Another process");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside", "/absolute", "a/../../b", "millrace.backup/manifest", "a\nb", ""})
    void rejectsANameOutsideTheData(String name) throws IOException {
        try (BackupDirectory backup = BackupDirectory.openToWrite(root)) {
            backup.beginUpdate();

            assertThatThrownBy(() -> backup.stage(name)).hasMessageContaining("not a valid name");
        }
    }

    private static void update(Path root, Map<String, String> before, Map<String, String> after) throws IOException {
        try (BackupDirectory backup = BackupDirectory.openToWrite(root)) {
            backup.beginUpdate();
            List<Manifest.Entry> entries = new ArrayList<>();
            for (var file : new TreeMap<>(after).entrySet()) {
                String prefix = before.get(file.getKey());
                if (prefix != null && file.getValue().startsWith(prefix)) {
                    Files.writeString(
                            backup.locate(file.getKey()),
                            file.getValue().substring(prefix.length()),
                            StandardOpenOption.APPEND);
                } else {
                    Files.writeString(backup.stage(file.getKey()), file.getValue());
                }
                CRC32C crc = new CRC32C();
                crc.update(file.getValue().getBytes(UTF_8));
                entries.add(new Manifest.Entry(file.getKey(), file.getValue().length(), (int) crc.getValue(), "v"));
            }
            backup.commit(
                    new Manifest("source", 1, List.of(new Manifest.LogProgress("id/0", "grown-0", 3, -1)), entries));
        }
    }

    private static List<String> defects(Path root) throws IOException {
        try (BackupDirectory backup = BackupDirectory.openToRead(root)) {
            return Verification.of(backup, name -> true, SystemClock.INSTANCE, line -> {})
                    .defects();
        }
    }

    private static BrokerConfig config(Path root) {
        return BrokerConfig.defaults()
                .with("log.dirs", root.toString())
                .with("listeners", "PLAINTEXT://127.0.0.1:0")
                .with("http.port", "0");
    }

    private static void prepare(BrokerConfig config) throws IOException {
        BackupStartup.check(config);
        BackupStartup.prepare(config, FreeSpace.Reserve.NONE, SystemClock.INSTANCE);
    }

    /** Returns the files that a broker would find. */
    private static Map<String, String> start(Path root) throws IOException {
        prepare(config(root));
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    /** Copies the backup before each operation on a file, as a kill at that moment would leave it. */
    private final class Kills extends ForwardingProvider {
        private final List<Path> copies = new ArrayList<>();

        Kills() {
            super(root.getFileSystem().provider());
        }

        private Path afterCopy(Path path) throws IOException {
            Path copy = home.resolve("kill-" + copies.size());
            LogFixture.copyTree(root, copy);
            copies.add(copy);
            return ForwardingPath.real(path);
        }

        @Override
        public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
                throws IOException {
            return real.newFileChannel(afterCopy(path), options, attributes);
        }

        @Override
        public void move(Path source, Path target, CopyOption... options) throws IOException {
            real.move(afterCopy(source), ForwardingPath.real(target), options);
        }

        @Override
        public void delete(Path path) throws IOException {
            real.delete(afterCopy(path));
        }

        @Override
        public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
            real.createDirectory(afterCopy(path), attributes);
        }

        @Override
        public void copy(Path source, Path target, CopyOption... options) throws IOException {
            real.copy(afterCopy(source), ForwardingPath.real(target), options);
        }
    }
}
