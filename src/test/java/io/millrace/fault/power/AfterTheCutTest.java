package io.millrace.fault.power;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated power cut really loses what was not fsynced. Otherwise the tests that use it would prove nothing. */
class AfterTheCutTest {
    private final DiaryProvider provider =
            new DiaryProvider(FileSystems.getDefault().provider());

    private Path home;
    private Path watched;
    private DiskDiary diary;

    @BeforeEach
    void writeAFileWithAnUnsyncedTail(@TempDir Path directory) throws IOException {
        home = directory;
        watched = provider.own(directory.resolve("watched"));
        Files.createDirectories(watched.resolve("a"));
        Files.createDirectories(watched.resolve("b"));
        diary = provider.keepDiary(watched);
        FileReplacement.fsync(Files.writeString(watched.resolve("a/log"), "synced"));
        FileReplacement.fsync(watched.resolve("a"));
        Files.writeString(watched.resolve("a/log"), " cached", APPEND);
    }

    @Test
    void losesWritesThatWereNotFsynced() throws IOException {
        Path left = crash(diary, Loss.ALL);

        assertThat(left.resolve("a/log")).hasContent("synced");
    }

    @Test
    void losesANewFileIfOnlyAnotherDiskWasFsynced() throws IOException {
        FileReplacement.fsync(Files.writeString(watched.resolve("b/log"), "unnamed"));
        FileReplacement.fsync(watched.resolve("a"));

        Path left = crash(diary, Loss.ALL);

        assertThat(left.resolve("b")).isEmptyDirectory();
    }

    @Test
    void losesWhatAKilledProcessLeftInThePageCache() throws IOException {
        Path killed = crash(diary, Loss.NONE);
        DiskDiary next =
                provider.keepDiary(provider.own(killed), atTheEnd(diary).durableContent());

        Path left = crash(next, Loss.ALL);

        assertThat(killed.resolve("a/log")).hasContent("synced cached");
        assertThat(left.resolve("a/log")).hasContent("synced");
    }

    private Path crash(DiskDiary of, Loss loss) throws IOException {
        Path left = Files.createTempDirectory(home, "cut");
        atTheEnd(of).writeTo(left, loss, new Random(1), everything -> true);
        return left;
    }

    private static AfterTheCut atTheEnd(DiskDiary diary) {
        AfterTheCut after = AfterTheCut.withDiskPerDirectory(diary);
        after.moveTo(diary.size());
        return after;
    }
}
