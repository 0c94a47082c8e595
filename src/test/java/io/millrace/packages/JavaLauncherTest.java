package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first build, where java and javac on the PATH are launchers outside any JDK, as on macOS and with version managers. */
@Tag("linux")
class JavaLauncherTest {
    private static final String JDK = System.getProperty("java.home");

    @Test
    void givesMavenTheJdkThatTheLaunchersRun(@TempDir Path home) throws Exception {
        for (String tool : List.of("java", "javac")) {
            script(home.resolve("usr/bin/" + tool), "exec '" + JDK + "/bin/" + tool + "' \"$@\"");
        }
        script(home.resolve("usr/bin/mvn"), "echo \"JAVA_HOME=$JAVA_HOME.\"; exit 1");

        assertThat(errorsOfFirstStart(home)).contains("JAVA_HOME=" + JDK + ".");
    }

    @Test
    void reportsThatTheLauncherHasNoJdk(@TempDir Path home) throws Exception {
        script(home.resolve("usr/bin/java"), "exit 1");

        assertThat(errorsOfFirstStart(home)).contains("Java 17 or later was not found");
    }

    private static String errorsOfFirstStart(Path home) throws Exception {
        Path launcher = home.resolve("tree/bin/millrace");
        script(launcher, "");
        Files.writeString(launcher, Files.readString(Path.of("bin/millrace")).replace("/usr/lib/jvm/*", "/no-jvm/*"));
        Files.copy(Path.of("bin/build.sh"), launcher.resolveSibling("build.sh"));
        Files.createFile(home.resolve("tree/pom.xml"));
        Map<String, String> environment =
                Map.of("JAVA_HOME", "", "PATH", home.resolve("usr/bin") + ":" + System.getenv("PATH"));
        try (ChildProcess start =
                ChildProcess.start("millrace", List.of(launcher.toString(), "--version"), home, environment)) {
            assertThat(start.awaitExit(Await.PATIENCE)).isEqualTo(1);
            return start.stderr();
        }
    }

    private static void script(Path file, String body) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
