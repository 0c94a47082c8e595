package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.Main;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.netty.resolver.dns.DefaultDnsServerAddressStreamProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a child process that has its own {@code resolv.conf} and no network. */
@Tag("root")
class NettyDefaultsTest {
    private static final String REPLACE_RESOLV_CONF = "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"";

    @ParameterizedTest
    @CsvSource({"'', 127.0.0.1", "nameserver 192.0.2.53, 192.0.2.53"})
    void usesTheLocalDnsServerUnlessAnotherIsConfigured(String config, String server, @TempDir Path directory)
            throws Exception {
        Path file = Files.writeString(directory.resolve("resolv.conf"), config + "\n");
        List<String> command = new ArrayList<>(
                List.of("unshare", "--mount", "--net", "sh", "-c", REPLACE_RESOLV_CONF, file.toString()));
        command.addAll(ChildProcess.smallJvm(
                "-Xmx32m", "-cp", System.getProperty("java.class.path"), DnsServers.class.getName()));

        try (ChildProcess child = ChildProcess.start("DNS servers", command)) {
            assertThat(child.awaitExit(Await.PATIENCE)).as(child.story()).isZero();
            assertThat(child.stdout().lines().filter(line -> line.startsWith("server ")))
                    .containsExactly("server " + server);
        }
    }

    /** Runs a command that starts no broker, because commands such as {@code restore} also resolve names. */
    static final class DnsServers {
        private DnsServers() {}

        public static void main(String[] arguments) {
            Runtime.getRuntime().addShutdownHook(new Thread(DnsServers::print));
            Main.main(new String[] {"--version"});
        }

        private static void print() {
            DefaultDnsServerAddressStreamProvider.defaultAddressList()
                    .forEach(address -> System.out.println("server " + address.getHostString()));
        }
    }
}
