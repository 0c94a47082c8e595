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
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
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

        assertThat(errorsOfFirstStart(home)).contains("Java 25 or later was not found");
    }

    @Test
    void warnsThatItIgnoresJavaHome(@TempDir Path home) throws Exception {
        String errors = runInstalled(home, "installed", "PATH=\"$JAVA_HOME/bin:$PATH\" JAVA_HOME=/missing");

        assertThat(errors).contains("JAVA_HOME is /missing, which has no Java 25 or later");
    }

    @Test
    void findsItsJarUnderAPathThatIsNotAsciiInTheCLocale(@TempDir Path home) throws Exception {
        assertThat(runInstalled(home, "caf\\303\\251", "LC_ALL=C")).contains("no main manifest attribute");
    }

    /** Runs an installation whose jar has no classes. The shell names and removes it, because this JVM may be in the C locale too. */
    private static String runInstalled(Path home, String name, String variables) throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        new JarOutputStream(Files.newOutputStream(home.resolve("millrace.jar")), manifest).close();
        String script = """
                dir=$(printf "$1"); mkdir -p "$dir/bin" "$dir/lib"; cp "$2" "$dir/bin"; cp millrace.jar "$dir/lib"
                %s "$dir/bin/millrace" --version; rm -r "$dir"
                """.formatted(variables);
        List<String> command = List.of(
                "bash",
                "-c",
                script,
                "bash",
                name,
                Path.of("bin/millrace").toAbsolutePath().toString());
        try (ChildProcess run = ChildProcess.start("millrace", command, home, Map.of("JAVA_HOME", JDK))) {
            assertThat(run.awaitExit(Await.PATIENCE)).isZero();
            return run.stderr();
        }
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
