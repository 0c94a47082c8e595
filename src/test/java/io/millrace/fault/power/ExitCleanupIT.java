package io.millrace.fault.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.NetworkNamespaces;
import io.millrace.testkit.NodePlace;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Interrupts a fault test in a network namespace that stands for the machine. Its default route ends at an interface that counts packets. */
@Tag("root")
class ExitCleanupIT {
    private static final String MACHINE = """
            set -e
            ip link set lo up
            ip link add uplink type veth peer name nowhere
            for device in uplink nowhere; do
              [ ! -e /proc/net/if_inet6 ] || ip link set $device addrgenmode none
              ip link set $device up
            done
            ip address add 203.0.113.1/32 dev uplink
            ip route add default dev uplink
            echo ready
            exec cat
            """;

    /** A terminal and {@code timeout} signal the whole process group, which includes the program that serves the disk. */
    @ParameterizedTest
    @CsvSource({"TERM, false", "INT, true"})
    void leavesNothingBehindAndSendsNothingOutside(String signal, boolean wholeGroup, @TempDir Path home)
            throws Exception {
        try (ChildProcess machine = ChildProcess.start("machine", List.of("unshare", "--net", "sh", "-c", MACHINE));
                ChildProcess test = startFaultTest(machine, home)) {
            String[] node = test.awaitLine(line -> line.startsWith("frozen "), Await.PATIENCE)
                    .split(" ", -1);
            assertThat(inside(machine, "losetup --list; cat /proc/mounts")).contains("/dev/loop", home + "/root.disk");

            inside(machine, "kill -s %s -- %s%s".formatted(signal, wholeGroup ? "-" : "", test.pid()));
            test.awaitExit(Await.PATIENCE);

            assertThat(processesIn(home)).as(test.story()).isEmpty();
            assertThat(inside(machine, "cat /proc/mounts; ip netns list; ip link"))
                    .as(test.story())
                    .doesNotContain(home.toString(), node[2].replaceFirst("-1$", ""));
            Await.until(
                    "the loop device is free",
                    () -> !inside(machine, "losetup --list").contains("root.disk"));
            assertThat(home.resolve("root.img")).doesNotExist();
            assertThat(inside(machine, "! echo 2>&1 >/dev/udp/%s/9".formatted(node[1])))
                    .contains("No route to host");
            assertThat(packetsSentOutside(machine)).isZero();

            inside(machine, "echo >/dev/udp/203.0.113.2/9");
            Await.until("the uplink counts other packets", () -> packetsSentOutside(machine) > 0);
        }
    }

    private static ChildProcess startFaultTest(ChildProcess machine, Path home)
            throws IOException, InterruptedException {
        machine.awaitLine("ready"::equals, Await.PATIENCE);
        // A process that a script starts in the background inherits an ignored SIGINT.
        List<String> command = enter(machine, "setsid", "env", "--default-signal=INT");
        command.addAll(ChildProcess.smallJvm(
                "-Xmx64m", "-cp", System.getProperty("java.class.path"), FrozenNode.class.getName(), home.toString()));
        return ChildProcess.start("fault test", command);
    }

    private static List<String> processesIn(Path home) {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(command -> command.contains(home.toString()))
                .toList();
    }

    private static long packetsSentOutside(ChildProcess machine) throws IOException, InterruptedException {
        return Long.parseLong(
                inside(machine, "awk '/uplink:/ { print $11 }' /proc/net/dev").strip());
    }

    private static List<String> enter(ChildProcess machine, String... command) {
        return new ArrayList<>(
                Stream.concat(Stream.of("nsenter", "--net", "--target=" + machine.pid()), Stream.of(command))
                        .toList());
    }

    private static String inside(ChildProcess machine, String script) throws IOException, InterruptedException {
        try (ChildProcess shell = ChildProcess.start(script, enter(machine, "env", "LC_ALL=C", "bash", "-c", script))) {
            assertThat(shell.awaitExit(Await.PATIENCE)).as(shell.story()).isZero();
            return shell.stdout();
        }
    }

    /** Freezes the disk of a node, restarts that node whenever it ends, and keeps sending to it. Closes nothing. */
    static final class FrozenNode {
        private FrozenNode() {}

        public static void main(String[] args) throws Exception {
            Path root = Files.createDirectory(Path.of(args[0], "root"));
            NodePlace place = NetworkNamespaces.create(1).place(1);
            List<String> node = new ArrayList<>(place.commandPrefix());
            node.addAll(List.of("sh", "-c", "echo writing; echo >\"$0\"; while :; do sleep 1; done", root + "/file"));
            VolatileDisk.mount(root, 32).freeze();
            ChildProcess running = ChildProcess.start("node", node);
            running.awaitLine("writing"::equals, Await.PATIENCE);
            InetAddress address = InetAddress.getByName(place.host());
            new Thread(() -> keepSending(address)).start();
            System.out.println(
                    "frozen " + place.host() + " " + place.commandPrefix().get(3));
            while (true) {
                running.awaitExit(Duration.ofHours(1));
                running = ChildProcess.start("node", node);
            }
        }

        private static void keepSending(InetAddress address) {
            while (true) {
                try (DatagramSocket socket = new DatagramSocket()) {
                    socket.send(new DatagramPacket(new byte[1], 1, address, 9));
                } catch (IOException refused) {
                    System.out.println("refused: " + refused);
                }
                Await.passing(Duration.ofMillis(1));
            }
        }
    }
}
