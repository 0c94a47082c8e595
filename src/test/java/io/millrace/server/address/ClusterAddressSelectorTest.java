package io.millrace.server.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cluster.hazelcast.SeedAddress;
import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.LogCapture;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Names here mean what the test says; addresses are those of the machine that it runs on. */
class ClusterAddressSelectorTest {
    private static final String ELSEWHERE = "192.0.2.1";

    private final Map<String, Deque<List<InetAddress>>> names = new HashMap<>();
    private final ManualClock clock = new ManualClock(0);
    private final int free = FreePorts.next();

    @Test
    void theConfiguredAddressIsTakenWhereverItStandsInTheList() throws IOException {
        BrokerConfig config = BrokerConfig.defaults()
                .with("cluster", ELSEWHERE + ":1,127.0.0.1:2")
                .with("cluster.listen", "127.0.0.1:" + free);

        assertThat(find(config)).isEqualTo(new ClusterAddress("127.0.0.1", "127.0.0.1", free));
    }

    @Test
    void otherwiseTheFirstFreeOneOfThisMachine() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BrokerConfig config =
                    cluster(ELSEWHERE + ":5701", "127.0.0.1:" + taken.getLocalPort(), "127.0.0.1:" + free);

            assertThat(find(config).port()).isEqualTo(free);
        }
    }

    @Test
    void nodesOfOneMachineTakeTheAddressOfTheirPlace() throws IOException {
        int second = FreePorts.next();
        BrokerConfig config =
                cluster("localhost:" + free, "localhost:" + second).with("node.id", "2");
        names("localhost", "127.0.0.1");

        assertThat(find(config)).isEqualTo(new ClusterAddress("127.0.0.1", "127.0.0.1", second));
    }

    @Test
    void addressesOfTheSixthVersionAreTakenWithAndWithoutBrackets() throws IOException {
        assertThat(find(cluster("[::1]:" + free)))
                .isEqualTo(new ClusterAddress("0:0:0:0:0:0:0:1", "0:0:0:0:0:0:0:1", free));
        assertThat(find(cluster("::1:" + free)).host()).isEqualTo("0:0:0:0:0:0:0:1");
    }

    @Test
    void warnsOfABrokerWithOnlyTheOtherIpVersion() throws IOException {
        names("six", "2001:db8::1");
        names("both", "2001:db8::2 " + ELSEWHERE);
        try (LogCapture log = new LogCapture(ClusterAddressSelector.class)) {
            find(cluster("127.0.0.1:" + free, "six:1", "both:1"));

            assertThat(log.messages()).singleElement().asString().contains("six", "only IPv6");
        }
    }

    @Test
    void aNameIsWaitedForUntilSomebodyKnowsIt() throws IOException {
        names("late", "", "", "127.0.0.1");

        assertThat(find(cluster("late:" + free, ELSEWHERE + ":1")).port()).isEqualTo(free);
    }

    /** The own name often stands for loopback, and that of a service for all of its machines. */
    @Test
    void aNameOfSeveralMachinesStandsForAnAddressHereThatIsToldInNumbers() throws IOException {
        names("service", ELSEWHERE + " 127.0.0.1");

        ClusterAddress own = find(cluster("service:" + free));

        assertThat(LocalAddresses.has(inNumbers(own.host()))).isTrue();
        assertThat(own.name()).isEqualTo(own.host());
    }

    @Test
    void aRefusalNamesEachAddressAndWhatIsWrongWithIt() throws IOException {
        names("nobody", "");
        names("other", ELSEWHERE);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String busy = "127.0.0.1:" + taken.getLocalPort();

            assertThatThrownBy(() -> find(cluster("nobody:1", "other:2", busy)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll(
                            "nobody:1 (unknown host)",
                            "other:2 (not a local address)",
                            busy + " (port in use)",
                            "cluster.listen");
        }
    }

    @Test
    void anAddressWithoutAPortIsRefusedWithASentence() {
        assertThatThrownBy(() -> find(cluster("127.0.0.1")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("host:port");
    }

    private static BrokerConfig cluster(String... addresses) {
        return BrokerConfig.defaults().with("cluster", String.join(",", addresses));
    }

    /** What a name stands for at the first question, the second, and so on; the last answer stays. */
    private void names(String name, String... answers) {
        Deque<List<InetAddress>> all = new ArrayDeque<>();
        for (String answer : answers) {
            all.add(Arrays.stream(answer.split(" ", -1))
                    .filter(address -> !address.isEmpty())
                    .map(ClusterAddressSelectorTest::inNumbers)
                    .toList());
        }
        names.put(name, all);
    }

    private ClusterAddress find(BrokerConfig config) throws IOException {
        return new ClusterAddressSelector(clock, this::machines).find(config);
    }

    /** Each question takes two seconds. */
    private List<InetAddress> machines(SeedAddress seed) {
        clock.advanceMs(2_000);
        Deque<List<InetAddress>> answers = names.get(seed.host());
        if (answers == null) {
            return List.of(inNumbers(seed.host()));
        }
        return answers.size() > 1 ? answers.remove() : Objects.requireNonNull(answers.peek());
    }

    private static InetAddress inNumbers(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
