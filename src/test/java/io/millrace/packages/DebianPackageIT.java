package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package, from {@code dpkg -i} to {@code dpkg --purge}. Its service runs as its unit says, without systemd. */
@Tag("root")
@Tag("programs")
@Tag("packages")
@Tag("long")
class DebianPackageIT {
    private static final String UNIT = "/usr/lib/systemd/system/millrace.service";

    private static final String SETTINGS = "/etc/millrace/millrace.properties";

    private static final String JAR = "/usr/share/millrace/lib/millrace.jar";

    private static final String JAVA_HOME = "/usr/local/java";

    /** This test's Java need not come from a package. */
    private static final String ANY_JAVA = "--ignore-depends=java25-runtime-headless,default-jre-headless";

    /** Omits the training run, which takes minutes and has its own test. */
    private static final String JAVA = """
            #!/bin/sh
            for word; do shift; [ "$word" = --train ] || set -- "$@" "$word"; done
            exec '%s' "$@"
            """.formatted(ChildProcess.java());

    @Test
    void installsRunsUpgradesAndLeavesNothing(@TempDir Path home) throws Exception {
        try (DebianRoot debian = DebianRoot.mount(home)) {
            Files.copy(
                    InstalledMillrace.built("millrace_*_all.deb"),
                    debian.path("/tmp/millrace.deb"),
                    StandardCopyOption.REPLACE_EXISTING);

            // At a low priority, the package would get little CPU time for its archive beside other tests.
            Files.writeString(debian.path("/usr/local/bin/nice"), "#!/bin/sh\nexec \"$@\"\n");
            debian.run("mkdir", "-p", JAVA_HOME + "/bin");
            Files.writeString(debian.path(JAVA_HOME + "/bin/java"), JAVA);
            debian.run("chmod", "755", "/usr/local/bin/nice", JAVA_HOME + "/bin/java");
            Files.writeString(debian.path("/etc/default/millrace"), "JAVA_HOME=\"" + JAVA_HOME + "\"\n");

            debian.run("dpkg", ANY_JAVA, "--force-confold", "-i", "/tmp/millrace.deb");
            assertThat(debian.path("/var/cache/millrace")).isDirectoryContaining("glob:**/millrace-*.jsa");
            Path notices = debian.path("/usr/share/doc/millrace/third-party");
            assertThat(notices).isDirectoryRecursivelyContaining("glob:**/kafka-clients-*/NOTICE");
            assertThat(notices.resolve("THIRD-PARTY.txt")).content().contains("EPL-2.0", "logback-core");
            assertThat(notices.resolve("millrace.cdx.json")).content().contains("pkg:maven/com.hazelcast/hazelcast@");
            assertThat(debian.run("systemd-analyze", "verify", UNIT)).doesNotContain("millrace");
            List<String> service = service(debian);
            List<String> program = debian.as(
                    "millrace", "env", "CACHE_DIRECTORY=/var/cache/millrace", "JAVA_HOME=" + JAVA_HOME, service.get(0));
            new InstalledMillrace(home, program)
                    .doesTheMainJob(
                            debian.path("/var/cache/millrace"),
                            service.subList(2, service.size()).toArray(String[]::new));
            assertThat(debian.path("/var/lib/millrace/orders-0")).isDirectory();

            Object jar = Files.getAttribute(debian.path(JAR), "unix:ino");
            Files.writeString(debian.path(SETTINGS), "log.dirs=/srv/millrace\n");
            debian.run("chown", "root:root", SETTINGS, "/etc/default/millrace"); // as older packages had them
            debian.run("chmod", "644", SETTINGS, "/etc/default/millrace");
            debian.run("chmod", "555", "/var/cache/millrace");
            assertThat(debian.run("dpkg", ANY_JAVA, "-i", "/tmp/millrace.deb"))
                    .contains("The CDS archive was not created");
            assertThat(debian.run("stat", "-c", "%U:%G:%a", SETTINGS, "/etc/default/millrace"))
                    .as("there may be passwords in them")
                    .isEqualToIgnoringWhitespace("root:millrace:640 root:millrace:640");
            assertThat(Files.getAttribute(debian.path(JAR), "unix:ino"))
                    .as("a new file, so that a node that runs keeps the old one")
                    .isNotEqualTo(jar);
            assertThat(debian.path(SETTINGS)).hasContent("log.dirs=/srv/millrace");
            assertThat(debian.path("/var/lib/millrace/orders-0")).isDirectory();

            assertThat(debian.findChanged("*millrace*")).contains(SETTINGS, JAR, "/var/lib/millrace");
            assertThat(debian.run("dpkg", "--purge", "millrace"))
                    .contains("was kept")
                    .doesNotContain("not empty");
            assertThat(debian.path("/var/lib/millrace/orders-0")).isDirectory();
            debian.run("sh", "-c", "rm -r /var/lib/millrace; deluser millrace");
            assertThat(debian.findChanged("*millrace*")).isEmpty();
            assertThat(debian.path("/etc/passwd")).content().doesNotContain("millrace");
        }
    }

    /** The command line that the unit has systemd run; a variable without a value is no word of it. */
    private static List<String> service(DebianRoot debian) throws Exception {
        return Files.readAllLines(debian.path(UNIT)).stream()
                .filter(line -> line.startsWith("ExecStart="))
                .flatMap(line -> Stream.of(line.substring("ExecStart=".length()).split(" ")))
                .filter(word -> !word.startsWith("$"))
                .toList();
    }
}
