package io.millrace.fault.power;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FileReplacement.Durability;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are written beside their place: the power goes at every moment, and they are there whole. */
class WholeFilesTest {
    private static final int CUTS_AT_A_MOMENT = 2;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final DiaryProvider provider =
            new DiaryProvider(FileSystems.getDefault().provider());

    private Path home;
    private Path watched;
    private DiskDiary diary;

    @BeforeEach
    void keepADiary(@TempDir Path directory) throws IOException {
        home = directory;
        watched = provider.own(Files.createDirectory(directory.resolve("watched")));
        diary = provider.keepDiary(watched);
    }

    private interface Check {
        void of(Path left, int moment) throws Exception;
    }

    private void cutAtEveryMoment(Check check) throws Exception {
        Random random = Seeds.random("WholeFilesTest", 1);
        AfterTheCut after = new AfterTheCut(diary);
        for (int moment = 0; moment <= diary.size(); moment++) {
            after.moveTo(moment);
            for (int cut = 0; cut < CUTS_AT_A_MOMENT; cut++) {
                Path left = Files.createDirectory(home.resolve(moment + "-" + cut));
                after.writeTo(left, random);
                check.of(left, moment);
            }
        }
    }

    @Test
    void replacesAFileWithTheNewContentOrNotAtAll() throws Exception {
        Path file = watched.resolve("file");
        FileReplacement.write(file, UTF_8.encode("old"), Durability.FULL);
        int oldIsThere = diary.size();
        FileReplacement.write(file, UTF_8.encode("new"), Durability.FULL);
        int newIsThere = diary.size();

        cutAtEveryMoment((left, moment) -> {
            Path found = left.resolve("file");
            String content = Files.exists(found) ? Files.readString(found) : "none";
            assertThat(content)
                    .as("entry %d", moment)
                    .isIn(
                            moment >= newIsThere
                                    ? List.of("new")
                                    : moment >= oldIsThere ? List.of("old", "new") : List.of("none", "old"));
        });
    }

    @Test
    void keepsTheKeysThatANodeMadeForItself() throws Exception {
        new GeneratedSecrets(watched.resolve("own")).prepare("localhost:9092", NOW);
        int made = diary.size();
        new GeneratedSecrets(watched.resolve("own")).prepare("localhost:9093", NOW);

        cutAtEveryMoment((left, moment) -> {
            GeneratedSecrets secrets = new GeneratedSecrets(left.resolve("own"));
            assertThat(moment < made || Files.exists(secrets.clientConfigFile()))
                    .isTrue();
            secrets.prepare("localhost:9094", NOW);
            assertThat(Files.readString(secrets.clientConfigFile())).contains("localhost:9094");
        });
    }
}
