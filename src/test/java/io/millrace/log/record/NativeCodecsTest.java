package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.Main;
import io.millrace.log.file.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses child processes, because a process loads a library only once. */
class NativeCodecsTest {
    @Test
    void loadsFromLogDirectoryIfTemporaryDirectoryIsUnusable(@TempDir Path directory) throws Exception {
        Path unusable = Files.createFile(directory.resolve("file"));
        Path disk = Files.createDirectory(directory.resolve("disk"));

        String output = run(unusable, disk.resolve("data"));

        assertThat(output).contains("SNAPPY: loaded", "ZSTD: loaded");
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    void reportsRemedyIfNoDirectoryIsUsable(@TempDir Path directory) throws Exception {
        Path unusable = Files.createFile(directory.resolve("file"));

        String output = run(unusable, unusable);

        assertThat(output)
                .contains("GZIP: loaded")
                .containsPattern("SNAPPY: .*java.io.tmpdir")
                .containsPattern("ZSTD: .*java.io.tmpdir")
                .doesNotContain("sun.misc.Unsafe");
    }

    @Test
    void dumpLogDoesNotReportAnUnavailableCodecAsCorruption(@TempDir Path directory) throws Exception {
        Path unusable = Files.createFile(directory.resolve("file"));
        ByteBuffer batch = new RecordBatchBuilder(Compression.ZSTD, Compression.DEFAULT_LEVEL)
                .append(1, null, null)
                .build();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        Path segment = Files.write(LogFiles.of(directory, 0, LogFiles.RECORDS), bytes);

        String output = run(unusable, 1, Main.class.getName(), "dump-log", "--deep", segment.toString());

        assertThat(output).contains("java.io.tmpdir").doesNotContain("CORRUPT");
    }

    static String run(Path temporary, Path logDirectory) throws Exception {
        return run(temporary, 0, Loader.class.getName(), logDirectory.toString());
    }

    private static String run(Path temporary, int exitCode, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    static final class Loader {
        private Loader() {}

        public static void main(String[] arguments) throws IOException {
            NativeCodecs.prepare(List.of(Path.of(arguments[0])));
            for (Compression codec : Compression.values()) {
                System.out.println(codec + ": " + NativeCodecs.loadError(codec).orElse("loaded"));
            }
            new RecordBatchBuilder(Compression.LZ4, Compression.DEFAULT_LEVEL)
                    .append(1, null, null)
                    .build();
        }
    }
}
