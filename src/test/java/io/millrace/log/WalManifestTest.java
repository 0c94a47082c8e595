package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A write-ahead log that has lost any of its files or frames counts as lost, and no other does. */
class WalManifestTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final Path home;
    private final WalFixture fixture;
    private final PartitionLog log;
    private final String disk;
    private int written;

    WalManifestTest(@TempDir Path home) throws IOException {
        this.home = home;
        fixture = new WalFixture(home);
        log = fixture.create(PARTITION);
        disk = WalFixture.logDirectory(log).getFileName().toString();
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @Test
    void noticesTheRemovalOfEachFile() throws IOException {
        write(40);
        Path killed = fixture.fsyncedCopy().resolve(disk);
        List<Path> files = WalFixture.walFiles(killed);

        for (Path file : files) {
            Files.move(file, home.resolve("taken"));
            assertThat(isLost(killed)).as("%s", file).isTrue();
            Files.move(home.resolve("taken"), file);
        }

        assertThat(files).hasSizeGreaterThan(3);
        assertThat(isLost(killed)).isFalse();
    }

    @Test
    void noticesAnOlderCopyOfEachFile() throws IOException {
        write(150);
        Path older = fixture.fsyncedCopy().resolve(disk);
        write(60);
        Path killed = fixture.fsyncedCopy().resolve(disk);
        int changed = 0;

        for (Path file : WalFixture.walFiles(killed)) {
            byte[] current = Files.readAllBytes(file);
            Path copy = older.resolve(file.getFileName());
            if (Files.exists(copy) && Files.mismatch(copy, file) >= 0) {
                Files.copy(copy, file, StandardCopyOption.REPLACE_EXISTING);
                assertThat(isLost(killed)).as("%s", file).isTrue();
                Files.write(file, current);
                changed++;
            }
        }

        assertThat(changed).isGreaterThan(3);
    }

    @Test
    void keepsTheEvidenceAfterTheReplay() throws IOException {
        write(5);
        Path killed = fixture.fsyncedCopy();
        Files.delete(killed.resolve(disk).resolve("millrace-wal.0"));

        fixture.restartOn(killed);

        assertThat(isLost(killed.resolve(disk))).isTrue();
    }

    @Test
    void acceptsAManifestThatIsOldOrEndsAtAnyByte() throws IOException {
        write(20);
        byte[] old = Files.readAllBytes(WalFixture.logDirectory(log).resolve("millrace-wal.manifest"));
        write(200);
        Path killed = fixture.fsyncedCopy().resolve(disk);

        for (int length = 0; length <= old.length; length++) {
            Files.write(killed.resolve("millrace-wal.manifest"), Arrays.copyOf(old, length));

            assertThat(isLost(killed)).isFalse();
        }
    }

    /** The sample has 40 records, and both manifests in version 1. */
    @Test
    void readsTheManifestsOfTheSample() throws IOException {
        Path intact = unpackSample("intact");
        Path damaged = unpackSample("damaged");
        Files.delete(damaged.resolve("a/millrace-wal.3"));
        for (String suffix : LogFiles.SEGMENT_SUFFIXES) {
            Files.deleteIfExists(LogFiles.of(damaged.resolve("a/orders-0"), 0, suffix));
        }

        fixture.restartOn(intact);
        assertThat(isLost(intact.resolve("a"))).isFalse();
        assertThat(fixture.log(PARTITION).firstMissing()).isEmpty();
        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).hasSize(40);

        fixture.restartOn(damaged);
        assertThat(isLost(damaged.resolve("a"))).isTrue();
        assertThat(fixture.log(PARTITION).firstMissing()).hasValue(0);
    }

    private Path unpackSample(String name) throws IOException {
        Path root = home.resolve(name);
        try (InputStream sample = Objects.requireNonNull(getClass().getResourceAsStream("/upgrade/manifests-v1.zip"));
                ZipInputStream zip = new ZipInputStream(sample)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = root.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        return root;
    }

    private void write(int records) throws IOException {
        for (int left = records; left > 0; left--) {
            WalFixture.append(log, 0, 1_000, ++written);
            WalFixture.flush(log);
            fixture.maintain();
        }
    }

    private static boolean isLost(Path logDirectory) {
        return DirectoryScan.of(logDirectory).lostWal();
    }
}
