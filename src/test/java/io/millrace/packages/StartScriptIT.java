package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/millrace} with a Java that only prints its arguments, and writes the archives that it is asked for. */
@Tag("slow")
class StartScriptIT {
    private static final String JAVA = """
            #!/bin/sh
            for word; do
              case $word in -XX:AOTCacheOutput=*) echo "nice=$(nice)" "$@" | sed 's/ --client-java=.*//' >"${word#*=}" ;; esac
              case $word in --client-java=-XX:AOTCacheOutput=*) echo commands >"${word#*=*=}" ;; esac
            done
            echo "$@"
            """;

    @Test
    void usesTheArchiveOfTheJarThatIsThere(@TempDir Path home) throws Exception {
        Path jar = install(home);
        Path lib = home.resolve("lib");

        assertThat(run(home, "start")).doesNotContain("AOTCache").endsWith("-jar " + jar + " start");
        Await.until("the archive for the next start", () -> archives(lib).size() == 1);
        Path archive = archives(lib).get(0);
        assertThat(archive).as("is written at the lowest priority").content().startsWith("nice=19 ");
        assertThat(run(home, "version")).contains("-XX:AOTCache=" + archive);

        // Built again from the same sources: the JVM would refuse the archive.
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(run(home, "version")).doesNotContain("AOTCache");
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -Xshare:off",
        "MILLRACE_EXTRA_JAVA_OPTS, -XX:AOTMode=off",
        "MILLRACE_JAVA_OPTS, -XX:SharedArchiveFile=own.jsa"
    })
    void leavesClassSharingToTheUsersOptions(String variable, String option, @TempDir Path home) throws Exception {
        install(home);
        run(home, "--create-archive");

        assertThat(run(home, "start")).contains("-XX:AOTCache=");
        assertThat(run(home, "start", Map.of(variable, option))).doesNotContain("-XX:AOTCache=", "-Xshare:auto");
    }

    @Test
    void trainsTheAotCacheOnlyOnRequest(@TempDir Path home) throws Exception {
        install(home);
        Path lib = home.resolve("lib");

        run(home, "start");
        Await.until("the archive exists", () -> archives(lib).size() == 1);
        Path archive = archives(lib).get(0);
        assertThat(archive)
                .content()
                .contains("-XX:-AOTRecordTraining", "-XX:-AOTAdapterCaching")
                .doesNotContain("--train");

        String options = "-Xms8g -Xmx8g -XX:+AlwaysPreTouch -javaagent:exporter.jar=9404";
        run(home, "--create-archive", Map.of("MILLRACE_JAVA_OPTS", options));
        assertThat(archive)
                .content()
                .contains("--train", "TieredStopAtLevel=4", "-XX:-AOTAdapterCaching")
                .doesNotContain("AOTRecordTraining", "-Xms8g", "PreTouch", "javaagent");
        assertThat(run(home, "start")).contains("-XX:AOTCache=" + archive).doesNotContain("AOTReplayTraining");
        assertThat(run(home, "start --dev")).contains("-XX:AOTCache=" + archive, "-XX:-AOTReplayTraining");
        assertThat(run(home, "start") + run(home, "start --dev")).doesNotContain("ArchiveRelocationMode");
        assertThat(run(home, "topic list")).contains("-XX:ArchiveRelocationMode=0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replacesADamagedArchive(boolean truncated, @TempDir Path home) throws Exception {
        install(home);
        Path archive = Path.of(run(home, "--create-archive"));
        FileTime written = Files.getLastModifiedTime(archive);
        byte[] content = Files.readAllBytes(archive);
        content[content.length - 1] ^= 1;
        Files.write(archive, Arrays.copyOf(content, content.length - (truncated ? 1 : 0)));
        Files.setLastModifiedTime(archive, written);

        assertThat(run(home, "restore")).doesNotContain("AOTCache");
        assertThat(run(home, "start")).doesNotContain("AOTCache");

        Await.until("a new archive is used", () -> run(home, "restore").contains("AOTCache=" + archive + " "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start       | max        |                                     | -Xmx1024m -XX:MaxDirectMemorySize=512m -XX:+UseSerialGC | G1
            start       | 2147483648 |                                     | -Xmx512m -XX:MaxDirectMemorySize=256m                   | G1
            start       | 805306368  |                                     | -Xmx256m -XX:MaxDirectMemorySize=128m                   | G1
            start       | 419430400  |                                     | -Xmx160m -XX:MaxDirectMemorySize=80m                    | G1
            --log-level info start | max | | -Xmx1024m -XX:MaxDirectMemorySize=512m | G1
            start --dev | max        |                                     | -Xmx256m -XX:MaxDirectMemorySize=128m                   | G1
            version     | max        |                                     | -Xmx256m -XX:MaxDirectMemorySize=128m                   | G1
            start       | max        | MILLRACE_HEAP=6G                    | -Xmx6144m -XX:MaxDirectMemorySize=3072m -XX:+UseG1GC    | Serial
            start       | max        | MILLRACE_HEAP=2g                    | -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:MaxNewSize=96m | -XX:+Explicit
            start       | max        | MILLRACE_HEAP=3g                    | -XX:+UseG1GC                                            | -XX:MaxNewSize
            start       | max        | MILLRACE_JAVA_OPTS=-Xmx300m         | -Xmx300m -jar                                           | Serial
            start       | max        | JAVA_TOOL_OPTIONS=-Xmx300m          | -XX:+UseSerialGC                                        | -Xm
            start       | max        | MILLRACE_EXTRA_JAVA_OPTS=-XX:+UseZGC | -Xmx1024m                                              | Serial
            start       | max        |                                     | -XX:+UseSerialGC -XX:FreqInlineSize=100                 | -XX:Tiered
            start       | max        | MILLRACE_HEAP=1g                    | -XX:MaxInlineLevel=9 -jar                               | -XX:Tiered
            start       | max        | MILLRACE_EXTRA_JAVA_OPTS=-XX:MaxInlineLevel=15 | -XX:MaxInlineLevel=15                        | -XX:FreqInline
            start --dev | max        |                                     | -XX:TieredStopAtLevel=1                                 | G1
            --profile p produce t | max | | -Xms256m -Xmx256m -XX:MaxDirectMemorySize=128m -XX:+UseSerialGC -XX:FreqInlineSize=100 | -XX:Tiered
            version     | max        | MILLRACE_HEAP=1g                    | -XX:TieredStopAtLevel=1                                 | G1
            version     | max        | MILLRACE_EXTRA_JAVA_OPTS=-XX:+TieredCompilation | -XX:+TieredCompilation                      | -XX:TieredStop
            """)
    void sizesTheJvmFromTheMachineAndTheCgroupUnlessToldOtherwise(
            String command, String cgroupLimit, String variable, String expected, String absent, @TempDir Path home)
            throws Exception {
        install(home);
        Files.createDirectories(home.resolve("proc/self"));
        Files.writeString(home.resolve("proc/meminfo"), "MemTotal:  4194304 kB\nMemFree:  1024 kB\n");
        Files.writeString(home.resolve("proc/self/cgroup"), "0::/pod/broker\n");
        Files.writeString(
                Files.createDirectories(home.resolve("sys/fs/cgroup/pod")).resolve("memory.max"), cgroupLimit + "\n");
        Map<String, String> environment = new HashMap<>(Map.of("MILLRACE_SYSTEM_ROOT", home.toString()));
        if (variable != null) {
            environment.put(
                    variable.substring(0, variable.indexOf('=')), variable.substring(variable.indexOf('=') + 1));
        }
        Files.delete(home.resolve("bin/share-classes"));

        String called = run(home, command, environment);

        assertThat(called).contains(expected).doesNotContain(" " + absent).doesNotContain("+Use" + absent);
    }

    @ParameterizedTest
    @CsvSource({
        "produce t, _JAVA_OPTIONS, -Xmx128m, -Xms256m",
        "version, JAVA_TOOL_OPTIONS, -XX:G1HeapRegionSize=16m, -XX:G1HeapRegionSize=4m",
        "version, JDK_JAVA_OPTIONS, -XX:G1ExpandByPercentOfAvailable=30, -XX:G1ExpandByPercentOfAvailable=2"
    })
    void omitsADefaultThatConflictsWithAGivenOption(
            String command, String variable, String option, String absent, @TempDir Path home) throws Exception {
        install(home);

        assertThat(run(home, command, Map.of("MILLRACE_HEAP", "2g"))).contains(absent);
        assertThat(run(home, command, Map.of("MILLRACE_HEAP", "2g", variable, option)))
                .doesNotContain(absent);
    }

    @ParameterizedTest
    @CsvSource({"max 100000, 8192", "450000 100000, 8192", "400000 100000, 2048"})
    void keepsTheHeapSmallUnderACpuLimit(String cpuMax, int heapMb, @TempDir Path home) throws Exception {
        install(home);
        Files.delete(home.resolve("bin/share-classes"));
        Files.writeString(Files.createDirectories(home.resolve("proc/self")).resolve("cgroup"), "0::/\n");
        Files.writeString(home.resolve("proc/meminfo"), "MemTotal:  67108864 kB\n");
        Files.writeString(Files.createDirectories(home.resolve("sys/fs/cgroup")).resolve("cpu.max"), cpuMax + "\n");

        String called = run(home, "start", Map.of("MILLRACE_SYSTEM_ROOT", home.toString(), "OMP_NUM_THREADS", "16"));

        assertThat(called).as("nproc reports OMP_NUM_THREADS").contains("-Xmx" + heapMb + "m");
    }

    @Test
    void createsTheArchiveOnRequest(@TempDir Path home) throws Exception {
        install(home);

        String archive = run(home, "--create-archive");

        assertThat(run(home, "version")).contains("-XX:AOTCache=" + archive);
    }

    @Test
    void commandsPreferTheirOwnArchiveWhileItIsIntact(@TempDir Path home) throws Exception {
        install(home);
        String archive = run(home, "--create-archive");

        assertThat(run(home, "topic list")).contains("-XX:AOTCache=" + archive + "-commands ");
        assertThat(run(home, "start --dev")).contains("-XX:AOTCache=" + archive + " ");
        assertThat(run(home, "consume t --filter true")).contains("-XX:AOTCache=" + archive + " ");
        Files.writeString(Path.of(archive + "-commands"), "damaged");
        assertThat(run(home, "topic list")).contains("-XX:AOTCache=" + archive + " ");
    }

    /** Returns the jar. */
    @ParameterizedTest
    @CsvSource({"'', [warning]", "-Xlog:gc:stderr, Using Serial"})
    void keepsTheMessagesOfTheJvmOffStandardOutput(String given, String expected, @TempDir Path home) throws Exception {
        install(home);
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS",
                given,
                "MILLRACE_EXTRA_JAVA_OPTS",
                "-XX:MaxNewSize=1g -version");

        try (ChildProcess script =
                ChildProcess.start("millrace", List.of(home + "/bin/millrace", "version"), home, environment)) {
            assertThat(script.awaitExit(Await.PATIENCE)).as(script.story()).isZero();
            assertThat(script.stdout()).isEmpty();
            assertThat(script.stderr()).contains("MaxNewSize", expected);
        }
    }

    private static Path install(Path home) throws IOException {
        Files.createDirectories(home.resolve("java/bin"));
        Files.writeString(home.resolve("java/release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"25.0.1\"\n");
        program(home.resolve("java/bin/java"), JAVA);
        Files.createDirectories(home.resolve("bin"));
        for (String script : List.of("millrace", "share-classes")) {
            program(home.resolve("bin").resolve(script), Files.readString(Path.of("bin", script)));
        }
        Path lib = Files.createDirectories(home.resolve("lib"));
        return Files.writeString(lib.resolve("millrace.jar"), "classes");
    }

    private static void program(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static List<Path> archives(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jsa")).toList();
        }
    }

    private static String run(Path home, String command) throws Exception {
        return run(home, command, Map.of());
    }

    private static String run(Path home, String command, Map<String, String> variables) throws Exception {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("JAVA_HOME", home.resolve("java").toString());
        List<String> words = List.of((home.resolve("bin/millrace") + " " + command).split(" "));
        try (ChildProcess script = ChildProcess.start("millrace", words, home, environment)) {
            assertThat(script.awaitExit(Await.PATIENCE)).as(script.story()).isZero();
            return script.stdout().strip();
        }
    }
}
